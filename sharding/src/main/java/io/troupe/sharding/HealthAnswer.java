package io.troupe.sharding;

import static java.util.Objects.requireNonNull;

import java.util.List;

/**
 * The answer to a question about a node's health, such as whether it is ready or may be stopped.
 *
 * @param isYes false also if the answer is not known for certain
 * @param reasons for a no, a line for each obstacle, with what to do about it; for a yes, remarks
 */
public record HealthAnswer(boolean isYes, List<String> reasons) {
  public HealthAnswer {
    reasons = List.copyOf(reasons);
  }

  /** Returns a yes if there are no obstacles, and otherwise a no with these reasons. */
  public static HealthAnswer unless(List<String> obstacles) {
    requireNonNull(obstacles, "obstacles");
    return new HealthAnswer(obstacles.isEmpty(), obstacles);
  }
}
