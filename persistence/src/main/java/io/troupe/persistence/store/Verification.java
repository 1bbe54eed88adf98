package io.troupe.persistence.store;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.Printable;
import io.troupe.persistence.ProgressListener;
import io.troupe.persistence.database.CheckedValue;
import io.troupe.persistence.database.Database;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Compares the entries of a database with each other: events with those before them, tags with
 * events, and persistence ids with stream numbers.
 */
final class Verification {
  /** The number of problems that are described. Further ones are only counted. */
  static final int MAX_PROBLEMS = 100;

  private static final int KEYS_BETWEEN_TELLING = 1_000;

  private final Database database;
  private final StreamTable table;
  private final List<String> problems = new ArrayList<>();
  private long moreProblems;
  private long stream;
  private long previousNr;
  private long deletedTo;

  Verification(Database database) {
    this.database = database;
    this.table = new StreamTable(database);
  }

  /** Reads the whole database, and returns what is wrong, a line for each problem. */
  List<String> run(long totalBytes, ProgressListener progress) {
    long[] read = {0, 0};
    database.scan(
        new byte[] {0},
        (key, value) -> {
          if (read[0]++ % KEYS_BETWEEN_TELLING == 0) {
            progress.at(read[1], totalBytes);
          }
          read[1] += key.length + value.length;
          try {
            visit(key, value);
          } catch (JournalException.Damaged e) {
            problem(describe(key) + ": " + e.getMessage());
          }
          return true;
        });
    progress.at(totalBytes, totalBytes);
    if (moreProblems > 0) {
      problems.add("and " + moreProblems + " more");
    }
    return problems;
  }

  private void visit(byte[] key, byte[] value) {
    if (Keys.isEvent(key)) {
      event(key, EventRecord.decode(key, value));
    } else if (Keys.isTagged(key)) {
      tag(key, value);
    } else if (Keys.isStream(key)) {
      stream(key, value);
    } else if (Keys.isName(key)) {
      name(key, value);
    } else if (Keys.isState(key)) {
      StateRecord.decode(key, value);
    } else if (Keys.isDeleted(key)) {
      deletion(key, value);
    } else if (Keys.isCounter(key)) {
      CheckedValue.number(key, value, 0);
    } else {
      problem(describe(key) + " is of an unknown kind");
    }
  }

  private void event(byte[] key, EventRecord event) {
    if (Keys.streamOf(key) != stream) {
      stream = Keys.streamOf(key);
      deletedTo = table.deletedTo(stream);
      previousNr = 0;
      if (database.get(Keys.name(stream)) == null) {
        problem("stream " + stream + " has events and no persistence id");
      }
    }
    if (event.previousNr() != previousNr && event.previousNr() > deletedTo) {
      problem(describe(key) + ": event " + event.previousNr() + " before it is missing");
    }
    previousNr = event.sequenceNr();
    if (event.sequenceNr() > deletedTo) {
      for (String tag : event.tags()) {
        byte[] tagKey = Keys.tagged(tag, event.offset());
        byte[] entry = database.get(tagKey);
        if (entry == null || !Keys.isSameEvent(key, tagKey, entry)) {
          problem(describe(key) + " is missing in the index of tag " + tag);
        }
      }
    }
  }

  private void deletion(byte[] key, byte[] value) {
    long newest = CheckedValue.number(key, value, 1);
    byte[] event = Keys.event(Keys.streamOf(key), newest);
    if (newest > CheckedValue.number(key, value, 0) && database.get(event) == null) {
      problem(describe(event) + ", the newest when others were deleted, is missing");
    }
  }

  private void tag(byte[] key, byte[] value) {
    long number = CheckedValue.number(key, value, 0);
    long sequenceNr = CheckedValue.number(key, value, 1);
    byte[] eventKey = Keys.event(number, sequenceNr);
    byte[] event = database.get(eventKey);
    if (event == null) {
      if (sequenceNr > table.deletedTo(number)) {
        problem(describe(eventKey) + " is missing, but has the tag " + Keys.tagOf(key));
      }
    } else if (!hasTag(eventKey, event, Keys.tagOf(key), Keys.offsetOf(key))) {
      problem(describe(eventKey) + " does not have the tag " + Keys.tagOf(key) + " of the index");
    }
  }

  private static boolean hasTag(byte[] eventKey, byte[] event, String tag, long offset) {
    try {
      EventRecord record = EventRecord.decode(eventKey, event);
      return record.tags().contains(tag) && record.offset() == offset;
    } catch (JournalException.Damaged e) {
      return true; // the event itself was reported
    }
  }

  private void stream(byte[] key, byte[] value) {
    long number = CheckedValue.number(key, value, 0);
    String id = Keys.persistenceIdOf(key);
    byte[] name = Keys.name(number);
    byte[] stored = database.get(name);
    if (stored == null || !CheckedValue.text(name, stored).equals(id)) {
      problem(
          "persistence id "
              + id
              + " has the number "
              + number
              + ", but that number does not lead back to it");
    }
  }

  private void name(byte[] key, byte[] value) {
    String id = CheckedValue.text(key, value);
    byte[] stored = Keys.stream(id);
    if (database.number(stored, 0) != Keys.streamOf(key)) {
      problem("stream " + Keys.streamOf(key) + " is named " + id + ", which has another number");
    }
  }

  private String describe(byte[] key) {
    if (Keys.isState(key)) {
      return "state of " + Keys.persistenceIdOf(key);
    }
    if (!Keys.isEvent(key)) {
      return "entry " + HexFormat.of().formatHex(key);
    }
    byte[] name = Keys.name(Keys.streamOf(key));
    byte[] id = database.get(name);
    String of = id == null ? "of stream " + Keys.streamOf(key) : CheckedValue.text(name, id);
    return "event " + of + " / " + Keys.sequenceNrOf(key);
  }

  private void problem(String what) {
    if (problems.size() < MAX_PROBLEMS) {
      problems.add(Printable.of(what));
    } else {
      moreProblems++;
    }
  }
}
