package io.troupe.bench.troupe;

import com.typesafe.config.Config;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Nodes;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorSystem;

/** Nodes of Troupe's groups over Artery TCP, with the embedded journal and fsync on. */
final class TroupeNodes {
  private static final String SYSTEM = "bench";

  private TroupeNodes() {}

  /** Starts node-0, node-1 and node-2 in this JVM, with settings on top of the defaults. */
  static Nodes startAll(ClusterSpec spec, String settings) {
    return new Nodes(ClusterSpec.NODES, node -> start(spec, node, settings));
  }

  private static ActorSystem<Void> start(ClusterSpec spec, int node, String settings) {
    String id = "node-" + node;
    String own =
        """
        pekko {
          actor { provider = remote, allow-java-serialization = off }
          remote.warn-about-direct-use = off
          remote.artery {
            transport = tcp
            advanced { outbound-restart-backoff = 100ms, outbound-max-restarts = 1000000 }
          }
          coordinated-shutdown.exit-jvm = off
          stdout-loglevel = WARNING
        }
        troupe { node-id = %s, data-dir = "%s", gateway.contact-points = %s }
        """
            .formatted(id, spec.directory().resolve(id), spec.addresses(SYSTEM));
    return Nodes.start(SYSTEM, spec.ports().get(node), own + settings);
  }

  /** Returns the values of these keys, for the report. */
  static SortedMap<String, String> settings(Nodes nodes, List<String> keys) {
    Config config = nodes.system(0).settings().config();
    SortedMap<String, String> settings = new TreeMap<>();
    keys.forEach(key -> settings.put(key, config.getString(key)));
    settings.put("transport", "Artery TCP");
    return settings;
  }
}
