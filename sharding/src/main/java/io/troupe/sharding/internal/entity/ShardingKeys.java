package io.troupe.sharding.internal.entity;

import static io.troupe.sharding.internal.entity.Difference.ALLOCATION;
import static io.troupe.sharding.internal.entity.Difference.COORDINATOR;
import static io.troupe.sharding.internal.entity.Difference.DISPATCHER;
import static io.troupe.sharding.internal.entity.Difference.LEASE;
import static io.troupe.sharding.internal.entity.Difference.PATH;
import static io.troupe.sharding.internal.entity.Difference.REMEMBERED_ENTITIES;
import static io.troupe.sharding.internal.entity.Difference.SHARDS;

import java.util.List;
import java.util.function.Function;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings.TuningParameters;

/** Divides the keys and sections of {@code pekko.cluster.sharding} by whether Troupe obeys them. */
public final class ShardingKeys {
  public static final String PREFIX = "pekko.cluster.sharding.";

  /**
   * A key that has no effect.
   *
   * @param inSettings returns its value in the settings of one type, or a constant if they lack it
   */
  public record Ignored(
      String name, Difference difference, Function<ClusterShardingSettings, Object> inSettings) {}

  public static final List<String> HONOURED =
      List.of(
          "role",
          "remember-entities",
          "passivate-idle-entity-after",
          "passivation",
          "buffer-size",
          "handoff-timeout",
          "entity-restart-backoff",
          "entity-recovery-strategy",
          "entity-recovery-constant-rate-strategy",
          "shard-region-query-timeout",
          "healthcheck");

  public static final List<Ignored> IGNORED =
      List.of(
          inConfig("number-of-shards", SHARDS),
          tuning("rebalance-interval", ALLOCATION, TuningParameters::rebalanceInterval),
          tuning(
              "least-shard-allocation-strategy",
              ALLOCATION,
              tuning ->
                  List.of(
                      tuning.leastShardAllocationAbsoluteLimit(),
                      tuning.leastShardAllocationRelativeLimit(),
                      tuning.leastShardAllocationRebalanceThreshold(),
                      tuning.leastShardAllocationMaxSimultaneousRebalance())),
          inConfig("external-shard-allocation-strategy", ALLOCATION),
          tuning(
              "coordinator-failure-backoff",
              COORDINATOR,
              TuningParameters::coordinatorFailureBackoff),
          new Ignored(
              "coordinator-singleton",
              COORDINATOR,
              settings ->
                  List.of(
                      settings.coordinatorSingletonSettings().role(),
                      settings.coordinatorSingletonSettings().handOverRetryInterval())),
          new Ignored(
              "coordinator-singleton-role-override",
              COORDINATOR,
              ClusterShardingSettings::coordinatorSingletonOverrideRole),
          tuning(
              "coordinator-state",
              COORDINATOR,
              tuning ->
                  List.of(
                      tuning.coordinatorStateReadMajorityPlus(),
                      tuning.coordinatorStateWriteMajorityPlus())),
          tuning("retry-interval", COORDINATOR, TuningParameters::retryInterval),
          tuning("shard-start-timeout", COORDINATOR, TuningParameters::shardStartTimeout),
          tuning("shard-failure-backoff", COORDINATOR, TuningParameters::shardFailureBackoff),
          tuning(
              "waiting-for-state-timeout", COORDINATOR, TuningParameters::waitingForStateTimeout),
          tuning("updating-state-timeout", COORDINATOR, TuningParameters::updatingStateTimeout),
          new Ignored("state-store-mode", COORDINATOR, ClusterShardingSettings::stateStoreMode),
          inConfig("distributed-data", COORDINATOR),
          inConfig("verbose-debug-logging", COORDINATOR),
          inConfig("fail-on-invalid-entity-state-transition", COORDINATOR),
          new Ignored(
              "remember-entities-store",
              REMEMBERED_ENTITIES,
              ClusterShardingSettings::rememberEntitiesStore),
          new Ignored(
              "journal-plugin-id", REMEMBERED_ENTITIES, ClusterShardingSettings::journalPluginId),
          new Ignored(
              "snapshot-plugin-id", REMEMBERED_ENTITIES, ClusterShardingSettings::snapshotPluginId),
          tuning("snapshot-after", REMEMBERED_ENTITIES, TuningParameters::snapshotAfter),
          tuning("keep-nr-of-batches", REMEMBERED_ENTITIES, TuningParameters::keepNrOfBatches),
          inConfig("event-sourced-remember-entities-store", REMEMBERED_ENTITIES),
          new Ignored("use-lease", LEASE, settings -> settings.leaseSettings().isDefined()),
          inConfig("lease-retry-interval", LEASE),
          inConfig("use-dispatcher", DISPATCHER),
          inConfig("guardian-name", PATH));

  private ShardingKeys() {}

  private static Ignored inConfig(String name, Difference difference) {
    return new Ignored(name, difference, settings -> "");
  }

  private static Ignored tuning(
      String name, Difference difference, Function<TuningParameters, Object> value) {
    return new Ignored(name, difference, settings -> value.apply(settings.tuningParameters()));
  }
}
