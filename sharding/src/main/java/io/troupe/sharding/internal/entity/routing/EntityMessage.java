package io.troupe.sharding.internal.entity.routing;

import io.troupe.persistence.internal.tracing.Trace;
import io.troupe.sharding.internal.base.pekko.OpenAsk;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.WrappedMessage;
import org.jspecify.annotations.Nullable;

/**
 * A message on its way to an entity.
 *
 * @param content the message for the entity; until a host's region has opened it, the envelope
 * @param number is larger for messages that came to the sending region later
 * @param sinceNanos the clock of that region's node when it came; it may be held for a time from
 *     then
 * @param sender the {@code sender()} that a classic entity sees
 * @param envelope the application's own, if that travels between nodes in place of the content
 * @param isUnderLease whether the sender is content with the leader's lease in place of a quorum
 * @param ask that waits for the answer, on the node that has sent the message
 * @param trace in which it was sent
 */
public record EntityMessage(
    String entityId,
    Object content,
    long number,
    long sinceNanos,
    @Nullable ActorRef sender,
    @Nullable Object envelope,
    boolean isUnderLease,
    @Nullable OpenAsk ask,
    Trace trace)
    implements WrappedMessage {

  /** Returns what travels between nodes. This is how Artery's instruments find it. */
  @Override
  public Object message() {
    if (envelope != null) {
      return envelope;
    }
    return content instanceof Keyed keyed ? keyed.command() : content;
  }

  EntityMessage withContent(Object opened) {
    return new EntityMessage(
        entityId, opened, number, sinceNanos, sender, envelope, isUnderLease, ask, trace);
  }

  EntityMessage withNumber(long other) {
    return new EntityMessage(
        entityId, content, other, sinceNanos, sender, envelope, isUnderLease, ask, trace);
  }

  /** Returns whether this is an ask with a key, which its route repeats. */
  boolean isKeyedAsk() {
    return content instanceof Keyed && sender != null;
  }

  /** Returns whether this is an ask of this node that has ended. */
  boolean isAskOver() {
    return ask != null && ask.isOver();
  }
}
