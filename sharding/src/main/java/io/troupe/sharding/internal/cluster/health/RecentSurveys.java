package io.troupe.sharding.internal.cluster.health;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;

/**
 * The newest survey, and one that is old enough to tell a lasting trouble from a passing one. Not
 * thread-safe.
 */
final class RecentSurveys {
  private static final Duration LASTING = Duration.ofSeconds(5);

  private record Taken(Survey survey, long nanos) {}

  /** The oldest first. At most the first one is older than {@link #LASTING}. */
  private final ArrayDeque<Taken> taken = new ArrayDeque<>();

  void add(Survey survey, long nowNanos) {
    taken.add(new Taken(survey, nowNanos));
    while (taken.stream().filter(this::isOld).count() > 1) {
      taken.remove();
    }
  }

  private boolean isOld(Taken one) {
    return taken.getLast().nanos() - one.nanos() >= LASTING.toNanos();
  }

  Optional<Survey> newest() {
    return Optional.ofNullable(taken.peekLast()).map(Taken::survey);
  }

  Optional<Survey> earlier() {
    return Optional.ofNullable(taken.peekFirst()).filter(this::isOld).map(Taken::survey);
  }
}
