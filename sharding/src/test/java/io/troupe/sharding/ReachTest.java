package io.troupe.sharding;

import static io.troupe.sharding.Nodes.PATIENCE;
import static io.troupe.sharding.Nodes.ask;
import static io.troupe.sharding.Nodes.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.Group;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.Account.Command;
import io.troupe.sharding.Account.Deposit;
import io.troupe.sharding.Account.GetBalance;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.actor.SuppressedDeadLetter;
import org.apache.pekko.actor.testkit.typed.javadsl.FishingOutcomes;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.eventstream.EventStream.Subscribe;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every node reaches all entities, whatever it holds and whenever it started. */
class ReachTest {
  @TempDir Path directory;

  /** Artery abbreviates names of actors after a while, also of those that were not there yet. */
  @Test
  void nodes_that_were_greeted_before_they_started_stay_within_reach() {
    String soon = "pekko.remote.artery.advanced.compression.actor-refs.advertisement-interval = 1s";
    try (Nodes nodes = new Nodes(directory, 3, soon)) {
      List<TestProbe<SuppressedDeadLetter>> greetings = new ArrayList<>();
      for (int node = 1; node < 3; node++) {
        TestProbe<SuppressedDeadLetter> probe =
            TestProbe.create(SuppressedDeadLetter.class, nodes.system(node));
        nodes
            .system(node)
            .eventStream()
            .tell(new Subscribe<>(SuppressedDeadLetter.class, probe.ref()));
        greetings.add(probe);
      }
      ReplicatedSharding.get(nodes.system(0)).init(Account.entity());
      greetings.forEach(
          probe ->
              probe.fishForMessage(
                  PATIENCE,
                  letter ->
                      letter.message().toString().contains("Hello")
                          ? FishingOutcomes.complete()
                          : FishingOutcomes.continueAndIgnore()));
      for (int node = 1; node < 3; node++) {
        ReplicatedSharding.get(nodes.system(node)).init(Account.entity());
      }

      long untilNanos = System.nanoTime() + Duration.ofSeconds(3).toNanos();
      for (int i = 0; System.nanoTime() - untilNanos < 0; i++) {
        ask(nodes.account(i % 3, "account-" + i % 20), GetBalance::new);
      }
    }
  }

  @Test
  void a_node_that_holds_nothing_reaches_all_entities_also_when_their_node_has_died() {
    try (Nodes nodes = new Nodes(directory, 3, "")) {
      int guest = nodes.startGuest();
      for (int node = 0; node <= guest; node++) {
        ReplicatedSharding.get(nodes.system(node)).init(Account.entity());
      }
      for (int i = 0; i < 20; i++) {
        assertThat(ask(nodes.account(guest, "account-" + i), to -> new Deposit(5, to)))
            .isEqualTo(5);
      }

      nodes.stop(1);
      for (int i = 0; i < 20; i++) {
        assertThat(askAgain(nodes.account(guest, "account-" + i))).isEqualTo(5);
      }
    }
  }

  /** A guest may not know yet that the node has ended; what it sends there is lost. */
  private static long askAgain(EntityRef<Command> account) {
    return get(
        account
            .<Long>ask(GetBalance::new, Duration.ofSeconds(3))
            .exceptionallyCompose(lost -> account.<Long>ask(GetBalance::new, PATIENCE)));
  }

  @Test
  void a_guest_finds_the_next_leader_when_the_replica_of_the_last_has_stopped_on_a_live_node() {
    try (Nodes nodes = new Nodes(directory, 3, "troupe.sharding.shards = 2")) {
      int guest = nodes.startGuest();
      for (int node = 0; node <= guest; node++) {
        ReplicatedSharding.get(nodes.system(node)).init(Account.entity());
      }
      EntityRef<Account.Command> account = nodes.account(guest, "anna");
      Nodes.ask(account, to -> new Account.Deposit(5, to));
      Group<?, ?, ?> group =
          Nodes.get(StoreNode.get(nodes.system(guest)).shards().open()).of("Account|anna").group();
      CompletableFuture<NodeId> known = new CompletableFuture<>();
      group.watchLeader(now -> now.leader().ifPresent(known::complete));
      ActorSystem<?> leader =
          IntStream.range(0, guest)
              .mapToObj(nodes::system)
              .filter(node -> StoreNode.get(node).run().self().equals(Nodes.get(known)))
              .findAny()
              .orElseThrow();

      Adapter.toClassic(leader)
          .actorSelection("/system/troupe/keeper/group-" + group.id() + ":replica")
          .tell(new ReplicaCommand.Failed("a test", new IOException("broken"), true), null);

      long balance =
          Waiting.until(
              "the account answers",
              Nodes.PATIENCE,
              () ->
                  Nodes.get(
                      account
                          .<Long>ask(Account.GetBalance::new, Duration.ofMillis(500))
                          .handle((answer, timeout) -> Optional.ofNullable(answer))));
      assertThat(balance).isEqualTo(5);
    }
  }
}
