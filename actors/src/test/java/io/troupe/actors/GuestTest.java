package io.troupe.actors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.actors.Outcome.Committed;
import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.Outcome.Rejected;
import io.troupe.protocols.NodeId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node without a replica calls a group on three others. */
@SuppressWarnings("deprecation") // calls the spi through the methods that releases offer
class GuestTest {
  /** Longer than the tests have patience: nothing may wait for it. */
  private static final String NO_TIMEOUT = "troupe.client.request-timeout = 1h\n";

  /** Nodes end without a word: they hand nothing over and answer nobody. */
  private static final String SUDDEN_END =
      "pekko.coordinated-shutdown.run-by-actor-system-terminate = off\n";

  @TempDir Path directory;

  @Test
  void it_writes_and_reads_as_any_replica_does() {
    try (TestCluster cluster = new TestCluster(directory, 3, NO_TIMEOUT + TestCluster.STEADY);
        TestGuest guest = guest(cluster)) {
      cluster.elect("node-2");
      assertThat(committed(guest.group.write("+a"))).isEqualTo("1");
      for (String node : cluster.running()) {
        assertThat(cluster.read(node, "all")).startsWith("+a");
        cluster.write(node, "+" + node);
        assertThat(committed(guest.group.read("all"))).endsWith("+" + node);
      }
    }
  }

  @Test
  void it_goes_on_when_the_leader_dies_without_waiting_for_a_timeout() {
    try (TestCluster cluster = new TestCluster(directory, 3, NO_TIMEOUT + SUDDEN_END);
        TestGuest guest = guest(cluster)) {
      committed(guest.group.write("+before"));
      List<CompletionStage<Outcome<String>>> reads = new ArrayList<>();
      List<CompletionStage<Outcome<String>>> writes = new ArrayList<>();

      String leader = cluster.awaitLeader();
      Thread stopping = new Thread(() -> cluster.stop(leader));
      stopping.start();
      TestCluster.await(
          "end of " + leader,
          () -> {
            reads.add(guest.group.read("all"));
            writes.add(guest.group.write("+during"));
            return !stopping.isAlive();
          });

      writes.forEach(TestCluster::get);
      reads.forEach(read -> assertThat(committed(read)).startsWith("+before"));
      assertThat(committed(guest.group.write("+after"))).isNotEmpty();
      assertThat(committed(guest.group.read("all"))).startsWith("+before").endsWith("+after");
    }
  }

  @Test
  void without_a_quorum_all_is_answered_in_time() {
    String timeout = "troupe.client.request-timeout = 1s\n";
    try (TestCluster cluster = new TestCluster(directory, 3, timeout + SUDDEN_END);
        TestGuest guest = guest(cluster)) {
      TestCluster.await(
          "commit", () -> TestCluster.get(guest.group.write("+a")) instanceof Committed);
      cluster.stop("node-1");
      cluster.stop("node-3");

      CompletionStage<Outcome<String>> write = guest.group.write("+lost");
      CompletionStage<Outcome<String>> read = guest.group.read("all");

      assertThat(TestCluster.get(write)).isNotInstanceOf(Committed.class);
      assertThat(TestCluster.get(read)).isNotInstanceOf(Committed.class);
      cluster.stop("node-2");
      assertThat(TestCluster.get(guest.group.write("+lost"))).isNotInstanceOf(Committed.class);
      assertThat(TestCluster.get(guest.group.read("all"))).isNotInstanceOf(Committed.class);
    }
  }

  @Test
  void it_says_that_it_has_no_replica_and_who_leads_once_it_knows() {
    try (TestCluster cluster = new TestCluster(directory, 3, NO_TIMEOUT + TestCluster.STEADY);
        TestGuest guest = guest(cluster)) {
      NodeId leader = new NodeId(cluster.elect("node-2"));
      List<Leadership> seen = new CopyOnWriteArrayList<>();
      guest.group.watchLeader(seen::add);

      committed(guest.group.write("+a"));

      TestCluster.await("news of the leader", () -> seen.size() > 1); // follows the outcome
      assertThat(seen)
          .containsExactly(
              new Leadership(0, Optional.empty()), new Leadership(0, Optional.of(leader)));
      assertThat(TestCluster.get(guest.group.readLocal("all")))
          .isEqualTo(new Rejected<>(Reason.STOPPED, "node web has no replica of group ledger"));
      assertThatThrownBy(() -> TestCluster.get(guest.group.status()))
          .hasStackTraceContaining("node web has no replica of group ledger");
      assertThat(TestCluster.get(guest.group.confirmLeader(0)).leads()).isFalse();
    }
  }

  @Test
  void it_comes_back_with_another_directory_and_is_forgotten_when_it_is_gone() {
    try (TestCluster cluster = new TestCluster(directory, 3, NO_TIMEOUT)) {
      for (String stay : List.of("first", "second")) {
        try (TestGuest guest = new TestGuest(cluster, "web", directory.resolve(stay))) {
          committed(guest.group.write("+" + stay));
        }
      }

      for (String node : cluster.running()) {
        Troupe troupe = Troupe.get(cluster.system(node));
        TestCluster.await("parting", () -> troupe.addressOf(new NodeId("web")).isEmpty());
      }
    }
  }

  @Test
  void it_keeps_nothing_for_others() {
    try (TestCluster cluster = new TestCluster(directory, 1, "");
        TestGuest guest = guest(cluster)) {
      assertThatExceptionOfType(TroupeConfigurationException.class)
          .isThrownBy(() -> guest.troupe.start(Ledger.GROUP))
          .withMessageContaining("node web runs as a guest, which keeps nothing");
    }
  }

  private TestGuest guest(TestCluster cluster) {
    return new TestGuest(cluster, "web", directory.resolve("web"));
  }

  private static String committed(CompletionStage<Outcome<String>> asked) {
    Outcome<String> outcome = TestCluster.get(asked);
    assertThat(outcome).isInstanceOf(Committed.class);
    return ((Committed<String>) outcome).reply();
  }
}
