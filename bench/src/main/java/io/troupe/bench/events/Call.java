package io.troupe.bench.events;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** One kind of call that applications make, with the size of its input. */
record Call(Kind kind, int size) {

  /** The kinds, each with a small and a large size. */
  enum Kind {
    PERSIST("a write of %,d event(s)", 1, 1_000, 5_000),
    EVENT("a write of one event of %,d bytes", 10_000, 1_000_000, Documents.MAX_BYTES),
    STATE("a write of a state of %,d bytes", 1_000, 1_000_000, Documents.MAX_BYTES),
    SNAPSHOT("an event and a snapshot of %,d bytes", 1_000, 1_000_000, Documents.MAX_BYTES),
    FROM_STATE("a recovery from a state of %,d bytes", 1_000, 1_000_000, Documents.MAX_BYTES),
    FROM_SNAPSHOT("a recovery from a snapshot of %,d bytes", 1_000, 1_000_000, Documents.MAX_BYTES),
    RECOVERY("a recovery of %,d events", 100, 20_000, 100_000),
    PAGE("a page of %,d rows, against one SQL query", 20, 1_000, 1_000),
    LIVE("from a command with %,d event(s) to a live query", 1, 1_000, 5_000),
    KEYED("an ask with a key and %,d event(s)", 1, 100, 1_000),
    SEND("a durable send to %,d receiver(s)", 1, 100, 1_000);

    private final String title;
    private final int small;
    private final int large;
    private final int largest;

    Kind(String title, int small, int large, int largest) {
      this.title = title;
      this.small = small;
      this.large = large;
      this.largest = largest;
    }
  }

  Call {
    if (size < 1 || size > kind.largest) {
      throw new IllegalArgumentException("the size must be from 1 to " + kind.largest);
    }
  }

  /** Returns each kind with its small and its large size. */
  static List<Call> all() {
    return Stream.of(Kind.values())
        .flatMap(kind -> Stream.of(new Call(kind, kind.small), new Call(kind, kind.large)))
        .toList();
  }

  /** Reads what {@link #toString} returns. */
  static Call parse(String text) {
    String[] parts = text.split(":", -1);
    if (parts.length != 2) {
      throw new IllegalArgumentException("write a kind and a size, as in page:20");
    }
    return new Call(Kind.valueOf(parts[0].toUpperCase(Locale.ROOT)), Integer.parseInt(parts[1]));
  }

  String title() {
    return String.format(Locale.ROOT, kind.title, size);
  }

  @Override
  public String toString() {
    return kind.name().toLowerCase(Locale.ROOT) + ":" + size;
  }
}
