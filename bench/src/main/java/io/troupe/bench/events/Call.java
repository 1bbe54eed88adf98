package io.troupe.bench.events;

import java.util.List;
import java.util.Locale;

/** One kind of call that applications make, with the size of its input. */
record Call(Kind kind, int size) {

  /** The kinds, each with the unit of its size, and its largest size. */
  enum Kind {
    PERSIST("a write of %s", "event", 5_000),
    EVENT("a write of an event of %s", "byte", Documents.MAX_BYTES),
    STATE("a write of a durable state of %s", "byte", Documents.MAX_BYTES),
    SNAPSHOT("an event and a snapshot of %s", "byte", Documents.MAX_BYTES),
    FROM_STATE("a recovery from a durable state of %s", "byte", Documents.MAX_BYTES),
    FROM_SNAPSHOT("a recovery from a snapshot of %s", "byte", Documents.MAX_BYTES),
    RECOVERY("a recovery of %s", "event", 100_000),
    LIVE("from a command with %s to a live query", "event", 5_000),
    KEYED("an ask with an idempotency key and %s", "event", 1_000),
    SEND("an outbox message to %s, against a plain message", "receiver", 1_000),
    PAGE("a view's page of %s, against one SQL query", "row", 1_000);

    private final String title;
    private final String unit;
    private final int largest;

    Kind(String title, String unit, int largest) {
      this.title = title;
      this.unit = unit;
      this.largest = largest;
    }
  }

  Call {
    if (size < 1 || size > kind.largest) {
      throw new IllegalArgumentException("the size must be from 1 to " + kind.largest);
    }
  }

  /** Returns the calls that the manual's page on performance shows. */
  static List<Call> ofThePage() {
    return List.of(
        new Call(Kind.PERSIST, 1),
        new Call(Kind.PERSIST, 1_000),
        new Call(Kind.EVENT, 1_000_000),
        new Call(Kind.STATE, 1_000_000),
        new Call(Kind.SNAPSHOT, 1_000_000),
        new Call(Kind.RECOVERY, 100),
        new Call(Kind.RECOVERY, 20_000),
        new Call(Kind.LIVE, 1),
        new Call(Kind.KEYED, 1),
        new Call(Kind.SEND, 1),
        new Call(Kind.PAGE, 20),
        new Call(Kind.PAGE, 1_000));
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
    String amount = String.format(Locale.ROOT, "%,d %s%s", size, kind.unit, size == 1 ? "" : "s");
    return kind.title.formatted(amount);
  }

  @Override
  public String toString() {
    return kind.name().toLowerCase(Locale.ROOT) + ":" + size;
  }
}
