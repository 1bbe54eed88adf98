package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.until;

import io.troupe.rig.Rig;
import java.nio.file.Path;
import org.apache.pekko.cluster.Cluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A list of seed nodes that is filled from variables may name the only node twice. */
@Tag("full")
class RepeatedSeedNodeTest {
  @Test
  void the_node_forms_a_pekko_cluster_after_a_restart(@TempDir Path directory) {
    try (Rig cluster = Rig.of(1, directory).start()) {
      cluster.kill("node-1");
      String seeds =
          "pekko.cluster { seed-nodes = [\"%1$s\", \"%1$s\"], seed-node-timeout = 1s }"
              .formatted(cluster.address("node-1"));

      Cluster restarted = Cluster.get(cluster.startUnready("node-1", seeds).classicSystem());

      until("node-1 is a member", () -> !restarted.state().members().isEmpty());
    }
  }
}
