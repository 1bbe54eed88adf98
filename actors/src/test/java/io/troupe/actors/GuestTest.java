package io.troupe.actors;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.actors.Outcome.Committed;
import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.Outcome.Rejected;
import io.troupe.protocols.NodeId;
import io.troupe.testkit.multijvm.Waiting;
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

  @TempDir Path directory;

  @Test
  void it_writes_and_reads_as_any_replica_does() {
    try (LedgerCluster cluster =
        LedgerCluster.start(directory, 3, NO_TIMEOUT + LedgerCluster.STEADY)) {
      Group<String, String, String> guest = guest(cluster);
      cluster.elect("node-2");
      assertThat(committed(guest.write("+a"))).isEqualTo("1");
      for (String node : cluster.running()) {
        assertThat(cluster.read(node, "all")).startsWith("+a");
        cluster.write(node, "+" + node);
        assertThat(committed(guest.read("all"))).endsWith("+" + node);
      }
    }
  }

  @Test
  void it_goes_on_when_the_leader_dies_without_waiting_for_a_timeout() {
    try (LedgerCluster cluster = LedgerCluster.start(directory, 3, NO_TIMEOUT)) {
      Group<String, String, String> guest = guest(cluster);
      committed(guest.write("+before"));
      List<CompletionStage<Outcome<String>>> reads = new ArrayList<>();
      List<CompletionStage<Outcome<String>>> writes = new ArrayList<>();

      String leader = cluster.awaitLeader();
      Thread stopping = new Thread(() -> cluster.kill(leader));
      stopping.start();
      until(
          "end of " + leader,
          () -> {
            reads.add(guest.read("all"));
            writes.add(guest.write("+during"));
            return !stopping.isAlive();
          });

      writes.forEach(Waiting::get);
      reads.forEach(read -> assertThat(committed(read)).startsWith("+before"));
      assertThat(committed(guest.write("+after"))).isNotEmpty();
      assertThat(committed(guest.read("all"))).startsWith("+before").endsWith("+after");
    }
  }

  @Test
  void without_a_quorum_all_is_answered_in_time() {
    String timeout = "troupe.client.request-timeout = 1s\n";
    try (LedgerCluster cluster = LedgerCluster.start(directory, 3, timeout)) {
      Group<String, String, String> guest = guest(cluster);
      until("commit", () -> get(guest.write("+a")) instanceof Committed);
      cluster.kill("node-1");
      cluster.kill("node-3");

      CompletionStage<Outcome<String>> write = guest.write("+lost");
      CompletionStage<Outcome<String>> read = guest.read("all");

      assertThat(get(write)).isNotInstanceOf(Committed.class);
      assertThat(get(read)).isNotInstanceOf(Committed.class);
      cluster.kill("node-2");
      assertThat(get(guest.write("+lost"))).isNotInstanceOf(Committed.class);
      assertThat(get(guest.read("all"))).isNotInstanceOf(Committed.class);
    }
  }

  @Test
  void it_says_that_it_has_no_replica_and_who_leads_once_it_knows() {
    try (LedgerCluster cluster =
        LedgerCluster.start(directory, 3, NO_TIMEOUT + LedgerCluster.STEADY)) {
      Group<String, String, String> guest = guest(cluster);
      NodeId leader = new NodeId(cluster.elect("node-2"));
      List<Leadership> seen = new CopyOnWriteArrayList<>();
      guest.watchLeader(seen::add);

      committed(guest.write("+a"));

      until("news of the leader", () -> seen.size() > 1); // follows the outcome
      assertThat(seen)
          .containsExactly(
              new Leadership(0, Optional.empty()), new Leadership(0, Optional.of(leader)));
      assertThat(get(guest.readLocal("all")))
          .isEqualTo(new Rejected<>(Reason.STOPPED, "node web has no replica of group ledger"));
      assertThatThrownBy(() -> get(guest.status()))
          .hasStackTraceContaining("node web has no replica of group ledger");
      assertThat(get(guest.confirmLeader(0)).leads()).isFalse();
    }
  }

  @Test
  void it_comes_back_with_another_directory_and_is_forgotten_when_it_is_gone() {
    try (LedgerCluster cluster = LedgerCluster.start(directory, 3, NO_TIMEOUT)) {
      for (String stay : List.of("first", "second")) {
        committed(cluster.callAsGuest("web", directory.resolve(stay)).write("+" + stay));
        cluster.stop("web");
      }

      for (String node : cluster.running()) {
        Troupe troupe = Troupe.get(cluster.system(node));
        until("parting", () -> troupe.addressOf(new NodeId("web")).isEmpty());
      }
    }
  }

  @Test
  void it_keeps_nothing_for_others() {
    try (LedgerCluster cluster = LedgerCluster.start(directory, 1, "")) {
      guest(cluster);
      assertThatExceptionOfType(TroupeConfigurationException.class)
          .isThrownBy(() -> Troupe.get(cluster.system("web")).start(Ledger.GROUP))
          .withMessageContaining("node web runs as a guest, which keeps nothing");
    }
  }

  private Group<String, String, String> guest(LedgerCluster cluster) {
    return cluster.callAsGuest("web", directory.resolve("web"));
  }

  private static String committed(CompletionStage<Outcome<String>> asked) {
    Outcome<String> outcome = get(asked);
    assertThat(outcome).isInstanceOf(Committed.class);
    return ((Committed<String>) outcome).reply();
  }
}
