package io.troupe.persistence.database;

import io.troupe.persistence.Directories;
import io.troupe.persistence.JournalException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Verifies the indexes of tables that LevelDB has merged into others, and has not deleted yet.
 * Native LevelDB merges a table without the checksum of its index. If the disk has altered the
 * index, the new tables lack entries, and only the old table shows that. So such a table is kept,
 * and the keys in its range count as damaged for good.
 */
public final class MergedTables {
  /** LevelDB deletes no file with this ending. */
  private static final String DAMAGED = ".damaged";

  private MergedTables() {}

  /** Fails if a merge may have lost entries. Changes nothing. */
  static void requireIntact(Path database, Manifest manifest) throws IOException {
    requireNoneKept(database);
    SortedMap<Long, Manifest.Table> damaged = damaged(database, manifest);
    if (!damaged.isEmpty()) {
      throw damageOf(Manifest.tableFile(database, damaged.firstKey()));
    }
  }

  /** Fails if {@link #keep} has kept a table. */
  static void requireNoneKept(Path database) throws IOException {
    Optional<Path> kept = keptIn(database).values().stream().findFirst();
    if (kept.isPresent()) {
      throw damageOf(kept.get());
    }
  }

  /** Returns the damaged tables that a manifest has named and no longer names, by their numbers. */
  public static SortedMap<Long, Manifest.Table> damaged(Path database, Manifest manifest)
      throws IOException {
    Map<Long, Path> left = Manifest.tablesIn(database);
    left.keySet().removeIf(manifest::hasTable);
    Map<Long, Path> kept = keptIn(database);
    left.putAll(kept);
    SortedMap<Long, Manifest.Table> damaged = new TreeMap<>();
    if (!left.isEmpty()) {
      Manifest again = Manifest.read(manifest.file(), manifest.edits(), left::containsKey);
      for (Map.Entry<Long, Manifest.Table> table : again.takeMerged().entrySet()) {
        long number = table.getKey();
        if (kept.containsKey(number) || !isIntact(database, number, table.getValue())) {
          damaged.put(number, table.getValue());
        }
      }
    }
    return damaged;
  }

  /** A table that is gone was verified, or was so new that it has never left the page cache. */
  static boolean isIntact(Path database, long number, Manifest.Table table) throws IOException {
    Path file = Manifest.tableFile(database, number);
    try {
      return TableFile.hasIntactIndex(file, Math.min(table.bytes(), Files.size(file)));
    } catch (NoSuchFileException _) {
      return true;
    }
  }

  /** Renames a damaged table, so that it outlasts LevelDB's next deletions. */
  static void keep(Path table) throws IOException {
    Files.move(table, table.resolveSibling(table.getFileName() + DAMAGED));
    Directories.sync(table.resolveSibling("."));
  }

  public static JournalException.Damaged damageOf(Path table) {
    return JournalDamage.of(
        table, "has a damaged index, so LevelDB may have lost entries when it merged that table");
  }

  private static Map<Long, Path> keptIn(Path database) throws IOException {
    Map<Long, Path> kept = new TreeMap<>();
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(database, "[0-9]*.{sst,ldb}" + DAMAGED)) {
      files.forEach(file -> kept.put(Manifest.numberOf(file), file));
    } catch (NoSuchFileException _) {
      // LevelDB has yet to create the database.
    }
    return kept;
  }
}
