package io.troupe.sharding.internal.entity.routing;

import io.troupe.sharding.internal.proto.entity.Keying;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.NoSerializationVerificationNeeded;

/**
 * A command that must take effect once, as the content of an {@link EntityMessage}. The message's
 * sender, if it has one, is the {@code replyTo} of the ask.
 *
 * @param command a {@code Serialized} if it comes from a shard or from another node
 * @param dueMillis the time of a timer, by which its route sorts it. Other nodes do not get it
 */
public record Keyed(Keying keying, Object command, long dueMillis)
    implements NoSerializationVerificationNeeded {
  public Keyed(Keying keying, Object command) {
    this(keying, command, 0);
  }

  /** Returns whether this is a send or a timer, whose sender needs no reply. */
  public boolean isDelivery() {
    return keying.getKey().hasSend() || keying.getKey().hasTimer();
  }

  public long timeoutNanos() {
    return TimeUnit.MILLISECONDS.toNanos(keying.getTimeoutMillis());
  }

  /** Returns the same for a host that must look whether an earlier copy was handled. */
  Keyed repeated(boolean isReminder) {
    return new Keyed(
        keying.toBuilder().setIsFirst(false).setIsReminder(isReminder).build(), command, dueMillis);
  }
}
