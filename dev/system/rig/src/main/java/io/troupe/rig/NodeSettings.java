package io.troupe.rig;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.actor.Address;

/** Settings that many tests give to their nodes. Each text is whole lines of HOCON. */
public final class NodeSettings {

  /** Of a node that stores nothing. */
  public static final String GUEST = "troupe.node-id = \"\"\n";

  /** Of nodes that are named after their addresses. The seed nodes found the store. */
  public static final String UNNAMED = GUEST + "troupe.sharding.founding-nodes = []\n";

  /** Of the only node of a cluster, which then starts sooner and costs less. */
  public static final String NO_NETWORK =
      "pekko { actor.provider = local, cluster.seed-nodes = [] }\n";

  /**
   * Of a server, though it listens on loopback: its directory no longer counts as temporary. That
   * directory must be on a disk.
   */
  public static final String SERVER = "java.io.tmpdir = /elsewhere\ntroupe.private-network = on\n";

  /** Makes the store the default of all persistent actors. */
  public static final String PLUGINS =
      """
      pekko.persistence.journal.plugin = troupe.sharding.journal
      pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
      pekko.persistence.state.plugin = troupe.sharding.durable-state
      """;

  /**
   * Of each node of a {@link Rig}. The samples need Java serialization. For each node that asks to
   * join, Pekko copies all settings that are not sensitive. No check of a join reads the sections
   * that are named here, and copying them takes a tenth of the CPU of a short test.
   */
  static final String USUAL =
      PLUGINS
          + """
          pekko.actor { allow-java-serialization = on, warn-about-java-serializer-usage = off }
          pekko.actor.testkit.typed.filter-leeway = 30s
          pekko.cluster.configuration-compatibility-check.sensitive-config-paths.rig = [
            pekko.actor, pekko.http, pekko.io, pekko.management, pekko.persistence, pekko.remote
            pekko.serialization, pekko.ssl-config, pekko.stream, ssl-config
          ]
          """;

  private NodeSettings() {}

  /**
   * Returns the settings of a node without a network that holds all shards. They are for tests that
   * make the ActorSystem themselves, as the contracts of the plugins do.
   */
  public static Config alone(Path directory) {
    return ConfigFactory.parseString(
        PLUGINS
            + """
            pekko.loggers = ["org.apache.pekko.event.slf4j.Slf4jLogger"]
            pekko.logger-startup-timeout = 60s
            pekko.logging-filter = "org.apache.pekko.event.slf4j.Slf4jLoggingFilter"
            pekko.coordinated-shutdown.run-by-jvm-shutdown-hook = off
            troupe { node-id = node-1, data-dir = "%s", sharding.shards = 3 }
            """
                .formatted(directory.resolve("node-1")));
  }

  /** Returns the settings of a node that has contact points, and no seed nodes. */
  public static String joiningByCode(List<Address> contactPoints) {
    return "pekko.cluster.seed-nodes = []\ntroupe.gateway.contact-points = %s\n"
        .formatted(contactPoints.stream().map(it -> "\"" + it + '"').toList());
  }
}
