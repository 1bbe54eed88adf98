package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.MailboxType;
import org.apache.pekko.dispatch.MessageQueue;
import org.apache.pekko.dispatch.ProducesMessageQueue;
import org.apache.pekko.dispatch.UnboundedDequeBasedMailbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import scala.Option;

/**
 * Counts what one event costs on three nodes. The simulator has no cycles and no direct
 * connections, so its gateways get messages that real ones do not; and its journal is another.
 */
class LoneEventTest extends StoreSteps {
  private static final ThreadLocal<List<String>> SEEN = ThreadLocal.withInitial(ArrayList::new);

  /** The simulated network, and what Pekko does by itself. */
  private static final String NOT_OF_TROUPE = "link-.*|eventstream .*|.* Desequenced";

  private static final String SETTINGS =
      """
      troupe.sharding.shards = 2
      troupe.sharding.state.compare-interval = 1h
      pekko.actor {
        default-mailbox.mailbox-type = "%1$s"
        typed.default-mailbox.mailbox-type = "%1$s"
        mailbox.unbounded-deque-based.mailbox-type = "%1$s"
      }
      """
          .formatted(NotingMailbox.class.getName());

  /** Notes the receiver and the class of each message. */
  public static final class NotingMailbox
      implements MailboxType, ProducesMessageQueue<UnboundedDequeBasedMailbox.MessageQueue> {
    public NotingMailbox(ActorSystem.Settings settings, Config config) {}

    @Override
    public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
      return new UnboundedDequeBasedMailbox.MessageQueue() {
        @Override
        public void enqueue(ActorRef receiver, Envelope envelope) {
          SEEN.get()
              .add(
                  receiver.path().name().replaceAll("-?[0-9]+", "")
                      + " "
                      + envelope.message().getClass().getSimpleName());
          super.enqueue(receiver, envelope);
        }
      };
    }
  }

  private final Counters counters = new Counters();

  @AfterEach
  void forget() {
    SEEN.remove();
  }

  @Override
  Behavior<String> entity(EntityContext<String> place) {
    return counters.entity(place);
  }

  @Test
  @OwnWorld
  void one_event_takes_these_messages_and_no_others() {
    run(3, SETTINGS, this::count);
  }

  @Test
  @OwnWorld
  void replicas_at_rest_are_not_asked_each_second_for_their_members_or_the_placement() {
    run(3, SETTINGS, this::countMinuteAtRest);
  }

  private void countMinuteAtRest() {
    world.pass(Duration.ofSeconds(20));
    SEEN.get().clear();
    world.pass(Duration.ofMinutes(1));

    assertThat(SEEN.get()).filteredOn("group-shard:replica GetStatus"::equals).hasSizeLessThan(15);
    assertThat(SEEN.get()).filteredOn("troupe-ring Polled"::equals).hasSizeBetween(2, 6);
  }

  /**
   * Timers, heartbeats and the batches of the spared follower fall into some of the turns, so the
   * least count of each kind is taken.
   */
  private void count() {
    world.pass(Duration.ofSeconds(20));
    assertThat(counters.countAll(world, 0)).isTrue();
    int leader = world.leaderOf("c0");
    Map<String, Long> least = new TreeMap<>(storeOne(leader));
    for (int turn = 0; turn < 20; turn++) {
      Map<String, Long> counts = storeOne(leader);
      least.keySet().retainAll(counts.keySet());
      least.replaceAll((kind, count) -> Math.min(count, counts.getOrDefault(kind, 0L)));
    }

    assertThat(counters.counts()).containsEntry("c0", 22L);
    assertThat(least.entrySet())
        .map(Object::toString)
        .containsExactly(
            "c String=1",
            "gateway Envelope=6",
            "gateway Flush=5",
            "group-shard:replica ConfirmLeader=1",
            "group-shard:replica Flush=1",
            "group-shard:replica Persisted=2",
            "group-shard:replica Raft=2",
            "group-shard:replica Supported=1",
            "group-shard:replica Write=1",
            "log Append=2",
            "log WriteMessageSuccess=2",
            "log WriteMessagesSuccessful$=2",
            "machine Apply=2",
            "shard AdaptMessage=1",
            "shard Deliver=1",
            "simulated-journal WriteMessages=2",
            "troupe-region-Test ShardingEnvelope=1",
            "troupe.sharding.journal WriteMessages=1");
  }

  private Map<String, Long> storeOne(int node) {
    SEEN.get().clear();
    world.tellFrom(node, "c0", "count");
    world.runAll();
    world.pass(Duration.ofMillis(37));
    return SEEN.get().stream()
        .filter(kind -> !kind.matches(NOT_OF_TROUPE))
        .collect(Collectors.groupingBy(kind -> kind, Collectors.counting()));
  }
}
