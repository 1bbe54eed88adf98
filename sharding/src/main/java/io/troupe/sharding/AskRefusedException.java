package io.troupe.sharding;

import org.apache.pekko.pattern.AskTimeoutException;

/**
 * An {@code EntityRef.ask} was not sent, because the entities are overloaded and the answer would
 * have come after its timeout. Unlike after a real timeout, it is certain that the entity has not
 * received the message. See {@code troupe.sharding.entities.refuse-hopeless-asks}.
 */
public final class AskRefusedException extends AskTimeoutException {
  private static final long serialVersionUID = 1L;

  public AskRefusedException(String message) {
    super(message);
  }
}
