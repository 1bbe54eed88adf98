package io.troupe.simulator.actors;

import io.troupe.simulator.InvariantViolation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * When each write was made and acknowledged, in the order in which that really happened. A write
 * gives one fact a new value; the writes of a fact are made one after the other.
 */
final class WriteHistory {
  /** One value of a fact. */
  static final class Write {
    private final long value;
    private final long made;
    private long acknowledged = Long.MAX_VALUE;

    private Write(long value, long made) {
      this.value = value;
      this.made = made;
    }

    @Override
    public String toString() {
      return value + " from " + made + (acknowledged == Long.MAX_VALUE ? "" : ".." + acknowledged);
    }
  }

  /**
   * Something that a backup says.
   *
   * @param writes the first stands for the empty store
   */
  private record Fact(String name, ToLongFunction<BackupContent> in, List<Write> writes) {
    /** Returns the first moment from one on at which the fact may have had a value; or -1. */
    private long firstWith(long value, long from) {
      for (int i = 0; i < writes.size(); i++) {
        boolean isReplaced = i + 1 < writes.size() && writes.get(i + 1).acknowledged < from;
        if (writes.get(i).value == value && !isReplaced) {
          return Math.max(from, writes.get(i).made);
        }
      }
      return -1;
    }
  }

  private final Map<String, Fact> facts = new LinkedHashMap<>();
  private long moments;

  /** Returns a moment after all that has happened, and before all that will. */
  long now() {
    return ++moments;
  }

  /**
   * A write is made.
   *
   * @param in reads the fact in a backup; 0 before the first write
   */
  Write made(String fact, ToLongFunction<BackupContent> in, long value) {
    Write write = new Write(value, now());
    facts
        .computeIfAbsent(
            fact, name -> new Fact(name, in, new ArrayList<>(List.of(new Write(0, 0)))))
        .writes()
        .add(write);
    return write;
  }

  void acknowledged(Write write) {
    write.acknowledged = now();
  }

  /**
   * I35: there is one moment, not before the backup began, at which all facts may have had the
   * values that it holds. Returns the first such moment.
   */
  long requireOneMoment(String backup, BackupContent content, long began) {
    long moment = began;
    String reason = "it began";
    for (long before = -1; before != moment; ) {
      before = moment;
      for (Fact fact : facts.values()) {
        long value = fact.in().applyAsLong(content);
        long first = fact.firstWith(value, moment);
        if (first < 0) {
          throw new InvariantViolation(
              "I35",
              "backup %s is not before moment %d, as %s; but it has %s = %d, of %s"
                  .formatted(backup, moment, reason, fact.name(), value, fact.writes()));
        } else if (first > moment) {
          moment = first;
          reason = "it has " + fact.name() + " = " + value;
        }
      }
    }
    return moment;
  }
}
