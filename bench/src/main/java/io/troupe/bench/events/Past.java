package io.troupe.bench.events;

import java.util.Optional;
import java.util.stream.IntStream;

/** The sleeping entities that make a store old. Their events have tags that no other event has. */
final class Past {
  static final String PREFIX = "past";
  static final int EVENTS_EACH = 10;

  /** The entities get these tags in turn. A replay has as many workers. */
  static final int TAGS = 4;

  private Past() {}

  static String tag(int number) {
    return PREFIX + "-" + number;
  }

  /** Returns the tag of an entity's events; empty for other entities than these. */
  static Optional<String> tagOf(String entityId) {
    return entityId.startsWith(PREFIX + "-")
        ? Optional.of(tag(Integer.parseInt(entityId.substring(PREFIX.length() + 1)) % TAGS))
        : Optional.empty();
  }

  /** Returns the numbers below {@code count} that fall to one of several who take them in turn. */
  static IntStream share(int count, int own, int all) {
    return IntStream.range(0, count).filter(number -> number % all == own);
  }
}
