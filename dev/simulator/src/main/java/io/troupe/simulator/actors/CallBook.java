package io.troupe.simulator.actors;

import io.troupe.simulator.actors.CallLine.Verb;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Tells from the lines of a {@link Ledger} what has become of its calls and timers. */
final class CallBook {
  /** A call or a timer. */
  static final class Entry {
    final CallLine start;

    /** Its command, or the line that has cancelled or replaced it. */
    @Nullable CallLine end;

    boolean isGivenUp;

    private Entry(CallLine start) {
      this.start = start;
    }
  }

  private final Map<Long, Entry> entries = new TreeMap<>();
  private final Map<String, Entry> byName = new HashMap<>();
  private final List<CallLine> asks = new ArrayList<>();
  private final List<CallLine> unawaited = new ArrayList<>();

  CallBook(List<String> rows) {
    rows.forEach(row -> CallLine.parse(row).forEach(this::add));
  }

  private void add(CallLine line) {
    Entry entry = line.name().isEmpty() ? entries.get(line.number()) : byName.get(line.name());
    Entry open = entry == null || entry.end != null ? null : entry;
    if (line.verb() == Verb.ASKED) {
      asks.add(line);
    } else if (open != null && line.verb() == Verb.GIVE_UP) {
      open.isGivenUp = true;
    } else if (open != null) {
      open.end = line;
    } else if (line.verb().isOutcome() || line.verb() == Verb.FIRED) {
      unawaited.add(line);
    }
    if (line.verb() == Verb.CALL || line.verb() == Verb.SCHEDULE) {
      Entry started = new Entry(line);
      entries.put(line.number(), started);
      byName.put(line.name(), started);
    }
  }

  /** Returns the calls and timers by their numbers. */
  Map<Long, Entry> entries() {
    return entries;
  }

  /** Returns the asks that the entity has received. */
  List<CallLine> asks() {
    return asks;
  }

  /** Returns the commands of calls and timers that had ended before, or were never stored. */
  List<CallLine> unawaited() {
    return unawaited;
  }
}
