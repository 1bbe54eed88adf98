package io.troupe.protocols.raft;

import io.troupe.protocols.Frame;
import io.troupe.protocols.LogPosition;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The beginning of a {@link RaftLog}, whose frames are in a {@link FrameArchive}. Only one record
 * for each run of frames is in memory. The log may begin within the first run.
 */
final class OldFrames {
  /** A run is read whole, to send a part of it. */
  private static final int RUN_BYTES = 128 << 10;

  /**
   * Consecutive frames of one term.
   *
   * @param bytesBefore the size of all runs that were added earlier
   */
  private record Run(LogPosition last, long bytesBefore, Supplier<List<Frame>> frames) {}

  private final TreeMap<Long, Run> byLastIndex = new TreeMap<>();
  private long addedBytes;

  boolean isEmpty() {
    return byLastIndex.isEmpty();
  }

  /** Returns the position of the last entry, or {@code otherwise} if there is none. */
  LogPosition lastOr(LogPosition otherwise) {
    return isEmpty() ? otherwise : byLastIndex.lastEntry().getValue().last;
  }

  /** Returns whether the entry at {@code index}, which is behind the log's start, is here. */
  boolean has(long index) {
    return !isEmpty() && index <= byLastIndex.lastKey();
  }

  /** Adds the frames that follow. */
  void add(List<Frame> frames, FrameArchive archive) {
    int from = 0;
    long bytes = 0;
    for (int to = 1; to <= frames.size(); to++) {
      Frame last = frames.get(to - 1);
      bytes += last.sizeBytes();
      if (to == frames.size() || bytes >= RUN_BYTES || frames.get(to).term() != last.term()) {
        Supplier<List<Frame>> stored = archive.store(List.copyOf(frames.subList(from, to)));
        byLastIndex.put(last.lastIndex(), new Run(last.last(), addedBytes, stored));
        addedBytes += bytes;
        from = to;
        bytes = 0;
      }
    }
  }

  long termAt(long index) {
    return runAt(index).last.term();
  }

  /** Returns the frames of a run from {@code index} on, at which a frame begins. */
  List<Frame> readFrom(long index) {
    return runAt(index).frames.get().stream().dropWhile(it -> it.firstIndex() < index).toList();
  }

  /** Returns the size of the runs that have entries behind {@code index}. */
  long bytesAfter(long index) {
    return has(index + 1) ? addedBytes - runAt(index + 1).bytesBefore : 0;
  }

  /** Returns the last end of a run that has no higher index or term than these. */
  Optional<LogPosition> lastEndNotAfter(long index, long term) {
    return byLastIndex.headMap(index, true).descendingMap().values().stream()
        .map(Run::last)
        .filter(end -> end.term() <= term)
        .findFirst();
  }

  /** Forgets the runs that end at {@code index} or before. */
  void forgetUpTo(long index) {
    byLastIndex.headMap(index, true).clear();
  }

  private Run runAt(long index) {
    Map.Entry<Long, Run> found = byLastIndex.ceilingEntry(index);
    return Objects.requireNonNull(found, "no old frame has this index").getValue();
  }
}
