package io.troupe.sharding.history;

/**
 * A line of a {@link Notebook}.
 *
 * @param atNanos by the clock that all processes of a machine share
 * @param client the node in whose JVM the client is
 * @param answeredBy the node whose entity answered; of invocations "-", as {@code value}
 * @param version of {@code value}
 * @param value that the entity had then
 * @param process who did it; another number after each operation without an outcome
 * @param event in the words of a {@link io.troupe.testkit.linearizability.HistoryFormat}
 */
record Note(
    long atNanos,
    String client,
    String answeredBy,
    long version,
    String value,
    long process,
    String event) {
  private static final int FIELDS = 6;
  private static final long PROCESSES = 1_000_000;

  /**
   * @param book number of the notebook, as each counts its processes from 0
   */
  static Note parse(String client, int book, String line) {
    String[] fields = line.split(" ", FIELDS);
    return new Note(
        Long.parseLong(fields[0]),
        client,
        fields[1],
        Long.parseLong(fields[2]),
        fields[3],
        book * PROCESSES + Long.parseLong(fields[4]),
        fields[5]);
  }

  boolean isInvocation() {
    return event.startsWith("invoke");
  }

  /** Returns the entity of an invocation. */
  String entity() {
    return event.split(" ", -1)[2];
  }

  boolean beginsRead() {
    return event.startsWith("invoke get ");
  }

  boolean isRead() {
    return event.startsWith("return value");
  }

  /** Whether it says that something was written. */
  boolean isWrite() {
    return event.equals("return done") || event.equals("return swapped true");
  }

  /** As a line of a history. */
  String line() {
    return process + " " + event;
  }
}
