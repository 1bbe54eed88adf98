package io.troupe.sharding;

import static io.troupe.sharding.Nodes.ask;
import static io.troupe.sharding.Nodes.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.Account.Deposit;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shards;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shards are led where the table prefers it, and their leaders change without harm. */
class ShardLeadersTest {
  @TempDir Path directory;

  @Test
  void no_request_is_lost_while_leadership_is_handed_over() {
    try (Nodes nodes = new Nodes(directory, 3, "")) {
      for (int node = 0; node < 3; node++) {
        ReplicatedSharding.get(nodes.system(node)).init(Account.entity());
      }
      assertThat(ask(nodes.account(0, "anna"), to -> new Deposit(5, to))).isEqualTo(5);

      for (int round = 1; round <= 25; round++) {
        List<CompletionStage<Long>> deposits = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
          deposits.add(
              nodes.account(i % 3, "anna").ask(to -> new Deposit(5, to), Duration.ofSeconds(20)));
          if (i == 5) {
            moveLeader(nodes, "Account|anna");
          }
        }
        assertThat(deposits.stream().map(Nodes::get).max(Long::compare))
            .as("balance after round " + round)
            .contains(5 + round * 60L);
      }
    }
  }

  /** I31. Each answer is the balance, so the answers to one sender must rise. */
  @Test
  void messages_of_one_node_keep_their_order_while_leadership_is_handed_over() {
    try (Nodes nodes = new Nodes(directory, 3, "troupe.sharding.shards = 2")) {
      int guest = nodes.startGuest();
      Set<Long> terms = ConcurrentHashMap.newKeySet();
      List<Sender> senders = new ArrayList<>();
      for (int node = 0; node <= guest; node++) {
        ReplicatedSharding.get(nodes.system(node)).init(Account.entity());
        senders.add(new Sender(nodes.account(node, "anna")));
      }
      for (int node = 0; node <= guest; node++) {
        Sender sender = senders.get(node);
        ask(nodes.account(node, "anna"), Account.GetBalance::new);
        get(StoreNode.get(nodes.system(node)).shards().open())
            .of("Account|anna")
            .group()
            .watchLeader(
                leadership -> {
                  sender.deposit();
                  terms.add(leadership.term());
                });
      }

      for (int round = 0; terms.size() < 10; round++) {
        assertThat(round).as("rounds for ten terms").isLessThan(200);
        moveLeader(nodes, "Account|anna");
        for (int i = 0; i < 10; i++) {
          senders.forEach(Sender::deposit);
        }
        senders.forEach(sender -> assertThat(sender.answers.stream().map(Nodes::get)).isSorted());
      }
    }
  }

  /** They are more than Artery's queue takes, and are held, as their type starts late. */
  @Test
  void a_node_that_ends_first_sends_the_messages_that_it_holds() throws InterruptedException {
    int messages = 5_000;
    CountDownLatch missing = new CountDownLatch(messages);
    EntityTypeKey<String> type = EntityTypeKey.create(String.class, "counter");
    Behavior<String> counter =
        Behaviors.receiveMessage(
            message -> {
              missing.countDown();
              return Behaviors.same();
            });
    String shutdown =
        """
        pekko.coordinated-shutdown {
          run-by-actor-system-terminate = on
          phases.cluster-sharding-shutdown-region.timeout = 60s
        }
        """;
    try (Nodes nodes = new Nodes(directory, 1, shutdown)) {
      ActorSystem<?> guest = nodes.system(nodes.startGuest());
      get(StoreNode.get(nodes.system(0)).shards().open());
      get(StoreNode.get(guest).shards().open());
      ReplicatedSharding.get(guest).init(Entity.of(type, context -> counter));
      for (int i = 0; i < messages; i++) {
        ReplicatedSharding.get(guest).entityRefFor(type, "one").tell("count");
      }

      ReplicatedSharding.get(nodes.system(0)).init(Entity.of(type, context -> counter));
      guest.terminate();

      missing.await(Nodes.PATIENCE.toSeconds(), TimeUnit.SECONDS);
      assertThat(missing.getCount()).isZero();
    }
  }

  private static final class Sender {
    private final EntityRef<Account.Command> account;
    private final List<CompletionStage<Long>> answers = new CopyOnWriteArrayList<>();

    private Sender(EntityRef<Account.Command> account) {
      this.account = account;
    }

    private synchronized void deposit() {
      answers.add(account.ask(to -> new Deposit(1, to), Nodes.PATIENCE));
    }
  }

  private static void moveLeader(Nodes nodes, String persistenceId) {
    for (int node = 0; node < 3; node++) {
      get(StoreNode.get(nodes.system(node)).shards().open())
          .of(persistenceId)
          .group()
          .transferLeadership(Optional.empty());
    }
  }

  @Test
  void leaders_are_spread_as_the_table_prefers_also_after_a_node_was_away() {
    try (Nodes nodes = new Nodes(directory, 3, "")) {
      for (int node = 0; node < 3; node++) {
        ReplicatedSharding.get(nodes.system(node));
      }
      awaitSpread(nodes);

      nodes.stop(1);
      nodes.restart(1);
      ReplicatedSharding.get(nodes.system(1));
      awaitSpread(nodes);
    }
  }

  private static void awaitSpread(Nodes nodes) {
    for (int node = 0; node < 3; node++) {
      StoreNode store = StoreNode.get(nodes.system(node));
      Shards shards = get(store.shards().open());
      for (int shard = 0; shard < shards.all().size(); shard++) {
        if (shards.all().get(shard).preferredLeader().equals(store.run().self())) {
          CompletableFuture<Boolean> leads = new CompletableFuture<>();
          shards
              .all()
              .get(shard)
              .group()
              .watchLeader(
                  leadership -> {
                    if (leadership.isOf(store.run().self())) {
                      leads.complete(true);
                    }
                  });
          assertThat(get(leads)).isTrue();
        }
      }
    }
  }
}
