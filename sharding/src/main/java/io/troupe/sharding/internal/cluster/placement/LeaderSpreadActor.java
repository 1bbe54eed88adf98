package io.troupe.sharding.internal.cluster.placement;

import io.troupe.actors.Leadership;
import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LeaderPreference;
import io.troupe.sharding.internal.shard.client.Shard;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Spreads the leaders of shards as the table prefers: makes the offers that each shard's {@link
 * LeaderPreference} has due, a few at a time, so that hardly anybody waits.
 */
public final class LeaderSpreadActor extends AbstractBehavior<LeaderSpreadActor.Event> {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderSpreadActor.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final int OFFERS_AT_ONCE = 4;

  /** A shard whose leader has just changed stays so long. */
  private static final Duration SETTLE = Duration.ofSeconds(2);

  /** The messages to this actor. */
  sealed interface Event {}

  private record LeaderChanged(int shard, Leadership leadership) implements Event {}

  private record Offer() implements Event {}

  private final NodeId self;
  private final List<Shard> shards;
  private final Surroundings surroundings;
  private final RandomGenerator random;

  /** One for each shard, by number. */
  private final List<LeaderPreference> preferences = new ArrayList<>();

  private long ledBefore;
  private long ledAsTold;

  private LeaderSpreadActor(
      ActorContext<Event> context,
      TimerScheduler<Event> timers,
      NodeId self,
      List<Shard> shards,
      BiPredicate<NodeId, Integer> isUnfit,
      Surroundings surroundings) {
    super(context);
    this.self = self;
    this.shards = shards;
    this.surroundings = surroundings;
    this.random = surroundings.newRandom();
    for (int number = 0; number < shards.size(); number++) {
      int shard = number;
      preferences.add(
          new LeaderPreference(
              self,
              () ->
                  Optional.of(shards.get(shard).preferredLeader())
                      .filter(node -> !isUnfit.test(node, shard)),
              SETTLE.toNanos(),
              /* intervalNanos= */ 0,
              surroundings.nanoTime()));
      shards
          .get(number)
          .group()
          .watchLeader(leadership -> context.getSelf().tell(new LeaderChanged(shard, leadership)));
    }
    timers.startTimerWithFixedDelay(new Offer(), INTERVAL);
  }

  /**
   * Returns the behavior.
   *
   * @param isUnfit says whether a node stops, hangs or lacks the state of a shard, and so must not
   *     lead that shard
   */
  public static Behavior<Event> create(
      NodeId self,
      List<Shard> shards,
      BiPredicate<NodeId, Integer> isUnfit,
      Surroundings surroundings) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers ->
                    new LeaderSpreadActor(context, timers, self, shards, isUnfit, surroundings)));
  }

  @Override
  public Receive<Event> createReceive() {
    return newReceiveBuilder()
        .onMessage(LeaderChanged.class, this::onLeader)
        .onMessage(Offer.class, offer -> offer())
        .build();
  }

  private Behavior<Event> onLeader(LeaderChanged changed) {
    preferences
        .get(changed.shard())
        .leaderIs(changed.leadership().leader(), surroundings.nanoTime());
    return this;
  }

  /** One line for all shards, once nothing has changed for a while. */
  private void tellHowMany() {
    long led = preferences.stream().filter(LeaderPreference::isLeader).count();
    if (led == ledBefore && led != ledAsTold) {
      LOG.info("node {} leads {} of {} shards", self, led, preferences.size());
      ledAsTold = led;
    }
    ledBefore = led;
  }

  /** Makes a few of the offers that are due. */
  private Behavior<Event> offer() {
    tellHowMany();
    long now = surroundings.nanoTime();
    List<Integer> due = new ArrayList<>();
    for (int shard = 0; shard < preferences.size(); shard++) {
      if (preferences.get(shard).dueNanos() <= now) {
        due.add(shard);
      }
    }
    if (!due.isEmpty()) {
      Collections.rotate(due, random.nextInt(due.size())); // the nodes of some may be down
    }
    for (int shard : due.subList(0, Math.min(due.size(), OFFERS_AT_ONCE))) {
      preferences.get(shard).takeOffer(now).ifPresent(shards.get(shard).group()::offerLeadership);
    }
    return this;
  }
}
