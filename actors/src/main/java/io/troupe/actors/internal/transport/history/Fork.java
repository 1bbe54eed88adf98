package io.troupe.actors.internal.transport.history;

import io.troupe.actors.internal.wire.RunHistory;
import java.util.Optional;

/**
 * Two histories of one directory that cannot both be true of one disk. Pure.
 *
 * @param copy that of the old copy
 * @param lost has counted something that the copy lacks
 */
record Fork(RunHistory copy, RunHistory lost) {
  /** Compares two histories. Only the one with the later run knows how the other's run ended. */
  static Optional<Fork> between(RunHistory one, RunHistory other) {
    return one.incarnation() > other.incarnation() ? of(one, other) : of(other, one);
  }

  /** Compares a history with another, whose run is known to have ended before. */
  static Optional<Fork> of(RunHistory present, RunHistory earlier) {
    return present.incarnation() != earlier.incarnation() && present.lacks(earlier)
        ? Optional.of(new Fork(present, earlier))
        : Optional.empty();
  }

  /** Returns whether the copy has stored a vote or an entry since it was put back. */
  boolean isLate() {
    return copy.takesPart() || lost.lacks(copy);
  }

  /** Returns the incarnation up to which the copy must be settled to end this fork. */
  long end() {
    return Math.max(copy.incarnation() - 1, lost.incarnation());
  }
}
