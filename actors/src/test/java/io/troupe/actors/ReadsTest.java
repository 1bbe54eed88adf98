package io.troupe.actors;

import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads at nodes that do not lead. */
class ReadsTest {
  private static final int WRITES = 100;

  @TempDir Path directory;

  @Test
  void every_replica_answers_reads_itself_and_knows_every_acknowledged_write() {
    try (LedgerCluster cluster = LedgerCluster.build(directory, 3, LedgerCluster.STEADY)) {

      for (String node : new String[] {"node-1", "node-2", "node-3"}) {
        cluster.start(node, Ledger.signedBy(node));
      }
      cluster.elect("node-1");
      StringBuilder written = new StringBuilder();
      for (int i = 0; i < WRITES; i++) {
        String asked = "node-" + (1 + i % 3);
        cluster.write("node-" + (1 + i / 3 % 3), "+" + i);
        written.append(i == 0 ? "+" : ",+").append(i);

        assertThat(cluster.read(asked, "all")).isEqualTo(asked + ": " + written);
      }
    }
  }

  @Test
  void a_read_that_may_be_old_needs_no_leader_and_no_other_does() {
    try (LedgerCluster cluster =
        LedgerCluster.start(directory, 3, "troupe.client.request-timeout=2s")) {
      String leader = cluster.awaitLeader();
      String asked = cluster.anyBut(leader);
      cluster.writeUntilCommitted(asked, "+a");
      // A replica that is behind would leave the read to the leader, and learn nothing from it.
      String state = cluster.read(leader, "all");
      cluster.awaitState(asked, state);
      assertThat(cluster.read(asked, "all")).isEqualTo(state);
      cluster.running().stream().filter(node -> !node.equals(asked)).forEach(cluster::stop);

      Group<String, String, String> alone = cluster.group(asked);
      // The last of the others may have handed over to it, and then it leads for a moment.
      assertThat(LedgerCluster.awaitReply("old read", () -> alone.read("all", Duration.ofHours(1))))
          .isEqualTo(state);
      assertThat(get(alone.read("all", Duration.ofMillis(1))))
          .isNotInstanceOf(Outcome.Committed.class);
    }
  }
}
