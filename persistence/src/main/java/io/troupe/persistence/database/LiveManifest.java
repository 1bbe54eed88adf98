package io.troupe.persistence.database;

import io.troupe.persistence.JournalException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The manifest of an open database. It grows with each compaction until the database is opened
 * again, so only its new entries are read.
 *
 * <p>Threads: any.
 */
final class LiveManifest {
  private static final Logger LOG = LoggerFactory.getLogger(LiveManifest.class);

  private final Path database;
  private final boolean notesMerges;
  private @Nullable Manifest known;

  LiveManifest(Path database) {
    this(database, /* notesMerges= */ false);
  }

  /**
   * @param notesMerges whether {@link #takeMerged} is called again and again
   */
  LiveManifest(Path database, boolean notesMerges) {
    this.database = database;
    this.notesMerges = notesMerges;
  }

  /** Returns the tables that were merged into others, as far as earlier calls have read. */
  synchronized Map<Long, Manifest.Table> takeMerged() {
    return known == null ? Map.of() : known.takeMerged();
  }

  /** Returns the tables by their numbers. */
  synchronized Map<Long, Manifest.Table> tables() throws IOException {
    return now().tables();
  }

  /** Returns the tables by their keys. */
  synchronized TablesByKey byKey() throws IOException {
    return now().byKey();
  }

  /** Returns the sizes of the levels, or {@link LevelSizes#UNKNOWN}. */
  synchronized LevelSizes levels() {
    try {
      return now().levels();
    } catch (IOException | JournalException e) { // LevelDB may be writing the file
      LOG.debug("The manifest of {} could not be read", database, e);
      return LevelSizes.UNKNOWN;
    }
  }

  /** Returns the number of the oldest log that is in no table yet, if the manifest can be read. */
  synchronized OptionalLong oldestLog() {
    try {
      return OptionalLong.of(now().logNumber());
    } catch (IOException | JournalException e) { // LevelDB may be writing the file
      LOG.debug("The manifest of {} could not be read", database, e);
      return OptionalLong.empty();
    }
  }

  private Manifest now() throws IOException {
    Path file = Manifest.fileOf(database);
    if (known == null || !known.file().equals(file)) {
      known = Manifest.read(file, Integer.MAX_VALUE, _ -> notesMerges);
    } else {
      known.readNewEntries();
    }
    return known;
  }
}
