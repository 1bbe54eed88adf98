package io.troupe.actors;

import static io.troupe.protocols.raft.RoleKind.LEADER;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A group on three nodes over real Artery and real disks. */
@Tag("ci")
class GroupTest {
  @TempDir Path directory;

  @Test
  void what_was_acknowledged_is_there_after_all_nodes_restarted() {
    try (LedgerCluster cluster = LedgerCluster.start(directory, 3, LedgerCluster.STEADY)) {
      cluster.elect("node-2");
      List<CompletionStage<Outcome<String>>> outcomes = new ArrayList<>();
      for (int i = 0; i < 1000; i++) {
        outcomes.add(cluster.group("node-1").write("+" + i));
      }
      outcomes.forEach(outcome -> assertThat(get(outcome)).isInstanceOf(Outcome.Committed.class));
      cluster.stopAll();
      List.of("node-1", "node-2", "node-3")
          .forEach(node -> cluster.start(node, "troupe.raft.election-timeout = 300ms"));

      assertThat(cluster.read("node-2", "size")).isEqualTo("1000");
    }
  }

  @Test
  void writing_goes_on_when_the_leader_stops() {
    try (LedgerCluster cluster = LedgerCluster.start(directory, 3, "")) {
      cluster.writeUntilCommitted("node-1", "+before");
      String leader = cluster.awaitLeader();
      cluster.stop(leader);
      String other = leader.equals("node-1") ? "node-2" : "node-1";

      // Unknown is an honest outcome while the leader changes, so the write may be repeated.
      cluster.writeUntilCommitted(other, "+after");

      assertThat(cluster.readWithoutRepeats(other)).isEqualTo("+before,+after");
    }
  }

  @Test
  void leadership_goes_to_whom_it_is_transferred_and_a_stopping_leader_hands_it_over() {
    try (LedgerCluster cluster = LedgerCluster.start(directory, 3, LedgerCluster.STEADY)) {
      String first = cluster.elect("node-1");
      String second = cluster.anyBut(first);
      cluster.write(first, "+a");

      cluster.group(first).transferLeadership(Optional.of(new NodeId(second)));
      until("transfer to " + second, () -> cluster.status(second).role() == LEADER);

      cluster.stop(second);
      // No waiting for an election: the next leader was there before the old one left.
      assertThat(cluster.running()).anyMatch(node -> cluster.status(node).role() == LEADER);
      for (String node : cluster.running()) {
        assertThat(cluster.read(node, "all")).isEqualTo("+a");
      }
    }
  }
}
