package io.troupe.sharding.internal.entity.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shards;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.MailboxSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A host waits for room in a mailbox that blocks its senders, on the only thread of its pool. */
class FullMailboxTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final ActorTestKit kit =
      ActorTestKit.create(
          ConfigFactory.parseString(
                  """
                  pekko.actor.testkit.typed.single-expect-default = 20s
                  troupe.sharding.dispatcher.fork-join-executor {
                    parallelism-min = 1, parallelism-max = 1
                  }
                  blocking-mailbox {
                    mailbox-type = org.apache.pekko.dispatch.BoundedMailbox
                    mailbox-capacity = 1
                    mailbox-push-timeout-time = 1h
                  }
                  """)
              .withFallback(ConfigFactory.load()));
  private final TestProbe<String> events = kit.createTestProbe();
  private final CompletableFuture<ActorRef<?>> firstHost = new CompletableFuture<>();
  private final Semaphore released = new Semaphore(0);

  @AfterEach
  void shutDown() {
    released.release(100);
    kit.shutdownTestKit();
  }

  private ActorRef<Object> start(String type) {
    return ReplicatedSharding.get(kit.system())
        .init(
            Entity.of(EntityTypeKey.create(String.class, type), this::entity)
                .withEntityProps(MailboxSelector.fromConfig("blocking-mailbox")))
        .unsafeUpcast();
  }

  private Behavior<String> entity(EntityContext<String> context) {
    firstHost.complete(context.getShard());
    events.ref().tell("started " + context.getEntityId());
    return Behaviors.receiveMessage(message -> {
      events.ref().tell(message);
      if (message.equals("block")) {
        released.acquire();
      }
      return Behaviors.same();
    });
  }

  private void fill(ActorRef<Object> region) {
    List.of("block", "fills", "waits")
        .forEach(message -> region.tell(new ShardingEnvelope<>("full", message)));
  }

  @Test
  void entities_of_other_types_go_on() {
    ActorRef<Object> other = start("other");
    fill(start("slow"));
    assertThat(events.receiveSeveralMessages(2)).containsExactly("started full", "block");

    other.tell(new ShardingEnvelope<>("a", "first"));
    assertThat(events.receiveSeveralMessages(2)).containsExactly("started a", "first");
    other.tell(new ShardingEnvelope<>("a", "second"));

    events.expectMessage("second");
  }

  @Test
  @Tag("soak")
  void the_host_stops_after_a_hand_over_by_force_and_starts_no_further_entity() {
    ActorRef<Object> region = start("slow");
    Shards shards = StoreNode.get(kit.system()).shards().open().toCompletableFuture().join();
    int shard = shards.numberOf("slow|full");
    String neighbor =
        IntStream.range(0, 100)
            .mapToObj(String::valueOf)
            .filter(id -> shards.numberOf("slow|" + id) == shard)
            .findFirst()
            .orElseThrow();
    fill(region);
    region.tell(new ShardingEnvelope<>(neighbor, "late"));
    assertThat(events.receiveSeveralMessages(2)).containsExactly("started full", "block");
    CompletableFuture<Done> handedOver = new CompletableFuture<>();
    region.tell(new Hosts.HandOver(shard, /* isUrgent= */ true, handedOver));
    assertThat(handedOver).succeedsWithin(TIMEOUT);

    released.release();

    kit.createTestProbe().expectTerminated(firstHost.join(), TIMEOUT);
    events.expectNoMessage();
  }
}
