package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.entity.routing.KeyedAnswer;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import java.util.List;
import java.util.Optional;

/** Takes the tickets of commands that Troupe repeats into their entity's {@link Trials}. */
final class FailingCommandPolicy {
  private FailingCommandPolicy() {}

  /** Returns why a command is a suspect, if it is one. */
  static Optional<KeyedAnswer> of(Ticket ticket) {
    return ticket.entity.trials().flatMap(it -> it.causeOf(ticket));
  }

  /** Returns whether a new ticket is a suspect's. It then waits for its trial, or is answered. */
  static boolean holdsBack(Ticket ticket) {
    KeyedAnswer cause = of(ticket).orElse(null);
    if (cause == null) {
      return false;
    } else if (ticket.entity.trials().orElseThrow().add(ticket)) {
      ticket.entity.admitSoon();
    } else {
      ticket.answerAll(cause);
    }
    return true;
  }

  /** Answers a command that has failed its entity, and makes it a suspect. */
  static void crashed(Ticket ticket, KeyedAnswer failure, String why) {
    boolean isSuspect = of(ticket).isPresent();
    List<Ticket> tooEarly =
        (isSuspect ? ticket.entity.trials() : ticket.entity.trialsWithRoom())
            .map(trials -> trials.threw(ticket, failure))
            .orElse(List.of());
    ticket.answerAll(failure);
    tooEarly.forEach(other -> other.answerAll(of(other).orElseThrow()));
    if (!isSuspect) {
      suspectAlike(ticket, why);
    }
  }

  /** Their attempts end at once, so that their senders have room for other commands. */
  private static void suspectAlike(Ticket thrower, String why) {
    KeyedAnswer notTried =
        KeyedAnswer.interrupted("it waits for its turn, as another command has thrown " + why);
    for (Ticket other : thrower.entity.all()) {
      if (other.mayBeSuspected()
          && classOf(other).equals(classOf(thrower))
          && of(other).isEmpty()) {
        thrower
            .entity
            .trialsWithRoom()
            .ifPresent(trials -> {
              trials.suspect(other, notTried);
              other.answerAll(notTried);
            });
      }
    }
  }

  /** Returns what is known of a command's class without deserializing the command. */
  private static Object classOf(Ticket ticket) {
    return ticket.keyed.command() instanceof Serialized bytes
        ? bytes.toBuilder().clearPayload().build()
        : ticket.keyed.command().getClass();
  }
}
