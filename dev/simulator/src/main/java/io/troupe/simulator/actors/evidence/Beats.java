package io.troupe.simulator.actors.evidence;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.support.Beat;
import io.troupe.protocols.support.SupportTiming;
import java.util.HashMap;
import java.util.Map;

/**
 * The support between nodes, as the beats on the wire show it. A node asks with a beat. The other
 * node gives support under a number when it answers, and must keep it from the arrival of the
 * question on. The asker may rely on it from the sending of the question on, once it has the
 * answer.
 */
final class Beats {
  private static final long KEPT_NANOS = SupportTiming.DEFAULT.lease().toNanos();
  private static final long RELIABLE_NANOS =
      Clocks.reliableFor(SupportTiming.DEFAULT.lease()).toNanos();

  /** More than a node remembers of its own beats. */
  private static final int REMEMBERED = 64;

  private record Link(NodeId asker, NodeId giver) {}

  private record Support(Link link, long number) {}

  private record Slot(Link link, long place) {}

  /** Each time is by the clock of the node at which it was taken. */
  private record Question(long count, long sentNanos, long arrivedNanos) {}

  private final Clocks clocks;
  private final Map<Slot, Question> arrived = new HashMap<>();
  private final Map<Link, Long> lastAnswered = new HashMap<>();
  private final Map<Support, Long> keptUntil = new HashMap<>();
  private final Map<Support, Long> reliableUntil = new HashMap<>();

  Beats(Clocks clocks) {
    this.clocks = clocks;
  }

  /** Returns what to run whenever this beat arrives. */
  Runnable sent(NodeId from, NodeId to, Beat beat) {
    long sentNanos = clocks.nanosAt(from);
    Support given = new Support(new Link(to, from), beat.number());
    Question answered = arrived.get(new Slot(given.link(), beat.heard() % REMEMBERED));
    if (answered == null || answered.count() != beat.heard()) {
      return () -> noteQuestion(new Link(from, to), beat.count(), sentNanos);
    }
    // A repeated answer may be to an earlier life of the asker, whose beat had the same count.
    if (!Long.valueOf(beat.heard()).equals(lastAnswered.put(given.link(), beat.heard()))) {
      keptUntil.merge(given, answered.arrivedNanos() + KEPT_NANOS, Math::max);
    }
    return () -> {
      noteQuestion(new Link(from, to), beat.count(), sentNanos);
      reliableUntil.merge(given, answered.sentNanos() + RELIABLE_NANOS, Math::max);
    };
  }

  private void noteQuestion(Link link, long count, long sentNanos) {
    arrived.merge(
        new Slot(link, count % REMEMBERED),
        new Question(count, sentNanos, clocks.nanosAt(link.giver())),
        (first, next) -> next.sentNanos() > first.sentNanos() ? next : first);
  }

  /** Returns until when the giver must keep a support, by its own clock. */
  long keptUntil(NodeId giver, NodeId asker, long number) {
    return keptUntil.getOrDefault(new Support(new Link(asker, giver), number), Long.MIN_VALUE);
  }

  /** Returns until when the asker may rely on a support, by its own clock. */
  long reliableUntil(NodeId giver, NodeId asker, long number) {
    return reliableUntil.getOrDefault(new Support(new Link(asker, giver), number), Long.MIN_VALUE);
  }
}
