package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static io.troupe.testkit.multijvm.Waiting.untilPresent;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.protocols.NodeId;
import io.troupe.rig.Jobs;
import io.troupe.rig.Rig;
import io.troupe.rig.Shared;
import io.troupe.rig.samples.Account;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.internal.node.StoreNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorSelection;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.HashCodeNoEnvelopeMessageExtractor;
import org.apache.pekko.cluster.sharding.typed.ShardingMessageExtractor;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The application may use up what Pekko shares within an ActorSystem; the store goes on. */
@Tag("full")
class NeighboursTest {
  @Test
  void more_persistent_actors_than_pekko_has_permits_recover_at_the_start() {
    ActorTestKit kit =
        ActorTestKit.create(
            ConfigFactory.parseString(
                    """
                    pekko.persistence.journal.plugin = troupe.sharding.journal
                    pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
                    troupe.sharding.shards = 3
                    """)
                .withFallback(ConfigFactory.load()));
    try {
      List<CompletionStage<Long>> balances =
          IntStream.range(0, 60)
              .mapToObj(number ->
                  kit.spawn(
                      Account.create(
                          new EntityContext<>(
                              Account.TYPE, "a" + number, kit.system().deadLetters()))))
              .toList()
              .stream()
              .map((ActorRef<Account.Command> account) ->
                  AskPattern.<Account.Command, Long>ask(
                      account, Account.GetBalance::new, PATIENCE, kit.scheduler()))
              .toList();

      assertThat(balances).allSatisfy(balance -> assertThat(get(balance)).isZero());
    } finally {
      kit.shutdownTestKit();
    }
  }

  /** Covers founding, recoveries, messages between nodes, a hand-over and the move of shards. */
  @Test
  @Tag("soak")
  void entities_answer_while_the_default_and_the_blocking_dispatcher_are_blocked(
      @TempDir Path directory) throws InterruptedException {
    String config =
        """
        pekko.actor.default-dispatcher.fork-join-executor { parallelism-min = 2, parallelism-max = 2 }
        own-dispatcher { type = Dispatcher, executor = fork-join-executor }
        troupe.sharding { shards = 3, replicas = 2 }
        """;
    Semaphore end = new Semaphore(0);
    try (Rig cluster = Rig.of(3, directory).settings(config).startUnready()) {
      try {
        connectAll(cluster);
        for (String node : cluster.nodes()) {
          block(cluster.system(node), DispatcherSelector.defaultDispatcher(), 2, end);
          block(cluster.system(node), DispatcherSelector.blocking(), 16, end);
          ReplicatedSharding.get(cluster.system(node))
              .init(
                  Account.entity()
                      .withEntityProps(DispatcherSelector.fromConfig("own-dispatcher")));
        }
        assertDeposits(cluster, 1);

        StoreNode store = StoreNode.get(cluster.system("node-1"));
        NodeId leaving = StoreNode.get(cluster.system("node-3")).run().self();
        Jobs.done(ShardingAdmin.get(cluster.system("node-1")).drain(leaving));
        until(
            "no shard on the drained node",
            () ->
                store.shards().placedNow().orElseThrow().all().stream()
                    .noneMatch(shard -> shard.nodes().contains(leaving)));
        assertDeposits(cluster, 2);
      } finally {
        end.release(1_000);
      }
    }
  }

  @Test
  void entities_run_on_the_default_dispatcher_and_extractors_not_on_that_of_consensus(
      @Shared Rig cluster) {
    TestProbe<String> threads = TestProbe.create(cluster.system());
    Behavior<String> entity =
        Behaviors.receiveMessage(message -> {
          threads.ref().tell(Thread.currentThread().getName());
          return Behaviors.same();
        });
    ShardingMessageExtractor<String, String> extractor =
        new HashCodeNoEnvelopeMessageExtractor<>(3) {
          @Override
          public String entityId(String message) {
            threads.ref().tell(Thread.currentThread().getName());
            return message;
          }
        };

    ReplicatedSharding.get(cluster.system())
        .init(
            Entity.of(EntityTypeKey.create(String.class, "Threads"), context -> entity)
                .withMessageExtractor(extractor))
        .tell("a");

    assertThat(threads.receiveMessage(PATIENCE)).contains("troupe.sharding.dispatcher");
    assertThat(threads.receiveMessage(PATIENCE)).contains("default-dispatcher");
  }

  /** Artery itself needs the default dispatcher to accept a connection. */
  private static void connectAll(Rig cluster) {
    for (String from : cluster.nodes()) {
      for (String to : cluster.nodes()) {
        ActorSelection there =
            Adapter.toClassic(cluster.system(from))
                .actorSelection(cluster.system(to).address() + "/system/cluster");
        // A message is lost if it is sent while Artery waits to connect again.
        untilPresent(
            "a connection to " + there,
            () ->
                get(
                    there
                        .resolveOne(Duration.ofSeconds(1))
                        .handle((found, failure) -> Optional.ofNullable(found))));
      }
    }
  }

  private static void assertDeposits(Rig cluster, long balance) {
    for (int account = 0; account < 9; account++) {
      assertThat(Accounts.deposit(cluster.systems().get(account % 3), "a" + account, 1))
          .isEqualTo(balance);
    }
  }

  /** Takes all threads of a dispatcher until {@code end} has permits. */
  private static void block(
      ActorSystem<?> system, DispatcherSelector dispatcher, int threads, Semaphore end)
      throws InterruptedException {
    CountDownLatch taken = new CountDownLatch(threads);
    for (int i = 0; i < threads; i++) {
      system
          .dispatchers()
          .lookup(dispatcher)
          .execute(() -> {
            taken.countDown();
            end.acquireUninterruptibly();
          });
    }
    assertThat(taken.await(30, TimeUnit.SECONDS)).isTrue();
  }
}
