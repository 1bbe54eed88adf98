package io.troupe.persistence.database;

import io.troupe.persistence.JournalException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees the space of replaced tables in the background.
 *
 * <p>A frozen state keeps the tables that compactions replace meanwhile, which may be all tables.
 * When the state is closed, LevelDB deletes them in one go, and holds the lock that all reads and
 * writes need. That takes seconds for gigabytes. But the deletion of an open file only removes its
 * name. So the tables are kept open here until LevelDB has deleted them, and are then closed one by
 * one. This class deletes nothing itself.
 *
 * <p>Threads: any.
 */
final class ReplacedTables {
  private static final Logger LOG = LoggerFactory.getLogger(ReplacedTables.class);
  private static final long LOOK_NANOS = Duration.ofMillis(500).toNanos();

  /** A file system may discard freed blocks in its next sync, for which the journal waits. */
  private static final long PAUSE_NANOS = Duration.ofMillis(2).toNanos();

  /** The tables take one in so many of the files that the process may open, at most. */
  private static final int SHARE_OF_OPEN_FILES = 8;

  private static final long USUAL_LIMIT_OF_OPEN_FILES = 1024;
  private static final Pattern LIMIT_OF_OPEN_FILES = Pattern.compile("Max open files +(\\d{1,18})");

  private record OpenTable(Path file, FileChannel channel) {}

  private final Path directory;
  private final LiveManifest manifest;
  private final Map<Long, OpenTable> open = new ConcurrentHashMap<>();
  private boolean hasThread;

  ReplacedTables(Path directory, LiveManifest manifest) {
    this.directory = directory;
    this.manifest = manifest;
  }

  /** Opens the tables that the manifest does not name. A failure only makes their deletion slow. */
  synchronized void keepOpen() {
    long most = limitOfOpenFiles() / SHARE_OF_OPEN_FILES;
    try {
      Map<Long, Path> files = Manifest.tablesIn(directory);
      Set<Long> live = manifest.tables().keySet();
      files.forEach((number, file) -> {
        if (!live.contains(number) && !open.containsKey(number) && open.size() < most) {
          open(number, file);
        }
      });
    } catch (IOException | RuntimeException failed) {
      LOG.debug("The tables in {} could not be listed", directory, failed);
    }
    if (!hasThread && !open.isEmpty()) {
      Thread thread = new Thread(this::closeWhenDeleted, "troupe-replaced-tables");
      thread.setDaemon(true);
      thread.start();
      hasThread = true;
    }
  }

  /** Closes all tables now. */
  void closeAll() {
    open.keySet().forEach(this::close);
  }

  private void closeWhenDeleted() {
    while (goesOn()) {
      closeLiveTables();
      open.forEach((number, table) -> {
        if (!Files.exists(table.file())) {
          close(number);
          LockSupport.parkNanos(PAUSE_NANOS);
        }
      });
      LockSupport.parkNanos(LOOK_NANOS);
    }
  }

  private synchronized boolean goesOn() {
    hasThread = !open.isEmpty();
    return hasThread;
  }

  /** The manifest names a new table only when its compaction has ended. */
  private void closeLiveTables() {
    try {
      manifest.liveAmong(open.keySet()).forEach(this::close);
    } catch (IOException | JournalException failed) { // LevelDB may be writing the manifest
      LOG.debug("The tables in {} could not be listed", directory, failed);
    }
  }

  private void open(long number, Path file) {
    try {
      open.put(number, new OpenTable(file, FileChannel.open(file)));
    } catch (IOException failed) { // LevelDB may have deleted it
      LOG.debug("{} could not be opened", file, failed);
    }
  }

  /**
   * The table is forgotten last, so that {@link #closeAll} waits for a closing that is under way.
   */
  private void close(long number) {
    OpenTable table = open.get(number);
    if (table != null) {
      try {
        table.channel().close();
      } catch (IOException failed) {
        LOG.debug("{} could not be closed", table.file(), failed);
      }
      open.remove(number, table);
    }
  }

  private static long limitOfOpenFiles() {
    try {
      Matcher limit = LIMIT_OF_OPEN_FILES.matcher(Files.readString(Path.of("/proc/self/limits")));
      return limit.find() ? Long.parseLong(limit.group(1)) : USUAL_LIMIT_OF_OPEN_FILES;
    } catch (IOException notLinux) {
      return USUAL_LIMIT_OF_OPEN_FILES;
    }
  }
}
