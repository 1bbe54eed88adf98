package io.troupe.sharding;

import org.apache.pekko.pattern.AskTimeoutException;

/**
 * An ask to an entity has ended before its timeout, because no answer will come: the entity's node
 * is unreachable, and another node leads its shard. As after a timeout, the outcome is unknown: the
 * command may have taken effect or not. See {@code troupe.sharding.entities.interrupt-asks}.
 *
 * <p>An {@link ReplicatedSharding#entityRefOnce ask with a key} survives that. It fails in this way
 * if its entity stops again and again, or if one of several attempts to send its command has
 * failed.
 */
public final class AskInterruptedException extends AskTimeoutException {
  private static final long serialVersionUID = 1L;

  public AskInterruptedException(String message) {
    super(message);
  }
}
