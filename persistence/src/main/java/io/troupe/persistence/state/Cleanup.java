package io.troupe.persistence.state;

import io.troupe.persistence.Directories;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.KeyRanges;
import io.troupe.persistence.database.KeyRanges.Range;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;

/** Removes deleted entries from the files. Blocks. Threads: any. */
final class Cleanup {
  private static final Duration PAUSE = Duration.ofMillis(20);
  private static final Duration ROOM_PAUSE = Duration.ofSeconds(3);
  private static final Duration MAX_WAIT_FOR_DELETION = Duration.ofMinutes(10);

  private final Handle handle;
  private final Writes writes;

  Cleanup(Handle handle, Writes writes) {
    this.handle = handle;
    this.writes = writes;
  }

  /** Gives back the space of deleted entries. Waits for room to do so, until RocksDB is closed. */
  void freeSpace(List<Range> ranges) {
    awaitEarlierSnapshots();
    while (true) {
      try {
        compact(ranges, BottommostLevelCompaction.kForceOptimized);
        return;
      } catch (JournalException.Unavailable failed) {
        if (!writes.isWaitingForRoom()) {
          throw failed;
        }
        handle.pause(ROOM_PAUSE);
      }
    }
  }

  /**
   * Removes a range that was deleted from all levels, if that is cheap now. Otherwise ingested
   * tables stay above it, and are rewritten on their way down.
   */
  void clear(Range deleted) {
    try {
      if (handle.snapshots().isEmpty()) {
        compact(List.of(deleted), BottommostLevelCompaction.kForceOptimized);
      }
    } catch (JournalException.Unavailable failed) {
      if (!writes.isWaitingForRoom()) {
        throw failed;
      }
    }
  }

  /**
   * Returns when no file has a key or a value that was deleted under the prefixes before this call.
   *
   * <p>The last level is rewritten in any case, since a merge that began before a snapshot ended
   * may have put deleted entries there. The manifest of the last merge still has the first and the
   * last keys of the tables that were replaced, so it is replaced, too.
   */
  void scrub(List<byte[]> prefixes) throws IOException {
    KeyRanges ranges = new KeyRanges();
    prefixes.forEach(prefix -> ranges.add(Range.ofPrefix(prefix)));
    awaitEarlierSnapshots();
    compact(ranges.takeAll(), BottommostLevelCompaction.kForce);
    Set<Path> earlier = tablesAndManifests();
    writes.renewManifest();
    awaitLiveOrDeleted(earlier);
    Directories.sync(handle.files());
  }

  /**
   * A compaction keeps what a snapshot can see. Later snapshots cannot see what is deleted by now.
   */
  private void awaitEarlierSnapshots() {
    Set<Snapshot> earlier = handle.snapshots();
    while (!Collections.disjoint(earlier, handle.snapshots())) {
      handle.pause(PAUSE);
    }
  }

  private synchronized void compact(List<Range> ranges, BottommostLevelCompaction lastLevel) {
    writes.flush();
    try (CompactRangeOptions options = new CompactRangeOptions()) {
      options.setExclusiveManualCompaction(false).setBottommostLevelCompaction(lastLevel);
      for (Range range : joinNeighbours(partsIn(Family.ROWS, ranges), Family.ROWS)) {
        compactWithinRoom(range, options);
      }
      List<Range> events = partsIn(Family.EVENTS, ranges);
      if (!events.isEmpty()) {
        for (Range range : joinNeighbours(changedEvents(events, options), Family.EVENTS)) {
          compactWithinRoom(range, options);
        }
      }
    }
  }

  private static List<Range> partsIn(Family family, List<Range> ranges) {
    return ranges.stream().flatMap(range -> family.partOf(range).stream()).toList();
  }

  /**
   * Returns the parts of the ranges that may have deleted or replaced events. A merge into the last
   * level sets the number of each write to 0 that no snapshot needs. So a table with only such
   * numbers has nothing to remove, unless a newer table overlaps it.
   *
   * <p>A new table spans nearly all keys. So new tables are merged first, which cuts them at gaps.
   */
  private List<Range> changedEvents(List<Range> ranges, CompactRangeOptions options) {
    long lastWrite = handle.call(RocksDB::getLatestSequenceNumber);
    for (LiveFileMetaData table : eventTables().filter(it -> it.level() == 0).toList()) {
      if (eventTables().anyMatch(it -> it.level() == 0 && it.fileName().equals(table.fileName()))) {
        compactWithinRoom(new Range(table.smallestKey(), table.smallestKey()), options);
      }
    }
    KeyRanges changed = new KeyRanges();
    eventTables()
        .filter(table -> table.largestSeqno() > 0 && table.smallestSeqno() <= lastWrite)
        .forEach(table -> ranges.forEach(range -> overlap(table, range).ifPresent(changed::add)));
    return changed.takeAll();
  }

  private Stream<LiveFileMetaData> eventTables() {
    return new Tables(handle)
        .live().stream().filter(table -> Family.of(table.smallestKey()) == Family.EVENTS);
  }

  private static Optional<Range> overlap(LiveFileMetaData table, Range range) {
    byte[] from =
        Collections.max(List.of(table.smallestKey(), range.from), Arrays::compareUnsigned);
    byte[] to = Collections.min(List.of(table.largestKey(), range.to), Arrays::compareUnsigned);
    return Arrays.compareUnsigned(from, to) <= 0
        ? Optional.of(new Range(from, to))
        : Optional.empty();
  }

  private void compactWithinRoom(Range range, CompactRangeOptions options) {
    Handle.Action compaction =
        db -> db.compactRange(handle.familyOf(range.from), range.from, range.to, options);
    try {
      handle.run(compaction);
    } catch (JournalException.Unavailable failed) {
      if (!writes.isWaitingForRoom()) {
        throw failed;
      }
      FirstLevel.moveDown(handle, Family.of(range.from));
      handle.run(compaction);
    }
  }

  /**
   * Under load, each range of rows rewrites the whole first level, and each range of events a table
   * or more. A smaller gap is cheaper to rewrite.
   */
  private Collection<Range> joinNeighbours(List<Range> sorted, Family family) {
    long nearBytes =
        handle.call(_ ->
            family == Family.ROWS
                ? handle.options().of(family).maxBytesForLevelBase()
                : handle.options().of(family).targetFileSizeBase());
    Deque<Range> joined = new ArrayDeque<>();
    for (Range next : sorted) {
      boolean isNear =
          !joined.isEmpty() && bytesIn(new Range(joined.getLast().to, next.from)) < nearBytes;
      joined.add(isNear ? new Range(joined.removeLast().from, next.to) : next);
    }
    return joined;
  }

  /** Returns about how many bytes of tables hold the entries of a range. */
  long bytesIn(Range range) {
    long bytes = 0;
    for (Family family : Family.values()) {
      bytes += family.partOf(range).map(this::bytesInFamily).orElse(0L);
    }
    return bytes;
  }

  private long bytesInFamily(Range part) {
    try (Slice first = new Slice(part.from);
        Slice last = new Slice(part.to)) {
      List<org.rocksdb.Range> range = List.of(new org.rocksdb.Range(first, last));
      return handle.call(db ->
          db.getApproximateSizes(
                  handle.familyOf(part.from), range, SizeApproximationFlag.INCLUDE_FILES)[0]);
    }
  }

  private Set<Path> tablesAndManifests() throws IOException {
    try (Stream<Path> files = Files.list(handle.files())) {
      return files
          .filter(file -> file.getFileName().toString().matches("[0-9]+\\.sst|MANIFEST-[0-9]+"))
          .collect(Collectors.toCollection(HashSet::new));
    }
  }

  /** RocksDB deletes a replaced table when the scans and merges have ended that began before. */
  private void awaitLiveOrDeleted(Set<Path> files) throws IOException {
    long began = System.nanoTime();
    Tables tables = new Tables(handle);
    while (!files.isEmpty()) {
      if (System.nanoTime() - began > MAX_WAIT_FOR_DELETION.toNanos()) {
        throw new IOException("RocksDB has not deleted " + files + "; restart this node");
      }
      handle.pause(PAUSE);
      files.removeAll(tables.liveFiles());
      files.removeIf(Files::notExists);
    }
  }
}
