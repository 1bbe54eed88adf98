package io.troupe.sharding.history;

import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/** What a {@link RegisterEntity} is asked, answers and stores. */
sealed interface Message {
  /** What an entity takes. */
  sealed interface Command extends Message {}

  record Get(ActorRef<Answer> replyTo) implements Command {}

  record Put(String value, ActorRef<Answer> replyTo) implements Command {}

  /** Puts {@code update} if the value is {@code expected}. */
  record Cas(String expected, String update, ActorRef<Answer> replyTo) implements Command {}

  /** Never leaves its node. */
  record Stop() implements Command {}

  /** From the entity's own timer. */
  record Turn() implements Command {}

  /** The event. */
  record Changed(String value) implements Message {}

  /**
   * The state.
   *
   * @param version how many values there have been
   */
  record Held(Optional<String> value, long version) implements Message {}

  /**
   * What every command is answered.
   *
   * @param held after the command
   * @param isDone false for a compare-and-set that found another value
   * @param node where the entity is
   */
  record Answer(Held held, boolean isDone, String node) implements Message {}
}
