package io.troupe.actors;

import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes and reads at nodes that do not lead. */
@Tag("ci")
class ReadsTest {
  private static final int WRITES = 100;

  @TempDir Path directory;

  @Test
  void any_node_takes_writes_and_answers_reads_itself_with_every_acknowledged_write() {
    try (LedgerCluster cluster = LedgerCluster.build(directory, 3, LedgerCluster.STEADY)) {

      for (String node : new String[] {"node-1", "node-2", "node-3"}) {
        cluster.start(node, Ledger.signedBy(node));
      }
      cluster.elect("node-1");
      StringBuilder written = new StringBuilder();
      for (int i = 0; i < WRITES; i++) {
        String asked = "node-" + (1 + i % 3);
        assertThat(cluster.write("node-" + (1 + i / 3 % 3), "+" + i))
            .isEqualTo(String.valueOf(i + 1));
        written.append(i == 0 ? "+" : ",+").append(i);

        // A follower that is behind leaves the answer to the leader.
        assertThat(cluster.read(asked, "all")).isIn(asked + ": " + written, "node-1: " + written);
      }
      for (String node : new String[] {"node-2", "node-3"}) {
        untilAsserted(() -> assertThat(cluster.read(node, "all")).isEqualTo(node + ": " + written));
      }
    }
  }
}
