package io.troupe.sharding.internal.entity.routing;

import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.base.Measurements;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Dropped;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes each message that is dropped on its way to an entity, and counts them for the log.
 * Belongs to one actor.
 */
public final class DroppedMessages {
  private static final Logger LOG = LoggerFactory.getLogger(DroppedMessages.class);

  /** The shortest time between two calls of {@link #report}. */
  public static final Duration BETWEEN_REPORTS = Duration.ofSeconds(1);

  private final String type;
  private final BiConsumer<EntityMessage, String> publish;

  /** The number of messages since the last report, by reason. */
  private final Map<String, Integer> counts = new TreeMap<>();

  /** The same for sends and timers. */
  private final Map<String, Integer> delayed = new TreeMap<>();

  DroppedMessages(String type, BiConsumer<EntityMessage, String> publish) {
    this.type = type;
    this.publish = publish;
  }

  /** Returns one that sends {@link Dropped} to dead letters, as Cluster Sharding does. */
  public static DroppedMessages of(
      String type, ActorContext<?> owner, Measurements.OfType measured) {
    ActorRef deadLetters = Adapter.toClassic(owner.getSystem()).deadLetters();
    ActorRef self = Adapter.toClassic(owner.getSelf());
    return new DroppedMessages(
        type,
        (message, reason) -> {
          measured.dropped();
          ActorRef sender = Objects.requireNonNullElse(message.sender(), deadLetters);
          Object content =
              message.content() instanceof Keyed keyed ? keyed.command() : message.content();
          Object envelope = new ShardingEnvelope<>(message.entityId(), content);
          deadLetters.tell(new Dropped(envelope, reason, sender, self), self);
        });
  }

  /** Counts and publishes a message. A send or timer is only logged, as its shard keeps it. */
  public void add(EntityMessage message, String reason) {
    if (message.content() instanceof Keyed keyed && keyed.isDelivery()) {
      delayed.merge(reason, 1, Integer::sum);
      return;
    }
    counts.merge(reason, 1, Integer::sum);
    publish.accept(message, reason);
  }

  /** Returns whether nothing is left to report. */
  public boolean isEmpty() {
    return counts.isEmpty() && delayed.isEmpty();
  }

  /** Logs how many messages were dropped since the last report. */
  public void report() {
    counts.forEach((reason, count) ->
        LOG.warn(
            "{} messages to entities of type {} are dropped: {}",
            count,
            Printable.of(type),
            reason));
    counts.clear();
    delayed.forEach((reason, count) ->
        LOG.warn(
            "{} outbox messages or timers to entities of type {} will be tried again: {}",
            count,
            Printable.of(type),
            reason));
    delayed.clear();
  }
}
