package io.troupe.actors.internal.transport;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;

/**
 * Decides when Artery is probed, and when its connections are replaced while the peer answers
 * beats. Only that time counts: a peer that is away, or has paused, answers no probe either.
 * Thread-safe.
 */
final class ArterySilence {
  private static final long BETWEEN_CHECKS_NANOS = Duration.ofSeconds(5).toNanos();

  /** Artery drops a message when its queue is full, so an open probe is repeated. */
  private static final long BETWEEN_PROBES_NANOS = Duration.ofSeconds(1).toNanos();

  /** Long enough for an Artery that is only overloaded, as replacing loses waiting messages. */
  private static final long PATIENCE_NANOS = Duration.ofSeconds(10).toNanos();

  /** The patience after a fault of the network, which has probably hit Artery too. */
  private static final long PATIENCE_IN_DOUBT_NANOS = Duration.ofSeconds(3).toNanos();

  /** The streams that are probed. Each has a connection of its own. */
  enum Stream {
    CONTROL,
    ORDINARY
  }

  /** The next thing to do. */
  enum Step {
    NOTHING,
    PROBE,
    REPLACE
  }

  private final Set<Stream> awaited = EnumSet.noneOf(Stream.class);
  private long untilProbeNanos = BETWEEN_CHECKS_NANOS;
  private long untilReplacedNanos;
  private long silentNanos;
  private long unprobedNanos;
  private boolean isInDoubt;
  private boolean hasAnswer;

  /** Lets time pass in which the peer was reachable. */
  synchronized Step pass(long nanos) {
    untilProbeNanos -= nanos;
    if (!awaited.isEmpty()) {
      silentNanos += nanos;
      untilReplacedNanos -= nanos;
      if (untilReplacedNanos <= 0) {
        untilReplacedNanos = PATIENCE_NANOS;
        return Step.REPLACE;
      }
    }
    if (untilProbeNanos > 0) {
      return Step.NOTHING;
    }
    if (awaited.isEmpty()) {
      awaited.addAll(EnumSet.allOf(Stream.class));
      untilReplacedNanos = isInDoubt ? PATIENCE_IN_DOUBT_NANOS : PATIENCE_NANOS;
      isInDoubt = false;
    }
    untilProbeNanos = BETWEEN_PROBES_NANOS;
    return Step.PROBE;
  }

  /** Lets time pass in which the peer was not reachable. Returns whether a probe is due. */
  synchronized boolean passUnreachable(long nanos) {
    unprobedNanos += nanos;
    boolean isDue = unprobedNanos >= BETWEEN_PROBES_NANOS;
    if (isDue) {
      unprobedNanos = 0;
    }
    return isDue;
  }

  /** Returns whether any probe was answered since the last call. */
  synchronized boolean takeAnswer() {
    boolean had = hasAnswer;
    hasAnswer = false;
    return had;
  }

  /** Has Artery probed at once, and with little patience. */
  synchronized void doubt() {
    awaited.clear();
    untilProbeNanos = 0;
    isInDoubt = true;
  }

  /** Takes the answer to any probe of a stream: a late one shows progress too. */
  synchronized void onAnswer(Stream stream) {
    hasAnswer = true;
    if (awaited.remove(stream) && awaited.isEmpty()) {
      silentNanos = 0;
      untilProbeNanos = BETWEEN_CHECKS_NANOS;
    }
  }

  /** Returns whether a stream has answered no probe for long. */
  synchronized boolean isSilent() {
    return silentNanos >= PATIENCE_NANOS;
  }
}
