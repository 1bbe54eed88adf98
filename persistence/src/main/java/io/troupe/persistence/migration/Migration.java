package io.troupe.persistence.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.DataDirectory;
import io.troupe.persistence.DataDirectoryException;
import io.troupe.persistence.Directories;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.ProgressListener;
import io.troupe.persistence.commit.JournalSettings;
import io.troupe.persistence.commit.NewDirectory;
import io.troupe.persistence.commit.StoreDirectory;
import io.troupe.persistence.commit.WrongDirectory;
import io.troupe.persistence.database.Cursor;
import io.troupe.persistence.database.Database;
import io.troupe.persistence.database.DatabaseOptions;
import io.troupe.persistence.database.FoundDatabase;
import io.troupe.persistence.database.JournalDamage;
import io.troupe.persistence.store.NewJournal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Converts a journal that Pekko's own LevelDB plugin wrote to Troupe's format. It works on a copy
 * beside the new journal, in {@code DIRECTORY.migrating}, which it deletes in the end.
 */
public final class Migration {
  private static final String FIX =
      "restore it from a backup; Pekko's plugin may still open it, but would silently skip the lost"
          + " events";
  private static final int COPY_BUFFER_BYTES = 4 << 20;

  private final Path from;
  private final Path scratch;
  private final ProgressListener progress;
  private final StockTags tags = new StockTags();

  /** The persistence ids, and the tags with their prefix, by their numbers. */
  private final Map<Integer, String> names = new TreeMap<>();

  private int namesRead;

  private Migration(Path from, Path scratch, ProgressListener progress) {
    this.from = from;
    this.scratch = scratch;
    this.progress = progress;
  }

  /**
   * The result of a migration.
   *
   * @param missing sequence numbers between two events of one persistence id that have no event:
   *     they were rejected, or the old journal has lost them
   * @param leftOutOfTags copies of events that the old journal kept for a tag after the event
   *     itself was deleted, or stored once more by a second writer
   * @param isTailCut whether the end of its log was an unfinished write, which is left out
   */
  public record Migrated(
      long persistenceIds,
      long events,
      long missing,
      long leftOutOfTags,
      boolean isTailCut,
      List<MigratedTag> tags) {}

  /**
   * The result of a migration for one tag.
   *
   * @param events how many events have it
   * @param lastOffsetBefore its last offset in the old journal, perhaps that of a deleted event
   * @param lastOffset its last offset in the new journal; 0 if no event has the tag
   */
  public record MigratedTag(String name, long events, long lastOffsetBefore, long lastOffset) {}

  /**
   * Makes the new journal, and only reads the old one. No process may use the old one meanwhile.
   * Use by another process is detected, but use by this one may not be.
   *
   * <p>Events keep the bytes that their serializer made. Every tag keeps its order, but the offsets
   * of tagged events are new.
   *
   * @throws DataDirectoryException if there is no such journal, it is in use, or there is something
   *     in the new directory
   * @throws JournalException.Damaged if the old journal is damaged
   */
  public static Migrated run(Path from, Path directory, ProgressListener progress)
      throws IOException {
    NewDirectory.requireFree(directory);
    WrongDirectory.requireStock(from);
    StockCopy.requireOutside(from, directory);
    Path scratch = NewDirectory.beside(directory, ".migrating");
    NewDirectory.clear(scratch);
    try (DataDirectory held = DataDirectory.open(scratch, StoreDirectory.OWNER)) {
      try {
        return new Migration(from, held.path(), progress).run(directory);
      } finally {
        Directories.deleteAll(held.path());
      }
    }
  }

  private Migrated run(Path directory) throws IOException {
    Path copy = scratch.resolve("copy");
    StockCopy.make(from, copy);
    try (Database source = openCopy(copy)) {
      readNames(source);
      long bytes = StockCopy.bytes(from);
      return NewJournal.make(
          directory, journal -> source.iterate(entries -> carry(entries, journal, bytes)));
    } catch (JournalException.Damaged e) {
      String what =
          String.valueOf(e.getMessage())
              .replace(copy.toString(), from.toString())
              .replace(JournalDamage.FIX, FIX);
      throw new JournalException.Damaged(from + " is not migrated: " + what, e);
    }
  }

  /**
   * Opens the copy after checking its files, since LevelDB would drop in silence what it cannot
   * read.
   */
  private Database openCopy(Path copy) throws IOException {
    boolean useNative = JournalSettings.of(copy).useNative();
    return FoundDatabase.checkWithLogs(copy)
        .open(cuts(), new DatabaseOptions(useNative, COPY_BUFFER_BYTES, true, true));
  }

  private Path cuts() {
    return scratch.resolve("cut");
  }

  /** Reads the names, which come first in a journal of the plugin. */
  private void readNames(Database source) throws DataDirectoryException {
    boolean isStock =
        source.iterate(cursor -> {
          cursor.seek(new byte[] {0});
          boolean isEmpty = !cursor.hasNext();
          while (cursor.hasNext() && isName(cursor.peek().getKey())) {
            Map.Entry<byte[], byte[]> entry = cursor.next();
            names.put(
                StockKey.decode(entry.getKey()).mapping(), new String(entry.getValue(), UTF_8));
          }
          return isEmpty || names.containsKey(StockKey.FIRST_ID);
        });
    if (!isStock) {
      throw WrongDirectory.notStock(from);
    }
  }

  private static boolean isName(byte[] key) {
    return StockKey.isStock(key) && StockKey.decode(key).isName();
  }

  private Migrated carry(Cursor entries, NewJournal journal, long bytes) {
    names.forEach((id, name) -> {
      if (name.startsWith(StockKey.TAG_PREFIX)) {
        tell(bytes);
        readTag(id, name, entries);
      }
    });
    long lastOffset = tags.drawOffsets();
    long missing = 0;
    entries.seek(StockKey.counter(StockKey.FIRST_ID).encode());
    while (entries.hasNext()) {
      int id = StockKey.decode(entries.peek().getKey()).id();
      String name = names.get(id);
      if (name == null) {
        throw new JournalException.Damaged(
            "the events under the numeric id " + id + " have no persistence id");
      }
      if (name.startsWith(StockKey.TAG_PREFIX)) {
        entries.seek(StockKey.counter(id + 1).encode());
      } else {
        tell(bytes);
        long highestNr = highestNr(id, entries);
        missing += new StockStream(id, name, highestNr, tags, journal).carry(entries);
      }
    }
    if (lastOffset > 0) {
      journal.nextOffset(lastOffset + 1);
    }
    progress.at(bytes, bytes);
    return new Migrated(
        journal.streams(),
        journal.events(),
        missing,
        tags.leftOut(),
        Files.exists(cuts()),
        tags.report());
  }

  /** Tells how far this is, by the number of persistence ids and tags. */
  private void tell(long bytes) {
    progress.at(bytes * namesRead++ / names.size(), bytes);
  }

  private void readTag(int id, String name, Cursor entries) {
    entries.seek(StockKey.counter(id).encode());
    tags.beginTag(name.substring(StockKey.TAG_PREFIX.length()), highestNr(id, entries));
    while (entries.hasNext() && StockKey.decode(entries.peek().getKey()).id() == id) {
      Map.Entry<byte[], byte[]> entry = entries.next();
      if (StockKey.decode(entry.getKey()).isEvent()) {
        tags.addCopy(entry.getValue());
      }
    }
  }

  /** Returns the number in the counter that the cursor is at, or 0 if it is at none. */
  private static long highestNr(int id, Cursor entries) {
    return entries.hasNext()
            && StockKey.decode(entries.peek().getKey()).equals(StockKey.counter(id))
        ? ByteBuffer.wrap(entries.peek().getValue()).getLong()
        : 0;
  }
}
