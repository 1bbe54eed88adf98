package io.troupe.sharding.internal.migration.export;

/** The kinds of lines between the first and the last of an export, which counts them. */
enum LineKind {
  HISTORY("history", "histories"),
  EVENT("event", "events"),
  SNAPSHOT("snapshot", "snapshots"),
  STATE("state", "states"),
  REMEMBERED("remembered", "remembered"),
  KEY("key", "keys"),
  SEND("send", "sends"),
  TIMER("timer", "timers"),
  /** The last line counts calls only in a file that has some. */
  CALL("call", "calls");

  private final String word;
  private final String plural;

  LineKind(String word, String plural) {
    this.word = word;
    this.plural = plural;
  }

  /** Returns whether the last line leaves this kind out in a file without any such kind. */
  boolean isOfRows() {
    return this == KEY || this == SEND || this == TIMER || this == CALL;
  }

  /** Returns the value of the field {@code kind}. */
  String word() {
    return word;
  }

  /** Returns the name of its count in the last line. */
  String plural() {
    return plural;
  }
}
