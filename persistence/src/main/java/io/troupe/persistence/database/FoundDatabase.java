package io.troupe.persistence.database;

import io.troupe.persistence.DataDirectoryException;
import io.troupe.persistence.Directories;
import io.troupe.persistence.FileAccess;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of a LevelDB database as a start finds them. They are checked before LevelDB opens
 * them, because LevelDB answers much damage by dropping data in silence, and deletes the evidence.
 *
 * <p>This check finds a missing {@code CURRENT}, manifest or table, a table that is not the one
 * that the manifest names, an altered index in a table or in one that was merged, and an unreadable
 * place in a manifest with readable records behind it. Other altered bytes in a table are found
 * when they are read, by LevelDB's checksums and by those of the values.
 */
public final class FoundDatabase {
  private static final Logger LOG = LoggerFactory.getLogger(FoundDatabase.class);

  /**
   * A table that org.iq80.leveldb 0.12 has made in a compaction is so much smaller than its
   * manifest says. Earlier releases had that engine. Native LevelDB does not find the end of such a
   * table; the Java engine does.
   */
  private static final int JAVA_SURPLUS_BYTES = 4;

  private static final int MAX_EDITS_BACK = 200;

  private final Path database;
  private final Path manifestFile;
  private final Map<Long, Path> tables;

  /** Whether LevelDB needs its own logs, because no other log has what they hold. */
  private final boolean needsLogs;

  /**
   * Tells by the number of LevelDB's oldest live log whether a log has all that the tables lack.
   */
  private final LongPredicate isLogThere;

  private final Manifest manifest;

  /**
   * The true sizes of tables that have something behind their end. Native LevelDB maps more memory
   * than it needs, and cuts the file after it was synced. A power loss can undo the cut.
   */
  private final Map<Path, Long> uncut = new TreeMap<>();

  private boolean javaTables;
  private boolean goesBack;

  private FoundDatabase(Path database, boolean needsLogs, LongPredicate isLogThere)
      throws IOException {
    this.database = database;
    this.needsLogs = needsLogs;
    this.isLogThere = isLogThere;
    this.manifestFile = Manifest.fileOf(database);
    this.tables = Manifest.tablesIn(database);
    this.manifest = newestWhole();
  }

  private FoundDatabase checkTables() throws IOException {
    for (Map.Entry<Long, Manifest.Table> table : manifest.tables().entrySet()) {
      checkTable(table.getKey(), table.getValue());
    }
    MergedTables.requireIntact(database, manifest);
    return this;
  }

  /** Returns the manifest that a database without logs would be opened with, without a check. */
  public static Manifest manifestOf(Path database) throws IOException {
    return new FoundDatabase(database, false, number -> true).manifest;
  }

  /**
   * Checks a database whose own logs are not needed, because another log has what they hold.
   * Changes nothing.
   *
   * @param logNumber number of the first of LevelDB's logs that are not needed
   * @throws io.troupe.persistence.JournalException.Damaged naming the file
   */
  public static FoundDatabase check(Path database, long logNumber) throws IOException {
    FoundDatabase found =
        new FoundDatabase(database, false, number -> number >= logNumber).checkTables();
    if (found.manifest.logNumber() < logNumber) {
      throw JournalDamage.of(found.manifestFile, "is older than the beginning of the commit log");
    }
    return found;
  }

  /** Checks a database that depends on its own logs; changes nothing. */
  public static FoundDatabase checkWithLogs(Path database) throws IOException {
    Set<Long> logs = Manifest.logsIn(database).keySet();
    FoundDatabase found = new FoundDatabase(database, true, logs::contains).checkTables();
    long oldest = found.manifest.logNumber();
    if (!logs.contains(oldest)) {
      throw JournalDamage.of(database.resolve(name(oldest, ".log")), "is missing");
    }
    return found;
  }

  /** Fails if a merge in a database, which may be open, has met a damaged index. */
  public static void checkMerges(Path database) throws IOException {
    MergedTables.requireIntact(database, Manifest.read(Manifest.fileOf(database)));
  }

  /** Makes an empty database, after deleting what an interrupted attempt has left. */
  public static Database create(Path database, DatabaseOptions options) throws IOException {
    Directories.deleteAll(database);
    FileAccess.inheritedBy(database).createDirectory(database);
    return open(database, Engine.choose(options.useNative(), database), options);
  }

  /**
   * Removes what a crash has left, and opens the database.
   *
   * @param cuts directory where a copy is kept of what is cut off logs and manifests
   */
  public Database open(Path cuts, DatabaseOptions options) throws IOException {
    if (needsLogs) {
      LogScan.ofDatabase(manifest.liveLogs(database).values()).cutTails(cuts);
    } else {
      for (Path unneeded : Manifest.logsIn(database).values()) {
        Files.deleteIfExists(unneeded);
      }
    }
    cutTails(cuts);
    Engine engine = javaTables ? Engine.JAVA : Engine.choose(options.useNative(), database);
    if (javaTables && options.useNative()) {
      LOG.warn(
          "{} has tables from the pure-Java engine of an earlier release, which native LevelDB"
              + " cannot read. The slower pure-Java engine is used until they have been compacted",
          database);
    }
    if (engine == Engine.JAVA && needsLogs) {
      requireUncompressed();
    }
    return open(database, engine, options);
  }

  private static Database open(Path path, Engine engine, DatabaseOptions options)
      throws IOException {
    Database database;
    try {
      database = new Database(path, () -> engine.open(path, options));
    } catch (IOException | RuntimeException e) {
      String fix = EngineErrors.isOfDisk(e) ? "check the disk" : JournalDamage.FIX;
      throw new IOException("LevelDB cannot open " + path + " (" + e + "); " + fix, e);
    }
    try {
      // LevelDB has renamed CURRENT, and begun a log and a manifest, without a sync of their names.
      Directories.sync(path);
      LOG.info("Opened LevelDB {}, engine {}", path, engine);
      return database;
    } catch (Throwable e) {
      database.close();
      throw e;
    }
  }

  private void requireUncompressed() throws IOException {
    for (Path table : tables.values()) {
      if (TableFile.isCompressed(table)) {
        throw new DataDirectoryException(
            table.getFileName()
                + " was compressed by native LevelDB, and the pure-Java engine cannot read it: run"
                + " this on x86-64, with native = on");
      }
    }
  }

  /** Cuts the unfinished end of the manifest, and what is behind the ends of tables. */
  private void cutTails(Path cuts) throws IOException {
    for (Map.Entry<Path, Long> table : uncut.entrySet()) {
      try (FileChannel channel = FileChannel.open(table.getKey(), StandardOpenOption.WRITE)) {
        channel.truncate(table.getValue());
        channel.force(true);
      }
    }
    LogFile.Scan scan = goesBack ? new LogFile.Scan(manifest.end(), true, -1) : manifest.scan();
    LogScan.cutTail(manifestFile, scan, cuts);
  }

  /**
   * Returns the manifest up to the last entry of which all tables are there. On some file systems a
   * power loss can take the name of a synced file. Then tables are missing that the last entries of
   * the manifest name; but those that they replaced are still there, since they were deleted later.
   */
  private Manifest newestWhole() throws IOException {
    Manifest newest = Manifest.read(manifestFile);
    if (isWhole(newest)) {
      return newest;
    }
    int least = Math.max(1, newest.edits() - MAX_EDITS_BACK);
    for (int edits = newest.edits() - 1; edits >= least; edits--) {
      Manifest earlier = Manifest.read(manifestFile, edits);
      if (isWhole(earlier)) {
        goesBack = true;
        LOG.warn(
            "{} names tables that are missing; going back to its entry {} of {}, whose tables all"
                + " exist",
            manifestFile,
            edits,
            newest.edits());
        return earlier;
      }
    }
    return newest;
  }

  private boolean isWhole(Manifest some) {
    return tables.keySet().containsAll(some.tables().keySet()) && isLogThere.test(some.logNumber());
  }

  private void checkTable(long number, Manifest.Table expected) throws IOException {
    Path table = tables.get(number);
    if (table == null) {
      throw JournalDamage.of(database.resolve(name(number, ".sst")), "is missing");
    }
    long found = Files.size(table);
    long bytes = expected.bytes();
    if (found == bytes - JAVA_SURPLUS_BYTES && TableFile.leads(table, found, expected)) {
      javaTables = true;
    } else if (found < bytes) {
      throw JournalDamage.of(table, "has " + found + " bytes, expected " + bytes);
    } else if (!TableFile.leads(table, bytes, expected)) {
      throw JournalDamage.of(table, "is damaged, or was replaced by another table");
    } else if (found > bytes) {
      uncut.put(table, bytes);
    }
  }

  static String name(long number, String suffix) {
    return String.format(Locale.ROOT, "%06d%s", number, suffix);
  }
}
