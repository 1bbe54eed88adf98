package io.troupe.sharding.internal.data.export;

/** The kinds of lines between the first and the last of an export, which counts them. */
enum LineKind {
  HISTORY("history", "histories"),
  EVENT("event", "events"),
  SNAPSHOT("snapshot", "snapshots"),
  STATE("state", "states"),
  REMEMBERED("remembered", "remembered");

  private final String word;
  private final String plural;

  LineKind(String word, String plural) {
    this.word = word;
    this.plural = plural;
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
