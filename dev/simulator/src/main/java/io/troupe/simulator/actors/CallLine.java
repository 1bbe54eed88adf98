package io.troupe.simulator.actors;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A line in the book of a {@link Ledger}. A command and an event are lines in one row of text, and
 * the book has a row for each write.
 *
 * @param number of a call or a timer, or 0
 * @param name of a call or a timer; empty for a plain call
 * @param text the {@link CallKind} of a call, a result, or the effect of a failure
 */
record CallLine(Verb verb, long number, String name, String text) {
  enum Verb {
    // Orders.
    CALL,
    SCHEDULE,
    CANCEL,
    GIVE_UP,
    // The commands of calls and timers.
    RESULT,
    FAILURE,
    FIRED,
    /** The entity has received the ask with this number, and has replied with the text. */
    ASKED;

    boolean isOutcome() {
      return this == RESULT || this == FAILURE;
    }
  }

  /** Returns the lines of a row. */
  static List<CallLine> parse(String row) {
    return Stream.of(row.split(";", -1))
        .map(line -> line.split("/", -1))
        .map(it -> new CallLine(Verb.valueOf(it[0]), Long.parseLong(it[1]), it[2], it[3]))
        .toList();
  }

  static String rowOf(List<CallLine> lines) {
    return lines.stream().map(CallLine::toString).collect(Collectors.joining(";"));
  }

  @Override
  public String toString() {
    return verb + "/" + number + "/" + name + "/" + text;
  }
}
