package io.troupe.persistence.store;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.CheckedValue;
import io.troupe.persistence.database.Database;
import io.troupe.persistence.database.JournalDamage;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads the results of queries, page by page, from what is durable. It waits for the disk. */
public final class QueryPages {
  private final Path path;
  private final Database database;
  private final Function<String, EventStream> streams;

  QueryPages(Path path, Database database, Function<String, EventStream> streams) {
    this.path = path;
    this.database = database;
    this.streams = streams;
  }

  /**
   * Returns what reads events of one persistence id, behind one sequence number and up to another,
   * as far as they are queued now. All of them must be durable when it runs.
   */
  public Supplier<QueryPage<StoredEvent>> events(String persistenceId, long after, long to) {
    Replay replay = new Replay(path, streams.apply(persistenceId), after + 1, to);
    return () -> {
      QueryPage.Builder<StoredEvent> page = new QueryPage.Builder<>(replay.beginsAfter());
      replay.run(
          database,
          QueryPage.MAX_ITEMS,
          record -> {
            page.add(new StoredEvent(persistenceId, record), record.event().bytes().length);
            page.readTo(record.sequenceNr());
            return !page.isFull();
          });
      return page.build();
    };
  }

  /** Returns events with a tag, behind one offset and up to another, without deleted ones. */
  public QueryPage<StoredEvent> tagged(String tag, long after, long to) {
    byte[] first = Keys.tagged(tag, after + 1);
    QueryPage.Builder<StoredEvent> page = new QueryPage.Builder<>(after);
    database.scan(
        first,
        (key, value) -> {
          if (!Keys.isSameTag(key, first) || Keys.offsetOf(key) > to) {
            return false;
          }
          long stream = CheckedValue.number(key, value, 0);
          add(tag, stream, CheckedValue.number(key, value, 1), page);
          page.readTo(Keys.offsetOf(key));
          return !page.isFull();
        });
    return page.build();
  }

  /** Returns persistence ids, by the order of their first events, as stream numbers. */
  public QueryPage<String> persistenceIds(long after, long to) {
    QueryPage.Builder<String> page = new QueryPage.Builder<>(after);
    database.scan(
        Keys.name(after + 1),
        (key, value) -> {
          if (!Keys.isName(key) || Keys.streamOf(key) > to) {
            return false;
          }
          page.add(CheckedValue.text(key, value), key.length);
          page.readTo(Keys.streamOf(key));
          return !page.isFull();
        });
    return page.build();
  }

  private void add(String tag, long number, long sequenceNr, QueryPage.Builder<StoredEvent> page) {
    String persistenceId = nameOf(number);
    EventStream stream = streams.apply(persistenceId);
    byte[] key = Keys.event(number, sequenceNr);
    byte[] value = sequenceNr > stream.deletedTo() ? database.get(key) : null;
    if (sequenceNr <= stream.deletedTo()) { // also if that has happened meanwhile
      return;
    }
    if (value == null) {
      throw damaged(persistenceId, sequenceNr, "is missing, but has the tag " + tag);
    }
    try {
      EventRecord record = EventRecord.decode(key, value);
      page.add(new StoredEvent(persistenceId, record), record.event().bytes().length);
    } catch (JournalException.Damaged e) {
      throw damaged(persistenceId, sequenceNr, String.valueOf(e.getMessage()));
    }
  }

  private String nameOf(long stream) {
    byte[] key = Keys.name(stream);
    byte[] name = database.get(key);
    if (name == null) {
      throw JournalDamage.in(path, "no persistence id for stream " + stream);
    }
    return CheckedValue.text(key, name);
  }

  private JournalException.Damaged damaged(String persistenceId, long sequenceNr, String what) {
    return JournalDamage.in(path, "event " + persistenceId + " / " + sequenceNr + " " + what);
  }
}
