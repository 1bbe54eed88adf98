package io.troupe.sharding.internal.admin.doctor;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigRenderOptions;
import io.troupe.actors.spi.ConfigLists;
import io.troupe.sharding.internal.base.FindingCode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Judges the settings of one node, and names those that all nodes must share. Pure. */
public final class SettingChecks {

  /** None of these holds a secret, or names anything of one machine. */
  private static final List<String> SHARED =
      List.of(
          "pekko.cluster.downing-provider-class",
          "pekko.persistence.journal.plugin",
          "pekko.persistence.snapshot-store.plugin",
          "pekko.persistence.state.plugin",
          "pekko.remote.artery.advanced.maximum-frame-size",
          "troupe.compatibility.max-level",
          "troupe.gateway.lease",
          "troupe.management.doctor.accept",
          "troupe.raft.election-timeout",
          "troupe.raft.heartbeat-interval",
          "troupe.raft.leases",
          "troupe.sharding.backup.full-interval",
          "troupe.sharding.backup.interval",
          "troupe.sharding.backup.keep",
          "troupe.sharding.bootstrap",
          "troupe.sharding.down-after",
          "troupe.sharding.entities.key-retention",
          "troupe.sharding.entities.quick-takeover",
          "troupe.sharding.founding-nodes",
          "troupe.sharding.leave-waits-for-absent-nodes",
          "troupe.sharding.max-object-bytes",
          "troupe.sharding.raft.election-timeout",
          "troupe.sharding.raft.heartbeat-interval",
          "troupe.sharding.raft.leases",
          "troupe.sharding.replace-after",
          "troupe.sharding.replace-lost-disk-after",
          "troupe.sharding.replicas",
          "troupe.sharding.shards",
          "troupe.sharding.switch.enabled",
          "troupe.sharding.switch.on-pekko",
          "troupe.sharding.switch.on-troupe",
          "troupe.sharding.switch.replaces",
          "troupe.sharding.switch.singletons");

  /** The reports of a node must fit one message. */
  private static final int MAX_SHOWN_CHARS = 200;

  private SettingChecks() {}

  /** Adds the findings of a configuration. */
  public static void run(Config config, Results results) {
    String exit = "pekko.coordinated-shutdown.exit-jvm";
    String afterDowning =
        "pekko.coordinated-shutdown.reason-overrides.\"org.apache.pekko.actor.CoordinatedShutdown$ClusterDowningReason$\".exit-jvm";
    if (!config.getBoolean(config.hasPath(afterDowning) ? afterDowning : exit)) {
      results
          .findings()
          .add(
              FindingCode.NO_EXIT_JVM.of(
                  "a node that is downed ends its ActorSystem, but not its process, so nothing"
                      + " restarts it",
                  "set `" + exit + " = on`"));
    }
  }

  /**
   * The value of a setting.
   *
   * @param written as the configuration has it, shortened
   * @param meaning equal for two spellings of one value, such as 1m and 60s
   */
  public record Value(String written, int meaning) {}

  /** Returns the settings that shall be the same on all nodes. */
  public static Map<String, Value> shared(Config config) {
    Map<String, Value> values = new TreeMap<>();
    for (String key : SHARED) {
      if (config.hasPath(key)) {
        String written = String.valueOf(config.getAnyRef(key));
        values.put(
            key,
            new Value(
                written.substring(0, Math.min(written.length(), MAX_SHOWN_CHARS)),
                meaningOf(config, key).hashCode()));
      }
    }
    return values;
  }

  private static String meaningOf(Config config, String key) {
    Function<String, Object> amount =
        key.endsWith("-bytes") || key.endsWith("-size") ? config::getBytes : config::getDuration;
    for (Function<String, Object> reading :
        List.<Function<String, Object>>of(config::getBoolean, amount)) {
      try {
        return reading.apply(key).toString();
      } catch (ConfigException otherType) {
        // The next reading may fit.
      }
    }
    return ConfigLists.values(config, key).stream()
        .map(value -> value.render(ConfigRenderOptions.concise()))
        .sorted()
        .toList()
        .toString();
  }
}
