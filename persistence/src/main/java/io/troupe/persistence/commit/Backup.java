package io.troupe.persistence.commit;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.troupe.persistence.DataDirectory;
import io.troupe.persistence.Directories;
import io.troupe.persistence.DurableFile;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.ProgressListener;
import io.troupe.persistence.database.FoundDatabase;
import io.troupe.persistence.database.LogFile;
import io.troupe.persistence.database.Manifest;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.Map;

/**
 * Copies a journal while a process writes to it. That process need not help. Files are either
 * replaced as a whole or only appended to, and this class notices when one was replaced too early.
 *
 * <p>A manifest names the tables of one moment. Tables never change: they are linked, or copied if
 * the target is on another file system. The files of the {@link CommitLog} are copied up to their
 * last whole batch. They continue the tables, unless one of them was deleted since the manifest was
 * read. If one was, or if a table is gone, the copy is made again; tables that it has already are
 * kept.
 *
 * <p>The copy holds at least what the source's {@link HighWater} said at the beginning, which is
 * all that was acknowledged then. This is checked in the end. The copy has an identity of its own,
 * so that a node of Troupe does not take it for its directory.
 */
public final class Backup {
  private static final int MAX_PASSES = 200;

  private final Path source;
  private final Path database;
  private final Path copy;
  private final Path logCopy;
  private final ProgressListener progress;
  private boolean links = true;
  private String overtakenBy = "the commit log was truncated";
  private long doneBytes;
  private long totalBytes;

  private Backup(Path source, DataDirectory target, ProgressListener progress) {
    this.source = source;
    this.database = source.resolve(StoreDirectory.DATABASE);
    this.copy = target.resolve(StoreDirectory.DATABASE);
    this.logCopy = target.resolve(CommitLog.DIRECTORY);
    this.progress = progress;
  }

  /** Makes the copy, and returns how many bytes its files have. */
  public static long run(Path source, Path target, ProgressListener progress) throws IOException {
    StoreDirectory.checkFormat(source.resolve(StoreDirectory.MARKER));
    long acknowledged = HighWater.read(source.resolve(HighWater.FILE)).last();
    byte[] marker = DurableFile.readAll(source.resolve(StoreDirectory.MARKER));
    NewDirectory directory = NewDirectory.at(target, ".backing-up");
    try (DataDirectory made = DataDirectory.open(directory.making(), StoreDirectory.OWNER)) {
      Backup backup = new Backup(source, made, progress);
      HighWater.Mark mark = backup.copyAll(acknowledged);
      HighWater.create(made.resolve(HighWater.FILE), mark).close();
      DurableFile.write(made.resolve(StoreDirectory.MARKER), out -> out.write(marker));
      directory.finish();
      return backup.doneBytes;
    }
  }

  private HighWater.Mark copyAll(long acknowledged) throws IOException {
    Directories.create(copy);
    Directories.create(logCopy);
    HighWater.Mark mark = highWater();
    for (int pass = 1; !copiedOneMoment(mark); pass++) {
      if (pass == MAX_PASSES) {
        throw new IOException(
            String.format(
                "%s changes faster than it can be copied, or lacks files; try again, or "
                    + "stop the process that writes to it, and verify it (%s)",
                source, overtakenBy));
      }
      mark = highWater();
    }
    FoundDatabase.checkMerges(database); // the copy lacks the tables that show such damage
    Directories.sync(copy);
    Directories.sync(logCopy);
    try {
      FoundDatabase.check(copy, mark.databaseLog());
      return mark.withLast(FoundLog.check(logCopy, mark.withLast(acknowledged)).lastNumber());
    } catch (JournalException.Damaged e) {
      throw new JournalException.Damaged(
          "a copy of journal " + source + " is incomplete (" + e.getMessage() + "); verify it", e);
    }
  }

  private HighWater.Mark highWater() throws IOException {
    return HighWater.read(source.resolve(HighWater.FILE));
  }

  /** Tries to copy the files of one moment. Returns whether all of them were there. */
  private boolean copiedOneMoment(HighWater.Mark mark) throws IOException {
    try {
      deleteAllButTables();
      Path manifestFile = Manifest.fileOf(database);
      Path manifestCopy = copy.resolve(manifestFile.getFileName());
      copyWholeRecords(manifestFile, LogFile.UNNUMBERED, manifestCopy);
      Manifest manifest = Manifest.read(manifestCopy);
      Collection<Path> logs = CommitLog.filesIn(source.resolve(CommitLog.DIRECTORY)).values();
      doneBytes = 0;
      totalBytes = manifest.tables().values().stream().mapToLong(Manifest.Table::bytes).sum();
      for (Path log : logs) {
        totalBytes += Files.size(log);
      }
      takeTables(manifest);
      for (Path log : logs) {
        Path logFile = logCopy.resolve(log.getFileName());
        done(copyWholeRecords(log, Manifest.numberOf(log), logFile));
      }
      write("CURRENT", manifestFile.getFileName() + "\n");
      return highWater().first() == mark.first();
    } catch (NoSuchFileException | JournalException.Damaged e) {
      overtakenBy = e.toString();
      return false;
    }
  }

  private void takeTables(Manifest manifest) throws IOException {
    for (Map.Entry<Long, Path> old : Manifest.tablesIn(copy).entrySet()) {
      if (!manifest.tables().containsKey(old.getKey())) {
        Files.delete(old.getValue());
      }
    }
    Map<Long, Path> taken = Manifest.tablesIn(copy);
    Map<Long, Path> found = Manifest.tablesIn(database);
    for (Map.Entry<Long, Manifest.Table> table : manifest.tables().entrySet()) {
      Path file = found.get(table.getKey());
      if (!taken.containsKey(table.getKey())) {
        if (file == null) {
          throw new NoSuchFileException("table " + table.getKey());
        }
        take(file, copy.resolve(file.getFileName()));
      }
      done(table.getValue().bytes());
    }
  }

  private void take(Path table, Path to) throws IOException {
    if (links) {
      try {
        Files.createLink(to, table);
        return;
      } catch (NoSuchFileException e) {
        throw e;
      } catch (IOException | UnsupportedOperationException e) {
        links = false; // another file system, or one without links
      }
    }
    Files.copy(table, to);
    CommitLog.sync(to);
  }

  /** Copies a file up to its last whole record, and returns how many bytes that is. */
  private static long copyWholeRecords(Path from, long number, Path to) throws IOException {
    Files.copy(from, to);
    long end = LogFile.scan(to, number, (record, begin, last) -> {}).goodEnd();
    try (FileChannel channel = FileChannel.open(to, StandardOpenOption.WRITE)) {
      channel.truncate(end);
      channel.force(true);
    }
    return end;
  }

  private void deleteAllButTables() throws IOException {
    for (Path log : CommitLog.filesIn(logCopy).values()) {
      Files.delete(log);
    }
    try (var files = Files.newDirectoryStream(copy, "{MANIFEST-*,CURRENT}")) {
      for (Path file : files) {
        Files.delete(file);
      }
    }
  }

  private void write(String name, String content) throws IOException {
    Files.write(copy.resolve(name), content.getBytes(US_ASCII));
    CommitLog.sync(copy.resolve(name));
  }

  private void done(long bytes) {
    doneBytes += bytes;
    progress.at(doneBytes, totalBytes);
  }
}
