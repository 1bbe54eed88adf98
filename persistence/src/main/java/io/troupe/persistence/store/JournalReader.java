package io.troupe.persistence.store;

import io.troupe.persistence.ProgressListener;
import io.troupe.persistence.commit.JournalSettings;
import io.troupe.persistence.commit.StoreDirectory;
import io.troupe.persistence.database.CheckedValue;
import io.troupe.persistence.database.Database;
import io.troupe.persistence.upgrade.JournalFromFormat3;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads a whole journal that no process uses. A method that reads events or states throws {@link
 * io.troupe.persistence.JournalException.Damaged} at the first one that is missing or altered. Only
 * {@link #verify} goes on, and collects what is wrong.
 *
 * <p>Threads: one.
 */
public final class JournalReader implements AutoCloseable {
  private static final int EVENTS_BETWEEN_TELLING = 1_000;

  private final StoreDirectory directory;
  private final Database database;
  private final StreamTable streams;

  private JournalReader(StoreDirectory directory) {
    this.directory = directory;
    this.database = directory.database();
    this.streams = new StreamTable(database);
  }

  /**
   * Opens a journal as an application does.
   *
   * @throws io.troupe.persistence.DataDirectoryException if the directory is not ours to use
   * @throws io.troupe.persistence.JournalException.Damaged if a file is missing or altered
   */
  public static JournalReader open(JournalSettings settings) throws IOException {
    JournalFromFormat3.run(settings);
    return new JournalReader(StoreDirectory.open(settings));
  }

  /** Takes persistence ids and their events. */
  public interface Visitor {
    /**
     * Takes a persistence id; its events follow.
     *
     * @param deletedTo events up to here were deleted; 0 if none was
     * @param highestNr sequence number of the newest event ever, deleted or not
     */
    void stream(String persistenceId, long deletedTo, long highestNr);

    /** Takes the next event of the persistence id before it. */
    void event(EventRecord event);
  }

  /**
   * Passes all persistence ids to the visitor, in the order of their first events, each with the
   * events that are not deleted.
   */
  public void readEvents(Visitor visitor, ProgressListener progress) throws IOException {
    long total = fileBytes();
    long[] events = {0};
    long[] bytes = {0};
    database.scan(
        Keys.name(1),
        (key, value) -> {
          if (!Keys.isName(key)) {
            return false;
          }
          EventStream stream = streams.load(CheckedValue.text(key, value));
          visitor.stream(stream.persistenceId(), stream.deletedTo(), stream.highestNr());
          replay(
              stream,
              1,
              Long.MAX_VALUE,
              event -> {
                visitor.event(event);
                bytes[0] += event.event().bytes().length;
                if (events[0]++ % EVENTS_BETWEEN_TELLING == 0) {
                  progress.at(bytes[0], total);
                }
              });
          return true;
        });
    progress.at(total, total);
  }

  /** Passes the events of one persistence id to the consumer, in order. */
  public void readEvents(String persistenceId, long from, long to, Consumer<EventRecord> consumer) {
    replay(streams.load(persistenceId), from, to, consumer);
  }

  private void replay(EventStream stream, long from, long to, Consumer<EventRecord> consumer) {
    new Replay(database.path(), stream, from, to)
        .run(
            database,
            Long.MAX_VALUE,
            event -> {
              consumer.accept(event);
              return true;
            });
  }

  /** Passes all durable states to the consumer, also what is left of deleted ones. */
  public void readStates(BiConsumer<String, StateRecord> consumer) {
    database.scan(
        Keys.firstState(),
        (key, value) -> {
          if (Keys.isState(key)) {
            consumer.accept(
                Keys.persistenceIdOf(key), StateStore.decode(database.path(), key, value));
          }
          return Keys.isState(key);
        });
  }

  /** Returns the first offset that no event has; 0 if none ever had one. */
  public long nextOffset() {
    return database.number(Keys.NEXT_OFFSET, 0);
  }

  /** Returns what is wrong with the journal, as {@link Verification} finds it; reads everything. */
  public List<String> verify(ProgressListener progress) throws IOException {
    return new Verification(database).run(fileBytes(), progress);
  }

  private long fileBytes() throws IOException {
    try (Stream<Path> files = Files.walk(database.path())) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    }
  }

  @Override
  public void close() {
    directory.close();
  }
}
