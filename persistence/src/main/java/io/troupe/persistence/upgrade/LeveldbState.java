package io.troupe.persistence.upgrade;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.CheckedValue;
import io.troupe.persistence.database.FoundDatabase;
import io.troupe.persistence.database.JournalDamage;
import io.troupe.persistence.database.Manifest;
import io.troupe.persistence.database.MergedTables;
import io.troupe.persistence.database.StoredEntries;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the tables of a closed state database on LevelDB, without an engine. An engine does not
 * open a database with a damaged table, and its reads meet the damage of other keys.
 */
final class LeveldbState implements StoredEntries {
  /** The keys that {@link #get} is asked for in a row share so many bytes: a shard and a kind. */
  private static final int SHARED_BYTES = Integer.BYTES + 1;

  private final Path database;
  private final Map<Long, Manifest.Table> tables;
  private final Map<Long, Manifest.Table> mergedDamaged;

  private @Nullable Merge lastLookup;

  /**
   * Lists the tables that an opening would find.
   *
   * @throws JournalException.Damaged if the list itself is damaged
   */
  LeveldbState(Path database) throws IOException {
    this.database = database;
    Manifest manifest = FoundDatabase.manifestOf(database);
    this.tables = manifest.tables();
    this.mergedDamaged = MergedTables.damaged(database, manifest);
  }

  @Override
  public boolean read(byte[] prefix, BiConsumer<byte[], byte[]> consumer) throws IOException {
    Merge entries = new Merge(prefix);
    while (entries.next()) {
      consumer.accept(entries.key, entries.value);
    }
    return entries.areIndexesIntact;
  }

  @Override
  public Optional<byte[]> get(byte[] key) throws IOException {
    byte[] shared = Arrays.copyOf(key, Math.min(key.length, SHARED_BYTES));
    if (lastLookup == null || !Arrays.equals(lastLookup.prefix, shared)) {
      lastLookup = new Merge(shared);
    }
    Merge entries = Arrays.compareUnsigned(lastLookup.key, key) <= 0 ? lastLookup : new Merge(key);
    boolean hasMore = true;
    while (hasMore && Arrays.compareUnsigned(entries.key, key) < 0) {
      hasMore = entries.next();
    }
    return Arrays.equals(entries.key, key) ? Optional.of(entries.value) : Optional.empty();
  }

  /** Moves through the newest values of the keys under a prefix, in the order of the keys. */
  private final class Merge {
    private final byte[] prefix;
    private final PriorityQueue<TableEntries> heads = new PriorityQueue<>(TableEntries.ORDER);

    /** The last key that was met, which may be a deleted one. */
    private byte[] previous = {};

    private byte[] key = {};
    private byte[] value = {};
    private boolean areIndexesIntact = true;

    private Merge(byte[] prefix) {
      this.prefix = prefix;
      mergedDamaged.forEach((number, table) -> {
        if (mayHave(table, prefix)) {
          throw MergedTables.damageOf(fileOf(number));
        }
      });
      tables.forEach((number, table) -> {
        if (mayHave(table, prefix)) {
          heads.add(new TableEntries(fileOf(number), table, prefix));
        }
      });
    }

    /** Goes to the next entry, and returns whether there is one. */
    private boolean next() throws IOException {
      boolean isFound = false;
      while (!isFound && !heads.isEmpty()) {
        TableEntries head = heads.remove();
        if (head.isOpen() && !Arrays.equals(head.key(), previous)) {
          previous = head.key();
          isFound = !head.isDeletion();
          if (isFound) {
            key = previous;
            value = verifiedValue(head);
          }
        }
        if (advance(head)) {
          heads.add(head);
        }
        areIndexesIntact &= !head.hasDamagedIndex();
      }
      return isFound;
    }
  }

  @Override
  public void close() {} // no file stays open

  private static boolean advance(TableEntries table) throws IOException {
    try {
      return table.advance();
    } catch (NoSuchFileException missing) {
      throw JournalDamage.of(Path.of(String.valueOf(missing.getFile())), "is missing");
    }
  }

  private byte[] verifiedValue(TableEntries entry) {
    byte[] value = new byte[entry.value().remaining()];
    entry.value().get(0, value);
    CheckedValue.openIn(database, entry.key(), value);
    return value;
  }

  private Path fileOf(long number) {
    return Manifest.tableFile(database, number);
  }

  private static boolean mayHave(Manifest.Table table, byte[] prefix) {
    return TableEntries.compareWithPrefix(Manifest.Table.asWritten(table.firstKey()), prefix) <= 0
        && TableEntries.compareWithPrefix(Manifest.Table.asWritten(table.lastKey()), prefix) >= 0;
  }
}
