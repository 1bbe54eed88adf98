package io.troupe.sharding.internal.migration;

import io.troupe.sharding.CopySource;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.internal.migration.copy.Copies;
import io.troupe.sharding.internal.migration.copy.store.StoreRecords;
import io.troupe.sharding.internal.node.job.Job;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The rounds in which the store follows the database. Not thread-safe; all methods block. */
final class ForwardCopy {
  /**
   * A search for snapshots and deletions reads whole tables, so it gets a twentieth of the time.
   */
  private static final int SEARCH_PAUSE_FACTOR = 20;

  private static final long LEAST_SEARCH_PAUSE_NANOS = Duration.ofSeconds(10).toNanos();
  private static final int MAX_WARNINGS = 20;

  /** The ids that a round reads. */
  enum Depth {
    /** The ids with new events. */
    EVENTS,
    /** The ids with any change. */
    CHANGES,
    WHOLE
  }

  private final Copies copies;
  private final WorkerRecord record;
  private final UnorderedChanges unordered = new UnorderedChanges();
  private long nextSearchNanos;

  ForwardCopy(Copies copies, WorkerRecord record) {
    this.copies = copies;
    this.record = record;
    this.nextSearchNanos = record.nowNanos();
  }

  /** Copies, and returns whether the store has changed. */
  boolean round(OldDatabase database, Depth depth, Job job) throws IOException {
    long beganMillis = record.nowMillis();
    Optional<Set<String>> more = idsWithoutNewEvents(database, depth);
    more.ifPresent(ids -> ids.addAll(record.read().getRefusedMap().keySet()));
    CopySource source =
        more.map(ids -> database.plugins().onlyChanges().withIds(ids)).orElse(database.plugins());
    // Only an id that no longer fitted can have been erased here, so the database has a new one.
    StoreRecords store = new StoreRecords(record.shards(), /* leavesOutErased= */ false);
    Copied copied = copies.copyFrom(source, database.tables(), store, job);
    unordered.noteCopied();
    record.endRound(now -> {
      List<String> warnings =
          Stream.concat(
                  now.getWarningsList().stream(),
                  copied.warnings().stream().filter(any -> more.isEmpty()))
              .map(OldDatabase::withUsersIds)
              .distinct()
              .limit(MAX_WARNINGS)
              .toList();
      now.setCurrentAt(beganMillis)
          .clearRefused()
          .putAllRefused(copied.refused())
          .clearWarnings()
          .addAllWarnings(warnings);
    });
    return copied.events() + copied.snapshots() + copied.states() > 0;
  }

  /** Returns empty if all ids must be read. */
  private Optional<Set<String>> idsWithoutNewEvents(OldDatabase database, Depth depth) {
    long beganNanos = record.nowNanos();
    boolean canSearch = UnorderedChanges.canSearch(database);
    if (depth == Depth.EVENTS && (!canSearch || beganNanos - nextSearchNanos < 0)) {
      unordered.forgetScan();
      return Optional.of(new HashSet<>());
    } else if (!canSearch) {
      return Optional.empty();
    }
    unordered.scan(database);
    Optional<Set<String>> ids = depth == Depth.WHOLE ? Optional.empty() : unordered.ids(database);
    long now = record.nowNanos();
    nextSearchNanos =
        now + Math.max(LEAST_SEARCH_PAUSE_NANOS, SEARCH_PAUSE_FACTOR * (now - beganNanos));
    return ids;
  }
}
