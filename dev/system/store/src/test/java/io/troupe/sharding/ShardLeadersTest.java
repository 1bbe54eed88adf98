package io.troupe.sharding;

import static io.troupe.rig.NodeSettings.GUEST;
import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static io.troupe.testkit.multijvm.Waiting.untilPresent;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.protocols.NodeId;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Account;
import io.troupe.rig.samples.Account.Deposit;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The leaders of shards change without harm. The tests share one cluster. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("full")
class ShardLeadersTest {
  private static Rig cluster;

  @BeforeAll
  static void start(@TempDir Path directory) {
    cluster = Rig.of(3, directory).onStart(Accounts::init).start();
    cluster.start("guest", GUEST);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void no_request_is_lost_while_leadership_is_handed_over() {
    assertThat(Accounts.deposit(cluster.system("node-1"), "anna", 5)).isEqualTo(5);

    for (int round = 1; round <= 25; round++) {
      List<CompletionStage<Long>> deposits = new ArrayList<>();
      for (int i = 0; i < 12; i++) {
        deposits.add(
            Accounts.ref(cluster.systems().get(i % 3), "anna")
                .ask(to -> new Deposit(5, to), Duration.ofSeconds(20)));
        if (i == 5) {
          moveLeader("Account|anna");
        }
      }
      assertThat(deposits.stream().map(Waiting::get).max(Long::compare))
          .as("balance after round " + round)
          .contains(5 + round * 60L);
    }
  }

  /** I31. Each answer is the balance, so the answers to one sender must rise. */
  @Test
  void messages_of_one_node_keep_their_order_while_leadership_is_handed_over() {
    Set<Long> terms = ConcurrentHashMap.newKeySet();
    List<Sender> senders = new ArrayList<>();
    for (String node : cluster.nodes()) {
      Sender sender = new Sender(Accounts.ref(cluster.system(node), "ben"));
      senders.add(sender);
      Accounts.balance(cluster.system(node), "ben");
      get(StoreNode.get(cluster.system(node)).shards().open())
          .of("Account|ben")
          .group()
          .watchLeader(leadership -> {
            sender.deposit();
            terms.add(leadership.term());
          });
    }

    for (int round = 0; terms.size() < 10; round++) {
      assertThat(round).as("rounds for ten terms").isLessThan(200);
      moveLeader("Account|ben");
      for (int i = 0; i < 10; i++) {
        senders.forEach(Sender::deposit);
      }
      senders.forEach(sender -> assertThat(sender.answers.stream().map(Waiting::get)).isSorted());
    }
  }

  /** They are more than Artery's queue takes, and are held, as their type starts late. */
  @Test
  void a_node_that_ends_first_sends_the_messages_that_it_holds(@TempDir Path directory)
      throws InterruptedException {
    int messages = 5_000;
    CountDownLatch missing = new CountDownLatch(messages);
    EntityTypeKey<String> type = EntityTypeKey.create(String.class, "counter");
    Behavior<String> counter =
        Behaviors.receiveMessage(message -> {
          missing.countDown();
          return Behaviors.same();
        });
    String shutdown =
        """
        pekko.remote.artery.advanced.shutdown-flush-timeout = 1s
        pekko.coordinated-shutdown {
          run-by-actor-system-terminate = on
          phases.cluster-sharding-shutdown-region.timeout = 60s
        }
        """;
    try (Rig own = Rig.of(1, directory).settings(shutdown).start()) {
      ActorSystem<?> guest = own.start("guest", GUEST);
      ReplicatedSharding.get(guest).init(Entity.of(type, context -> counter));
      for (int i = 0; i < messages; i++) {
        ReplicatedSharding.get(guest).entityRefFor(type, "one").tell("count");
      }

      ReplicatedSharding.get(own.system("node-1")).init(Entity.of(type, context -> counter));
      guest.terminate();

      missing.await(PATIENCE.toSeconds(), TimeUnit.SECONDS);
      assertThat(missing.getCount()).isZero();
    }
  }

  /** The replica stays broken, so this test is the last. */
  @Test
  @Order(Integer.MAX_VALUE)
  void a_guest_finds_the_next_leader_when_the_replica_of_the_last_has_stopped_on_a_live_node() {
    Shard shard = get(StoreNode.get(cluster.system("node-1")).shards().open()).of("Account|carl");
    NodeId leader = shard.preferredLeader();
    until("the preferred leader leads", shard::leader, Optional.of(leader)::equals);
    EntityRef<Account.Command> account = Accounts.ref(cluster.system("guest"), "carl");
    Accounts.deposit(cluster.system("guest"), "carl", 5);

    Adapter.toClassic(cluster.system(leader.value()))
        .actorSelection("/system/troupe/keeper/group-" + shard.group().id() + ":replica")
        .tell(new ReplicaCommand.Failed("a test", new IOException("broken"), true), null);

    long balance =
        untilPresent(
            "the account answers",
            () ->
                get(
                    account
                        .<Long>ask(Account.GetBalance::new, Duration.ofMillis(500))
                        .handle((answer, timeout) -> Optional.ofNullable(answer))));
    assertThat(balance).isEqualTo(5);
  }

  private static final class Sender {
    private final EntityRef<Account.Command> account;
    private final List<CompletionStage<Long>> answers = new CopyOnWriteArrayList<>();

    private Sender(EntityRef<Account.Command> account) {
      this.account = account;
    }

    private synchronized void deposit() {
      answers.add(account.ask(to -> new Deposit(1, to), PATIENCE));
    }
  }

  private static void moveLeader(String persistenceId) {
    for (String node : List.of("node-1", "node-2", "node-3")) {
      get(StoreNode.get(cluster.system(node)).shards().open())
          .of(persistenceId)
          .group()
          .transferLeadership(Optional.empty());
    }
  }
}
