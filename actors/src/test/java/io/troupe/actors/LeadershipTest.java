package io.troupe.actors;

import static io.troupe.protocols.raft.RoleKind.LEADER;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.Outcome.Committed;
import io.troupe.actors.Outcome.Rejected;
import io.troupe.actors.Outcome.Unknown;
import io.troupe.protocols.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Leadership that is handed over, and a group without a quorum. */
@SuppressWarnings("deprecation") // calls the spi through the methods that releases offer
class LeadershipTest {
  @TempDir Path directory;

  @Test
  void the_preferred_leader_leads_again_when_it_is_back() {
    String preferred = "troupe.groups.ledger.preferred-leader = node-3";
    try (LedgerCluster cluster = LedgerCluster.start(directory, 3, preferred)) {
      cluster.writeUntilCommitted("node-1", "+a");
      until("node-3 leads", () -> cluster.status("node-3").role() == LEADER);
      cluster.stop("node-3");
      cluster.writeUntilCommitted("node-1", "+b");

      cluster.start("node-3");

      until("node-3 leads", () -> cluster.status("node-3").role() == LEADER);
      // What had no certain outcome was written again.
      assertThat(cluster.read("node-3", "all")).startsWith("+a").endsWith("+b");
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

  @Test
  void who_leads_is_told_and_only_the_leader_of_the_term_is_confirmed() {
    try (LedgerCluster cluster = LedgerCluster.start(directory, 3, LedgerCluster.STEADY)) {
      String first = cluster.elect("node-1");
      String second = cluster.anyBut(first);
      List<Leadership> seen = new CopyOnWriteArrayList<>();
      cluster.group(first).watchLeader(LeadershipTest::fail); // harms nobody
      cluster.group(first).watchLeader(seen::add);
      Leadership before = seen.get(0);
      assertThat(before.isOf(new NodeId(first))).isTrue();
      assertThat(get(cluster.group(first).confirmLeader(before.term())).leads()).isTrue();
      assertThat(get(cluster.group(second).confirmLeader(before.term())).leads()).isFalse();

      cluster.group(first).transferLeadership(Optional.of(new NodeId(second)));
      until("news of " + second, () -> seen.get(seen.size() - 1).isOf(new NodeId(second)));

      long after = seen.get(seen.size() - 1).term();
      assertThat(after).isGreaterThan(before.term());
      assertThat(get(cluster.group(first).confirmLeader(before.term())).leads()).isFalse();
      assertThat(get(cluster.group(second).confirmLeader(before.term())).leads()).isFalse();
      assertThat(get(cluster.group(second).confirmLeader(after)).leads()).isTrue();
    }
  }

  @Test
  void who_uses_a_leader_may_refuse_an_offer_to_another_but_not_a_transfer() {
    try (LedgerCluster cluster = LedgerCluster.start(directory, 3, LedgerCluster.STEADY)) {
      String first = cluster.elect("node-1");
      String second = cluster.anyBut(first);
      cluster.write(first, "+a");
      long term = cluster.status(first).term();
      List<Boolean> asked = new CopyOnWriteArrayList<>();
      cluster
          .group(first)
          .beforeHandOver(
              mayRefuse -> {
                asked.add(mayRefuse);
                return mayRefuse
                    ? CompletableFuture.failedStage(new IllegalStateException("at work"))
                    : CompletableFuture.completedStage(Done.getInstance());
              });

      until(
          "an offer that is refused",
          () -> {
            cluster.group(first).offerLeadership(new NodeId(second));
            return !asked.isEmpty();
          });
      assertThat(asked).containsOnly(true);
      assertThat(cluster.read(first, "all")).isEqualTo("+a");
      assertThat(cluster.status(first).term()).isEqualTo(term);

      cluster.group(first).transferLeadership(Optional.of(new NodeId(second)));
      until("transfer to " + second, () -> cluster.status(second).role() == LEADER);
      assertThat(asked).contains(false);
    }
  }

  private static void fail(Leadership news) {
    throw new IllegalStateException("a clumsy watcher of " + news);
  }

  @Test
  void a_leader_without_a_quorum_is_not_confirmed() {
    try (LedgerCluster cluster = LedgerCluster.start(directory, 3, "")) {
      String leader = cluster.awaitLeader();
      long term = cluster.status(leader).term();
      cluster.running().stream().filter(node -> !node.equals(leader)).forEach(cluster::stop);

      assertThat(get(cluster.group(leader).confirmLeader(term)).leads()).isFalse();
    }
  }

  @Test
  void without_a_quorum_nothing_is_promised_and_all_is_answered_in_time() {
    String timeout = "troupe.client.request-timeout = 2s";
    try (LedgerCluster cluster = LedgerCluster.start(directory, 3, timeout)) {
      cluster.writeUntilCommitted(cluster.awaitLeader(), "+a");
      cluster.awaitState("node-2", cluster.read("node-2", "all"));
      cluster.stop("node-1");
      cluster.stop("node-3");

      long asked = System.nanoTime();
      var writing = cluster.group("node-2").write("+lost");
      var reading = cluster.group("node-2").read("all");
      Outcome<String> local = get(cluster.group("node-2").readLocal("all"));
      Outcome<String> write = get(writing);
      Outcome<String> read = get(reading);
      Duration taken = Duration.ofNanos(System.nanoTime() - asked);

      assertThat(write).isInstanceOfAny(Rejected.class, Unknown.class);
      assertThat(read).isInstanceOfAny(Rejected.class, Unknown.class);
      assertThat(local)
          .isInstanceOfSatisfying(
              Committed.class,
              committed -> assertThat(committed.reply().toString()).startsWith("+a"));
      assertThat(taken).isLessThan(Duration.ofSeconds(10));

      cluster.start("node-3");
      cluster.writeUntilCommitted("node-2", "+b");
      assertThat(cluster.readWithoutRepeats("node-3")).isIn("+a,+b", "+a,+lost,+b");
    }
  }
}
