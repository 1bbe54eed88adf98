package io.troupe.persistence.state;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.troupe.persistence.database.KeyRanges.Range;
import java.util.Optional;

/** The column families, in the order of their keys. */
enum Family {
  /** The keys whose first byte is below 128. */
  ROWS("default"),

  /** All other keys. */
  EVENTS("events");

  private static final byte[] FIRST_OF_EVENTS = {Byte.MIN_VALUE};

  private final String storedName;

  Family(String storedName) {
    this.storedName = storedName;
  }

  static Family of(byte[] key) {
    return key.length > 0 && key[0] < 0 ? EVENTS : ROWS;
  }

  byte[] storedName() {
    return storedName.getBytes(US_ASCII);
  }

  /** Returns the part of a range that lies in this family. The rows' part may end behind them. */
  Optional<Range> partOf(Range range) {
    if (of(this == ROWS ? range.from : range.to) != this) {
      return Optional.empty();
    }
    return Optional.of(
        new Range(
            of(range.from) == this ? range.from : FIRST_OF_EVENTS,
            of(range.to) == this ? range.to : FIRST_OF_EVENTS));
  }
}
