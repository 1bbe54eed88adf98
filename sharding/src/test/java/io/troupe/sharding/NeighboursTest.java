package io.troupe.sharding;

import static io.troupe.sharding.Nodes.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.HashCodeNoEnvelopeMessageExtractor;
import org.apache.pekko.cluster.sharding.typed.ShardingMessageExtractor;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.Test;

/** The application may use up what Pekko shares within an ActorSystem; the store goes on. */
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
              .mapToObj(
                  number ->
                      kit.spawn(
                          Account.create(
                              new EntityContext<>(
                                  Account.TYPE, "a" + number, kit.system().deadLetters()))))
              .toList()
              .stream()
              .map(
                  (ActorRef<Account.Command> account) ->
                      AskPattern.<Account.Command, Long>ask(
                          account, Account.GetBalance::new, Nodes.PATIENCE, kit.scheduler()))
              .toList();

      assertThat(balances).allSatisfy(balance -> assertThat(get(balance)).isZero());
    } finally {
      kit.shutdownTestKit();
    }
  }

  @Test
  void entities_run_on_the_default_dispatcher_and_extractors_not_on_that_of_consensus() {
    ActorTestKit kit =
        ActorTestKit.create(
            ConfigFactory.parseString("troupe.sharding.shards = 3")
                .withFallback(ConfigFactory.load()));
    try {
      TestProbe<String> threads = kit.createTestProbe();
      Behavior<String> entity =
          Behaviors.receiveMessage(
              message -> {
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

      ReplicatedSharding.get(kit.system())
          .init(
              Entity.of(EntityTypeKey.create(String.class, "Threads"), context -> entity)
                  .withMessageExtractor(extractor))
          .tell("a");

      assertThat(threads.receiveMessage(Nodes.PATIENCE)).contains("troupe.sharding.dispatcher");
      assertThat(threads.receiveMessage(Nodes.PATIENCE)).contains("default-dispatcher");
    } finally {
      kit.shutdownTestKit();
    }
  }
}
