package io.troupe.sharding.internal.placement;

import io.troupe.actors.Leadership;
import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.node.StoreNode.Shards;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
 * Spreads the leaders of shards as the table prefers: what this node leads in another's place it
 * offers to that one, a few shards at a time, so that hardly anybody waits.
 */
public final class LeaderSpreadActor extends AbstractBehavior<LeaderSpreadActor.Event> {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderSpreadActor.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final int OFFERS_AT_ONCE = 4;

  /** The messages to this actor. */
  sealed interface Event {}

  private record LeaderChanged(int shard, Leadership leadership) implements Event {}

  private record Offer() implements Event {}

  private final NodeId self;
  private final Shards shards;
  private final Surroundings surroundings;
  private final RandomGenerator random;

  /** The shards that this node leads, and since when. */
  private final Map<Integer, Long> led = new HashMap<>();

  private int ledBefore;
  private int ledAsTold;

  private LeaderSpreadActor(
      ActorContext<Event> context,
      TimerScheduler<Event> timers,
      NodeId self,
      Shards shards,
      Surroundings surroundings) {
    super(context);
    this.self = self;
    this.shards = shards;
    this.surroundings = surroundings;
    this.random = surroundings.newRandom();
    for (int number = 0; number < shards.all().size(); number++) {
      int shard = number;
      shards
          .all()
          .get(number)
          .group()
          .watchLeader(leadership -> context.getSelf().tell(new LeaderChanged(shard, leadership)));
    }
    timers.startTimerWithFixedDelay(new Offer(), INTERVAL);
  }

  public static Behavior<Event> create(NodeId self, Shards shards, Surroundings surroundings) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> new LeaderSpreadActor(context, timers, self, shards, surroundings)));
  }

  @Override
  public Receive<Event> createReceive() {
    return newReceiveBuilder()
        .onMessage(LeaderChanged.class, this::onLeader)
        .onMessage(Offer.class, offer -> offer())
        .build();
  }

  private NodeId preferred(int shard) {
    return shards.all().get(shard).preferredLeader();
  }

  private Behavior<Event> onLeader(LeaderChanged changed) {
    if (changed.leadership().isOf(self)) {
      led.put(changed.shard(), surroundings.nanoTime());
    } else {
      led.remove(changed.shard());
    }
    return this;
  }

  /** One line for all shards, once nothing has changed for a while. */
  private void tellHowMany() {
    if (led.size() == ledBefore && led.size() != ledAsTold) {
      LOG.info("node {} leads {} of {} shards", self, led.size(), shards.all().size());
      ledAsTold = led.size();
    }
    ledBefore = led.size();
  }

  /** Offers shards to the nodes that should lead them, but not those that came just now. */
  private Behavior<Event> offer() {
    tellHowMany();
    long settled = surroundings.nanoTime() - 2 * INTERVAL.toNanos();
    List<Integer> ready = new ArrayList<>();
    led.forEach(
        (shard, sinceNanos) -> {
          if (sinceNanos - settled <= 0 && !preferred(shard).equals(self)) {
            ready.add(shard);
          }
        });
    if (!ready.isEmpty()) {
      Collections.rotate(ready, random.nextInt(ready.size())); // the nodes of some may be down
    }
    ready.stream()
        .limit(OFFERS_AT_ONCE)
        .forEach(shard -> shards.all().get(shard).group().offerLeadership(preferred(shard)));
    return this;
  }
}
