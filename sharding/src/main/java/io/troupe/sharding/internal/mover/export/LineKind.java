package io.troupe.sharding.internal.mover.export;

/** The kinds of lines between the first and the last of an export, which counts them. */
enum LineKind {
  HISTORY("history", "histories"),
  EVENT("event", "events"),
  SNAPSHOT("snapshot", "snapshots"),
  STATE("state", "states"),
  REMEMBERED("remembered", "remembered"),
  KEY("key", "keys"),
  SEND("send", "sends"),
  TIMER("timer", "timers");

  private final String word;
  private final String plural;

  LineKind(String word, String plural) {
    this.word = word;
    this.plural = plural;
  }

  /** Returns whether this kind is of version 2. The last line counts it only in such a file. */
  boolean isOfRows() {
    return this == KEY || this == SEND || this == TIMER;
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
