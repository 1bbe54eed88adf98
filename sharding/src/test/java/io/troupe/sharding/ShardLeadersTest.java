package io.troupe.sharding;

import static io.troupe.sharding.Nodes.ask;
import static io.troupe.sharding.Nodes.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.Account.Deposit;
import io.troupe.sharding.store.ShardedStore;
import io.troupe.sharding.store.ShardedStore.Shards;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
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
      List<Sender> senders = new ArrayList<>();
      for (int node = 0; node <= guest; node++) {
        ReplicatedSharding.get(nodes.system(node)).init(Account.entity());
        senders.add(new Sender(nodes.account(node, "anna")));
      }
      for (int node = 0; node <= guest; node++) {
        Sender sender = senders.get(node);
        ask(nodes.account(node, "anna"), Account.GetBalance::new);
        get(ShardedStore.get(nodes.system(node)).shards())
            .of("Account|anna")
            .group()
            .watchLeader(leadership -> sender.deposit());
      }

      for (int round = 0; round < 10; round++) {
        moveLeader(nodes, "Account|anna");
        for (int i = 0; i < 10; i++) {
          senders.forEach(Sender::deposit);
        }
        senders.forEach(sender -> assertThat(sender.answers.stream().map(Nodes::get)).isSorted());
      }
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
      get(ShardedStore.get(nodes.system(node)).shards())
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
      ShardedStore store = ShardedStore.get(nodes.system(node));
      Shards shards = get(store.shards());
      for (int shard = 0; shard < shards.all().size(); shard++) {
        if (shards.all().get(shard).preferredLeader().equals(store.self())) {
          CompletableFuture<Boolean> leads = new CompletableFuture<>();
          shards
              .all()
              .get(shard)
              .group()
              .watchLeader(
                  leadership -> {
                    if (leadership.isOf(store.self())) {
                      leads.complete(true);
                    }
                  });
          assertThat(get(leads)).isTrue();
        }
      }
    }
  }
}
