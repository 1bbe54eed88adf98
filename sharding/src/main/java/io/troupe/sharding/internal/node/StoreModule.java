package io.troupe.sharding.internal.node;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.GroupOptions;
import io.troupe.actors.spi.NodeModule;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.persistence.internal.settings.Section;
import io.troupe.persistence.plugin.WritePlugin;
import io.troupe.sharding.internal.base.EntitySettings;
import io.troupe.sharding.internal.base.LeaseTimes;
import io.troupe.sharding.internal.base.LeaveSettings;
import io.troupe.sharding.internal.base.ScratchSpace;
import io.troupe.sharding.internal.base.StoreSettings;
import io.troupe.sharding.internal.base.ViewSettings;
import io.troupe.sharding.internal.base.pekko.StoreContract;
import io.troupe.sharding.internal.cluster.bootstrap.LocalBootstrap;
import io.troupe.sharding.internal.cluster.downing.LocalStore;
import io.troupe.sharding.internal.cluster.ring.FoundingRule;
import io.troupe.sharding.internal.cluster.ring.RingCheck;
import io.troupe.sharding.spi.AuditTrail;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/** The store's part in the start of an ActorSystem, before the application has asked for it. */
public final class StoreModule implements NodeModule {
  private static final String SECTION = "troupe.sharding.";
  private static final Duration FAILOVER = Duration.ofSeconds(1);
  private static final Duration MOMENT = Duration.ofMillis(1);

  /** A duration below {@code least} is accepted, with a warning that names its effect. */
  private record ShortestTime(String key, Duration least, String effect) {}

  private static final List<ShortestTime> SHORTEST_TIMES =
      List.of(
          new ShortestTime("hold-timeout", FAILOVER, "writes fail whenever a leader changes"),
          new ShortestTime(
              "entities.max-held-time", FAILOVER, "messages are dropped whenever a leader changes"),
          new ShortestTime(
              "entities.stop-timeout",
              MOMENT,
              "entities get no time to finish when their shard moves"),
          new ShortestTime(
              "query.refresh-interval", MOMENT, "live queries ask the shards without a pause"));

  /** Pekko's keys for its default plugins, and the store's plugin for each. */
  private static final Map<String, String> PLUGINS =
      Map.of(
          "pekko.persistence.journal.plugin", SECTION + "journal",
          "pekko.persistence.snapshot-store.plugin", SECTION + "snapshot-store",
          "pekko.persistence.state.plugin", SECTION + "durable-state");

  @Override
  public List<String> check(Config config) {
    PLUGINS.forEach((key, meant) -> checkPlugin(config, key, meant));
    boolean isStoreUsed =
        PLUGINS.keySet().stream()
            .anyMatch(key -> config.hasPath(key) && config.getString(key).startsWith(SECTION));
    List<String> warnings = new ArrayList<>(RingCheck.run(config, isStoreUsed));
    StoreSettings.read(config);
    ScratchSpace.read(config);
    ViewSettings.read(config);
    LeaseTimes.check(config);
    StoreSettings.downAfter(config);
    LeaveSettings.read(config).warning().ifPresent(warnings::add);
    DiskReserve.configuredIn(config);
    AutoStart.isEnabledIn(config);
    EntitySettings entities = EntitySettings.read(config);
    Section store = StoreSettings.section(config);
    store.text("query.write-plugin");
    WritePlugin.of(
        config,
        config.getConfig(SECTION + "query"),
        SECTION + "query",
        SECTION + "journal",
        "class");

    if (entities.maxHeldMessages() < 1) {
      warnings.add(
          tooSmall(store, "entities.max-held-messages", "messages that must wait are dropped"));
    }
    for (ShortestTime time : SHORTEST_TIMES) {
      if (store.duration(time.key()).compareTo(time.least()) < 0) {
        warnings.add(tooSmall(store, time.key(), time.effect()));
      }
    }
    return warnings;
  }

  @Override
  public List<String> unprotected(Config config, boolean isServer) {
    return isServer ? AuditTrail.weakness().stream().toList() : List.of();
  }

  @Override
  public boolean waitsForCommand(Config config) {
    return FoundingRule.read(config).isByCommand();
  }

  @Override
  public List<GroupOptions> groupOptions() {
    return List.of(StoreSettings.GROUP_OPTIONS);
  }

  @Override
  public void attach(ActorSystem<?> system, ReplicaHost host) {
    LocalBootstrap.get(system.classicSystem()).attach(host, () -> StoreNode.get(system));
    StoreContract.check(system.classicSystem());
    LocalStore.get(Adapter.toClassic(system)).setHost(host);
  }

  /** Returns whether one of Pekko's default plugins is the store's, under whatever id. */
  static boolean isDefaultPlugin(Config config) {
    return PLUGINS.keySet().stream()
        .filter(config::hasPath)
        .map(config::getString)
        .filter(id -> hasPlugin(config, id))
        .anyMatch(id -> config.getString(id + ".class").startsWith("io.troupe.sharding.plugin."));
  }

  /** Pekko would notice a wrong plugin id only when the first persistent actor starts. */
  private static void checkPlugin(Config config, String key, String meant) {
    String id = config.hasPath(key) ? config.getString(key) : "";
    boolean isOfTroupe = id.matches("(?i)'?troupe[.].*");
    if (isOfTroupe && !id.equals(meant) && (PLUGINS.containsValue(id) || !hasPlugin(config, id))) {
      throw new TroupeConfigurationException(
          key + " = " + id + " is no such plugin; write " + meant);
    }
  }

  private static boolean hasPlugin(Config config, String id) {
    return id.matches("[\\w-]+([.][\\w-]+)*") && config.hasPath(id + ".class");
  }

  private static String tooSmall(Section store, String key, String effect) {
    return "%s = %s is so small that %s. Raise it, or leave it out for the default"
        .formatted(store.pathOf(key), store.config().getAnyRef(store.pathOf(key)), effect);
  }
}
