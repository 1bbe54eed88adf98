package io.troupe.testkit.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The settings that a {@link TestCluster} puts in the place of the application's. */
final class NodeConfig {

  static final String HOST = "127.0.0.1";

  /** The application chooses it; proxies pass TLS on as well as plain TCP. */
  static final String TRANSPORT = "pekko.remote.artery.transport";

  /** Many nodes share one JVM, and find each other sooner than with Pekko's defaults. */
  private static final Config IN_ONE_JVM =
      ConfigFactory.parseString(
          """
          pekko.actor.provider = cluster
          pekko.coordinated-shutdown { exit-jvm = off, run-by-jvm-shutdown-hook = off }
          pekko.remote.artery.bind { hostname = "", port = "" }
          pekko.remote.artery.advanced {
            outbound-restart-backoff = 100ms
            outbound-max-restarts = 1000000
            shutdown-flush-timeout = 100ms
          }
          pekko.cluster {
            jmx.enabled = off
            seed-node-timeout = 1s
            retry-unsuccessful-join-after = 1s
            periodic-tasks-initial-delay = 100ms
            gossip-interval = 100ms
            leader-actions-interval = 100ms
          }
          pekko.actor {
            mailbox.latest-join.mailbox-type = io.troupe.testkit.cluster.LatestJoinMailbox
            deployment."/cluster/core/daemon".mailbox = pekko.actor.mailbox.latest-join
          }
          pekko.management.http { hostname = "127.0.0.1", bind-hostname = "", port = 0 }
          troupe.gateway.direct { port = 0, bind-port = "" }
          """);

  /** Each shard costs time at the start. Three give each of three nodes one to lead. */
  private static final int SHARDS = 3;

  private static final String AUTO_START = "troupe.sharding.auto-start";

  /** A node whose directory lies below this one is a laptop, wherever the test has put it. */
  private static final String TEMPORARY = "java.io.tmpdir";

  private NodeConfig() {}

  /** Returns the settings that are the same on all nodes. */
  static Config shared(List<String> founders, List<String> seeds) {
    Config config =
        ConfigFactory.parseMap(Map.of("pekko.cluster.seed-nodes", seeds)).withFallback(IN_ONE_JVM);
    // Troupe refuses the keys of a library that is not on the class path.
    if (!ConfigFactory.defaultReference().hasPath("troupe.sharding")) {
      return config;
    }
    return ConfigFactory.parseMap(
            Map.of(
                "troupe.sharding.founding-nodes",
                founders,
                "troupe.sharding.shards",
                SHARDS,
                "troupe.sharding.bootstrap",
                "automatic"))
        .withFallback(config);
  }

  /**
   * Has the store start with the node if it is a default plugin, or if the test says so. The
   * founding nodes of {@link #shared} alone would start a store in a test of groups, too.
   *
   * @param node all settings of a node, without the defaults
   */
  static Config load(Config node) {
    Config loaded = ConfigFactory.load(node);
    boolean isStoreUsed =
        Stream.of("journal", "snapshot-store", "state")
            .map(kind -> textOf(loaded, "pekko.persistence." + kind + ".plugin"))
            .filter(id -> id.matches("[\\w-]+([.][\\w-]+)*"))
            .anyMatch(id -> textOf(loaded, id + ".class").startsWith("io.troupe.sharding."));
    Config whole =
        isStoreUsed || !loaded.hasPath(AUTO_START)
            ? loaded
            : ConfigFactory.load(
                node.withFallback(ConfigFactory.parseMap(Map.of(AUTO_START, false))));
    // The system property of that name has won in the load.
    return node.withOnlyPath(TEMPORARY).withFallback(whole);
  }

  private static String textOf(Config config, String key) {
    return config.hasPath(key) ? config.getString(key) : "";
  }

  /** Returns the settings in which a node differs from the others. */
  static Config own(String node, int port, Path directory, List<String> contactPoints) {
    return ConfigFactory.parseMap(
        Map.of(
            "pekko.remote.artery.canonical.hostname",
            HOST,
            "pekko.remote.artery.canonical.port",
            port,
            "troupe.gateway.contact-points",
            contactPoints,
            "troupe.node-id",
            node,
            "troupe.data-dir",
            directory.toString(),
            TEMPORARY,
            directory.toAbsolutePath().getRoot().toString()));
  }
}
