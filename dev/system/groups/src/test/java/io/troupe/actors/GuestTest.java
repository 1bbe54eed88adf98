package io.troupe.actors;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.actors.Outcome.Committed;
import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.Outcome.Rejected;
import io.troupe.actors.spi.HostedGroup;
import io.troupe.protocols.NodeId;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node without a replica calls a group on three others. Each test has a guest with a name of its
 * own. The test in which a voter dies has a cluster of its own, too.
 */
@Tag("ci")
class GuestTest {
  /** Longer than the tests have patience: nothing may wait for it. */
  private static final String NO_TIMEOUT = "troupe.client.request-timeout = 1h\n";

  @TempDir static Path directory;
  private static LedgerCluster shared;

  @BeforeAll
  static void start() {
    shared = LedgerCluster.start(directory, 3, NO_TIMEOUT + LedgerCluster.STEADY);
    shared.elect("node-2");
  }

  /** A guest that stayed would take CPU from the tests that follow. */
  @AfterEach
  void sendGuestsAway() {
    shared.guests().forEach(shared::kill);
  }

  @AfterAll
  static void stop() {
    shared.close();
  }

  @Test
  void it_writes_and_reads_as_any_replica_does() {
    Group<String, String, String> guest = guest("writer");
    int size = Integer.parseInt(shared.read("node-1", "size"));

    assertThat(committed(guest.write("+by a guest"))).isEqualTo(String.valueOf(size + 1));
    for (String node : shared.running()) {
      assertThat(shared.read(node, "all")).contains("+by a guest");
      shared.write(node, "+" + node);
      assertThat(committed(guest.read("all"))).endsWith("+" + node);
    }
  }

  @Test
  void it_goes_on_when_the_leader_dies_without_waiting_for_a_timeout(@TempDir Path own) {
    try (LedgerCluster cluster = LedgerCluster.start(own, 3, NO_TIMEOUT)) {
      Group<String, String, String> guest = cluster.callAsGuest("web", own.resolve("web"));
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
  void it_says_that_it_has_no_replica_and_who_leads_once_it_knows() {
    Group<String, String, String> guest = guest("web");
    NodeId leader = new NodeId(shared.awaitLeader());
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
    assertThat(get(((HostedGroup<?, ?, ?>) guest).confirmLeader(0)).leads()).isFalse();
  }

  @Test
  void it_comes_back_with_another_directory_and_is_forgotten_when_it_is_gone() {
    for (String stay : List.of("first", "second")) {
      committed(shared.callAsGuest("visitor", directory.resolve(stay)).write("+" + stay));
      shared.stop("visitor");
    }

    for (String node : shared.running()) {
      Troupe troupe = Troupe.get(shared.system(node));
      until("parting", () -> troupe.addressOf(new NodeId("visitor")).isEmpty());
    }
  }

  @Test
  void it_keeps_nothing_for_others() {
    guest("keeper");

    assertThatExceptionOfType(TroupeConfigurationException.class)
        .isThrownBy(() -> Troupe.get(shared.system("keeper")).start(Ledger.GROUP))
        .withMessageContaining("node keeper runs as a guest, which keeps nothing");
  }

  private static Group<String, String, String> guest(String name) {
    return shared.callAsGuest(name, directory.resolve(name));
  }

  private static String committed(CompletionStage<Outcome<String>> asked) {
    Outcome<String> outcome = get(asked);
    assertThat(outcome).isInstanceOf(Committed.class);
    return ((Committed<String>) outcome).reply();
  }
}
