package io.troupe.simulator.actors;

import org.apache.pekko.actor.typed.ActorRef;

/**
 * A command to a {@link Ledger}, and the line that it adds to the account's {@link Book}.
 *
 * @param number of a request, its own; of a send, its place among the sends of its pair; of a
 *     timer's command, the line that has set the timer
 * @param transfer the number of the request that has begun the transfer
 * @param peer the persistence id of the other account
 * @param millis the transfer's timeout; in a line that sets a timer, and in that timer's command,
 *     the time of day at which the timer is due
 */
record Booking(Kind kind, long number, long transfer, String peer, long cents, long millis) {
  enum Kind {
    // Requests of clients.
    WITHDRAW,
    ACCEPT,
    EXTEND,
    // Sends.
    OFFER,
    NOTE,
    REFUND,
    // The command of a timer.
    EXPIRE,
    // The durable asks of calls.
    CALLED,
    CALLED_TO_READ,
    // Plain messages, which add no line.
    READ,
    UNSTASH;

    boolean isRequest() {
      return this == WITHDRAW || this == ACCEPT || this == EXTEND;
    }

    boolean isSend() {
      return this == OFFER || this == NOTE || this == REFUND;
    }

    boolean setsTimer() {
      return this == OFFER || this == EXTEND;
    }
  }

  /** A command that is answered. */
  record Asked(Booking booking, ActorRef<String> replyTo) {}

  static Booking plain(Kind kind) {
    return new Booking(kind, 0, 0, "", 0, 0);
  }

  Booking withMillis(long other) {
    return new Booking(kind, number, transfer, peer, cents, other);
  }

  static Booking parse(String text) {
    String[] parts = text.split("/", -1);
    return new Booking(
        Kind.valueOf(parts[0]),
        Long.parseLong(parts[1]),
        Long.parseLong(parts[2]),
        parts[3],
        Long.parseLong(parts[4]),
        Long.parseLong(parts[5]));
  }

  /** Returns what {@link #parse} reads. */
  @Override
  public String toString() {
    return kind + "/" + number + "/" + transfer + "/" + peer + "/" + cents + "/" + millis;
  }
}
