package io.troupe.sharding.internal.node;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.commit.StoreDirectory;
import io.troupe.persistence.database.DatabaseFiles;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.shard.database.ShardDatabase;
import io.troupe.sharding.ring.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that a file is gone without which this node cannot start again. The node itself has the
 * file open, or does not read it, and so would go on in silence. Blocks. Not thread-safe.
 */
final class LostFiles {
  private static final Logger LOG = LoggerFactory.getLogger(LostFiles.class);
  private static final long PAUSE_NANOS = Duration.ofSeconds(2).toNanos();

  /** A large store has many tables to list. */
  private static final int PAUSE_PER_WORK = 100;

  private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(15).toNanos();

  /** The last file that a new journal gets. A node with another journal plugin lacks it. */
  private static final String JOURNAL_MARKER = "journal/store";

  /** These are never deleted once they exist. */
  private static final List<String> LASTING =
      List.of(
          "identity",
          "incarnation",
          "journal-identity",
          JOURNAL_MARKER,
          "journal/high-water",
          "shards/store");

  private final Path directory;
  private final ShardDatabase states;
  private final DatabaseFiles journalTables;
  private final LongSupplier clock;
  private final Set<String> seen = new HashSet<>();
  private long dueNanos;
  private @Nullable Path suspected;
  private @Nullable Path lost;

  LostFiles(Path directory, ShardDatabase states, LongSupplier clock) {
    this.directory = directory;
    this.states = states;
    this.journalTables = new DatabaseFiles(directory.resolve("journal/db"));
    this.clock = clock;
    this.dueNanos = clock.getAsLong();
  }

  /** Looks if that is due. A file is lost when two looks in a row have missed it. */
  Optional<Finding> problem() {
    long began = clock.getAsLong();
    if (began - dueNanos >= 0) {
      try {
        Path missing = firstMissing().orElse(null);
        lost = lost != null || Objects.equals(missing, suspected) ? missing : null;
        suspected = missing;
      } catch (IOException | JournalException unreadable) { // an engine may be writing the file
        LOG.debug("The files in {} could not be listed", directory, unreadable);
      }
      long pause = PAUSE_NANOS + PAUSE_PER_WORK * (clock.getAsLong() - began);
      dueNanos = began + Math.min(pause, MAX_PAUSE_NANOS);
    }
    return Optional.ofNullable(lost)
        .map(file ->
            FindingCode.FILES_LOST.of(
                file + " was deleted or emptied, and this node needs it for its next start",
                "do not stop the node. Run `troupe backup create TARGET --full` now, and keep"
                    + " clean-up jobs away from the data directory"));
  }

  private Optional<Path> firstMissing() throws IOException {
    // The marker may be made and deleted between two looks. A journal that has an identity had it.
    if (seen.contains("journal-identity") && seen.contains("journal/high-water")) {
      seen.add(JOURNAL_MARKER);
    }
    for (String name : LASTING) {
      if (Files.exists(directory.resolve(name))) {
        seen.add(name);
      } else if (seen.contains(name)) {
        return Optional.of(directory.resolve(name));
      }
    }
    Optional<Path> missing = states.missingFile();
    if (missing.isPresent() || !seen.contains(JOURNAL_MARKER)) {
      return missing;
    }
    missing = StoreDirectory.missingLog(directory.resolve("journal"));
    return missing.isPresent() ? missing : journalTables.missing();
  }
}
