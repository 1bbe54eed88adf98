package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.internal.cluster.maintenance.LeaderWork;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Winds a node's calls down before the node stops, so that the next leaders need not repeat them.
 * Calls go on meanwhile: a kind is held back only while the stop waits for one of its own attempts,
 * and only for the kind's {@linkplain #patienceNanos patience}. Belongs to the {@link LeaderWork}.
 */
final class CallDrain {
  /** The least patience with a kind, and the length of the last round. */
  private static final Duration GRACE = Duration.ofSeconds(3);

  private static final int RECENT_ATTEMPTS = 15;

  /** The patience with a kind is so many times the median of its recent attempts. */
  private static final int PATIENCE_FACTOR = 3;

  /** The rounds, in their order. Each waits for attempts that were under way when it began. */
  private enum Round {
    NOT_BEGUN,
    /** Waits until the attempts have ended. */
    FIRST,
    /**
     * Waits for the patience of their kinds, so that long calls cannot put the stop off for ever.
     */
    SECOND,
    /** Holds all kinds back, and waits for the grace. */
    LAST
  }

  private final LongSupplier clock;
  private final Runnable onHeldKindsChanged;

  /** For each kind that the node serves, the durations of its last attempts in nanoseconds. */
  private final Map<String, Deque<Long>> durations = new HashMap<>();

  private Round round = Round.NOT_BEGUN;
  private long sinceNanos;
  private Set<OpenCall> awaited = new HashSet<>();
  private Set<String> held = Set.of();

  /**
   * @param clock monotonic, in nanoseconds
   */
  CallDrain(LongSupplier clock, Runnable onHeldKindsChanged) {
    this.clock = clock;
    this.onHeldKindsChanged = onHeldKindsChanged;
  }

  /** Notes an attempt that has ended by itself. A timeout says nothing of the usual duration. */
  void attemptEnded(String kind, long nanos) {
    Deque<Long> recent = durations.computeIfAbsent(kind, any -> new ArrayDeque<>());
    recent.add(nanos);
    if (recent.size() > RECENT_ATTEMPTS) {
      recent.remove();
    }
  }

  boolean hasBegun() {
    return round != Round.NOT_BEGUN;
  }

  /** Returns whether no attempt of a kind may begin. */
  boolean holds(String kind) {
    return round == Round.LAST || held.contains(kind);
  }

  /**
   * Takes the next step, and returns whether the node may stop.
   *
   * @param unfinished the calls that the next leaders would repeat
   * @param left the longest time that the stop will still wait
   */
  boolean advance(List<OpenCall> unfinished, Duration left) {
    Round roundBefore = round;
    Set<String> heldBefore = held;
    awaited.retainAll(new HashSet<>(unfinished));
    if (round != Round.LAST && left.compareTo(GRACE) <= 0) {
      begin(Round.LAST, unfinished);
    }
    if (round == Round.NOT_BEGUN) {
      begin(Round.FIRST, unfinished);
    }
    if (round == Round.FIRST && awaited.isEmpty()) {
      begin(Round.SECOND, unfinished);
    }
    held = kindsWithinPatience();
    if (round == Round.SECOND && held.isEmpty()) {
      begin(Round.LAST, unfinished.stream().filter(call -> !awaited.contains(call)).toList());
    }
    if (round != roundBefore || !held.equals(heldBefore)) {
      onHeldKindsChanged.run();
    }
    return round == Round.LAST && (awaited.isEmpty() || elapsedNanos() >= GRACE.toNanos());
  }

  private void begin(Round next, List<OpenCall> toAwait) {
    round = next;
    sinceNanos = clock.getAsLong();
    awaited = new HashSet<>(toAwait);
  }

  private long elapsedNanos() {
    return clock.getAsLong() - sinceNanos;
  }

  private Set<String> kindsWithinPatience() {
    return awaited.stream()
        .map(call -> call.row().getCall().getKind())
        .distinct()
        .filter(kind -> elapsedNanos() < patienceNanos(kind))
        .collect(Collectors.toSet());
  }

  /** Calls that are slow as a rule can bear a longer wait than calls that are quick as a rule. */
  private long patienceNanos(String kind) {
    List<Long> recent = durations.getOrDefault(kind, new ArrayDeque<>()).stream().sorted().toList();
    long median = recent.isEmpty() ? 0 : recent.get((recent.size() - 1) / 2);
    return Math.max(GRACE.toNanos(), PATIENCE_FACTOR * median);
  }
}
