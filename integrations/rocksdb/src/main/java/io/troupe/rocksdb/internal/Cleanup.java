package io.troupe.rocksdb.internal;

import io.troupe.persistence.Directories;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.KeyRanges;
import io.troupe.persistence.database.KeyRanges.Range;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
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
      for (Range range : joinNeighbours(ranges)) {
        compactWithinRoom(range, options);
      }
    }
  }

  private void compactWithinRoom(Range range, CompactRangeOptions options) {
    Handle.Action compaction =
        db -> db.compactRange(db.getDefaultColumnFamily(), range.from, range.to, options);
    try {
      handle.run(compaction);
    } catch (JournalException.Unavailable failed) {
      if (!writes.isWaitingForRoom()) {
        throw failed;
      }
      FirstLevel.moveDown(handle);
      handle.run(compaction);
    }
  }

  /** Under load, each range rewrites the whole first level. A smaller gap is cheaper to rewrite. */
  private Collection<Range> joinNeighbours(List<Range> sorted) {
    Deque<Range> joined = new ArrayDeque<>();
    for (Range next : sorted) {
      boolean isNear =
          !joined.isEmpty()
              && bytesBetween(joined.getLast().to, next.from) < handle.firstLevelBytes();
      joined.add(isNear ? new Range(joined.removeLast().from, next.to) : next);
    }
    return joined;
  }

  /** Returns about how many bytes of tables hold the entries between two keys. */
  long bytesBetween(byte[] from, byte[] to) {
    try (Slice first = new Slice(from);
        Slice last = new Slice(to)) {
      List<org.rocksdb.Range> range = List.of(new org.rocksdb.Range(first, last));
      return handle.call(
          db -> db.getApproximateSizes(range, SizeApproximationFlag.INCLUDE_FILES)[0]);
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
