package io.troupe.persistence.database;

import io.troupe.persistence.JournalException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.BiConsumer;

/**
 * Reads the entries under one prefix from the tables of a state database, without an engine. An
 * engine does not open a database with a damaged table, and its reads meet the damage of other
 * keys. This class changes no file.
 */
final class StateFiles {
  private final Path database;
  private final Map<Long, Manifest.Table> tables;
  private final Map<Long, Manifest.Table> mergedDamaged;
  private final Map<Long, Path> files;

  /**
   * Lists the tables that an opening would find.
   *
   * @throws JournalException.Damaged if the list itself is damaged
   */
  StateFiles(Path database) throws IOException {
    this.database = database;
    Manifest manifest = FoundDatabase.manifestOf(database);
    this.tables = manifest.tables();
    this.mergedDamaged = MergedTables.damaged(database, manifest);
    this.files = Manifest.tablesIn(database);
  }

  /** See {@link StateEngine#read}. */
  static boolean read(Path database, byte[] prefix, BiConsumer<byte[], byte[]> consumer)
      throws IOException {
    StateFiles listed = new StateFiles(database);
    try {
      return listed.read(prefix, consumer);
    } catch (JournalException.Damaged found) {
      if (!new StateFiles(database).tables.keySet().containsAll(listed.tables.keySet())) {
        throw new IOException("LevelDB has merged tables of " + database + " meanwhile", found);
      }
      throw found;
    }
  }

  /**
   * Passes on the newest value of each key under a prefix, as it is stored, in the order of keys.
   *
   * @return whether the indexes of the tables that it has read are intact
   * @throws JournalException.Damaged if a place that may have such a key is missing or altered
   */
  boolean read(byte[] prefix, BiConsumer<byte[], byte[]> consumer) throws IOException {
    mergedDamaged.forEach((number, table) -> {
      if (mayHave(table, prefix)) {
        throw MergedTables.damageOf(fileOf(number));
      }
    });
    PriorityQueue<TableEntries> heads = new PriorityQueue<>(TableEntries.ORDER);
    tables.forEach((number, table) -> {
      if (mayHave(table, prefix)) {
        heads.add(new TableEntries(fileOf(number), table, prefix));
      }
    });
    byte[] previous = {};
    boolean areIndexesIntact = true;
    while (!heads.isEmpty()) {
      TableEntries head = heads.remove();
      if (head.isOpen() && !Arrays.equals(head.key(), previous)) {
        previous = head.key();
        if (!head.isDeletion()) {
          consumer.accept(previous, verifiedValue(head));
        }
      }
      if (advance(head)) {
        heads.add(head);
      }
      areIndexesIntact &= !head.hasDamagedIndex();
    }
    return areIndexesIntact;
  }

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
    return files.getOrDefault(number, database.resolve(FoundDatabase.name(number, ".sst")));
  }

  private static boolean mayHave(Manifest.Table table, byte[] prefix) {
    return TableEntries.compareWithPrefix(Manifest.Table.asWritten(table.firstKey()), prefix) <= 0
        && TableEntries.compareWithPrefix(Manifest.Table.asWritten(table.lastKey()), prefix) >= 0;
  }
}
