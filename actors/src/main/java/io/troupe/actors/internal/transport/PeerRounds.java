package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.wire.SharedRound;
import java.util.ArrayDeque;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** The {@link SharedRound}s between this node and one peer. Belongs to the gateway. */
final class PeerRounds {
  /** A leader whose question is forgotten asks its followers itself, after a while. */
  private static final int MAX_WAITING = 4_096;

  private record Waiting(long round, LongConsumer onAnswer) {}

  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
  private long toAsk;
  private long toAnswer;

  /** The last round that was sent, unless it was answered. */
  private volatile long unanswered;

  /**
   * Has the peer asked with the next envelope.
   *
   * @param round larger than any that this node has sent
   * @param onAnswer gets the number of the peer's support
   */
  void ask(long round, LongConsumer onAnswer) {
    if (waiting.size() == MAX_WAITING) {
      waiting.remove();
    }
    waiting.add(new Waiting(round, onAnswer));
    toAsk = round;
  }

  /** Takes what the peer has sent. An answer serves all earlier questions, too. */
  void receive(SharedRound round) {
    toAnswer = Math.max(toAnswer, round.asked());
    if (round.answered() > unanswered) {
      return;
    } else if (round.answered() == unanswered) {
      unanswered = 0;
    }
    while (!waiting.isEmpty() && waiting.element().round() <= round.answered()) {
      waiting.remove().onAnswer().accept(round.support());
    }
  }

  boolean hasSomethingToSend() {
    return toAsk > 0 || toAnswer > 0;
  }

  /**
   * Returns what is to be sent now.
   *
   * @param support returns the number of the support that this node gives the peer
   */
  SharedRound take(LongSupplier support) {
    SharedRound round = new SharedRound(toAsk, toAnswer, toAnswer > 0 ? support.getAsLong() : 0);
    if (toAsk > 0) {
      unanswered = toAsk;
    }
    toAsk = 0;
    toAnswer = 0;
    return round;
  }

  /** Returns the question that may have been lost, for a heartbeat to repeat. Thread-safe. */
  SharedRound repeated() {
    return new SharedRound(unanswered, 0, 0);
  }
}
