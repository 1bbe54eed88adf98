package io.troupe.protocols.raft;

import io.troupe.protocols.Frame;
import io.troupe.protocols.InternalApi;
import io.troupe.protocols.LogPosition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The log of one replica as far as it is kept: a snapshot position and the frames after {@link
 * #start}. Its entries are changed only by {@link PersistentState#apply}. The oldest frames may be
 * {@linkplain #archive archived}.
 *
 * <p>Invariants: frames are consecutive and their terms never fall; {@code start <= snapshot};
 * everything up to {@code snapshot} is committed. Look-ups are binary searches. Not thread-safe: it
 * belongs to one replica.
 */
@InternalApi
public final class RaftLog {
  private final OldFrames old = new OldFrames();

  /** The frames that follow the old ones. */
  private final ArrayList<Frame> frames = new ArrayList<>();

  /** The members that the kept frames name, by index. */
  private final TreeMap<Long, Members> members = new TreeMap<>();

  /** The members as of {@link #start}, if an entry before it named them. */
  private @Nullable Members membersAtStart;

  private LogPosition snapshot = LogPosition.ORIGIN;
  private LogPosition start = LogPosition.ORIGIN;
  private long sizeBytes;

  RaftLog() {}

  /**
   * Returns the position that the latest snapshot covers; {@link LogPosition#ORIGIN} without one.
   */
  public LogPosition snapshot() {
    return snapshot;
  }

  /** Returns the position before the first frame kept. */
  public LogPosition start() {
    return start;
  }

  /** Returns the position of the last entry. */
  public LogPosition last() {
    return frames.isEmpty() ? archivedTo() : frames.getLast().last();
  }

  /** Returns the position before the first of {@link #frames}. */
  LogPosition archivedTo() {
    return old.lastOr(start);
  }

  /** Returns the frames that are kept and not archived, oldest first: a read-only view. */
  public List<Frame> frames() {
    return Collections.unmodifiableList(frames);
  }

  /** Returns the size of all frames kept, in bytes. */
  public long sizeBytes() {
    return sizeBytes + archivedBytes();
  }

  /** Returns how many of those bytes are archived. */
  public long archivedBytes() {
    return old.bytesAfter(start.index());
  }

  /** Archives the frames that the snapshot covers, but for about so many bytes of the newest. */
  public void archiveAllBut(long retainedBytes, FrameArchive archive) {
    archive(retain(snapshot, retainedBytes).index(), archive);
  }

  /** Archives the frames up to {@code index}, at which one ends that the snapshot covers. */
  void archive(long index, FrameArchive archive) {
    if (index > archivedTo().index()) {
      require(index <= snapshot.index(), "only frames that a snapshot covers are archived");
      int count = find(index) + 1;
      old.add(frames.subList(0, count), archive);
      drop(0, count);
    }
  }

  /** Returns the members as of the last entry; empty if the log does not name any. */
  public Optional<Members> members() {
    return membersAt(Long.MAX_VALUE);
  }

  /** Returns the members as of {@code index}, which is not before {@link #start}. */
  Optional<Members> membersAt(long index) {
    Map.Entry<Long, Members> latest = members.floorEntry(index);
    return Optional.ofNullable(latest == null ? membersAtStart : latest.getValue());
  }

  /**
   * Returns the index at which this group went on from the log of another one; 0 if no entry of
   * that one is kept.
   */
  long splitOffAt() {
    long split = 0;
    long before = membersAtStart == null ? 0 : membersAtStart.group();
    for (Map.Entry<Long, Members> next : members.entrySet()) {
      long group = next.getValue().group();
      split = before == 0 || before == group ? split : next.getKey();
      before = group;
    }
    return split;
  }

  /** Returns the index of the last entry that names members; 0 if none is kept that does. */
  long membersIndex() {
    return members.isEmpty() ? 0 : members.lastKey();
  }

  /**
   * Returns whether the log is known to hold {@code position}. What lies before {@link #start} was
   * committed and compacted, so any position that a leader can name there is held.
   */
  public boolean contains(LogPosition position) {
    if (position.index() < start.index()) {
      return true;
    }
    return position.index() <= last().index() && termAt(position.index()) == position.term();
  }

  /**
   * Returns the term of the entry at {@code index}, which must lie between {@link #start} and the
   * end.
   */
  public long termAt(long index) {
    if (index == start.index()) {
      return start.term();
    }
    return isArchived(index) ? old.termAt(index) : frames.get(find(index)).term();
  }

  private boolean isArchived(long index) {
    return index > start.index() && old.has(index);
  }

  /** Returns whether a frame that starts at {@code firstIndex} was created in {@code term}. */
  boolean holdsFrame(long firstIndex, long term) {
    return firstIndex > start.index() && firstIndex <= last().index() && termAt(firstIndex) == term;
  }

  /**
   * Returns the last position that another log may hold as well, if the two agree up to {@code
   * hint} at most.
   */
  LogPosition lastNotAfter(LogPosition hint) {
    for (int i = frames.size() - 1; i >= 0; i--) {
      LogPosition candidate = frames.get(i).last();
      if (candidate.index() <= hint.index() && candidate.term() <= hint.term()) {
        return candidate;
      }
    }
    return old.lastEndNotAfter(hint.index(), hint.term()).orElse(start);
  }

  /** Returns the position before the first entry whose term is that of {@code index}. */
  LogPosition beforeTermAt(long index) {
    if (index <= start.index()) {
      return start;
    }
    long term = termAt(index);
    int at = isArchived(index) ? 0 : find(index);
    while (at > 0 && frames.get(at - 1).term() == term) {
      at--;
    }
    return at == 0 ? old.lastEndNotAfter(index, term - 1).orElse(start) : frames.get(at - 1).last();
  }

  /**
   * Returns the position of the entry right before {@code index}, which must be held or the start.
   */
  public LogPosition before(long index) {
    return new LogPosition(index == 1 ? 0 : termAt(index - 1), index - 1);
  }

  /**
   * Returns frames from {@code fromIndex} on, which must start a frame: no more than {@code
   * maxFrames} and {@code maxBytes}, but always one if there is one.
   */
  List<Frame> read(long fromIndex, int maxFrames, long maxBytes) {
    if (fromIndex > last().index()) {
      return List.of();
    }
    List<Frame> source = isArchived(fromIndex) ? old.readFrom(fromIndex) : frames;
    int from = isArchived(fromIndex) ? 0 : find(fromIndex);
    int to = from;
    long bytes = 0;
    while (to < source.size() && to - from < maxFrames) {
      bytes += source.get(to).sizeBytes();
      if (to > from && bytes > maxBytes) {
        break;
      }
      to++;
    }
    return source.subList(from, to);
  }

  /**
   * Returns the frames after {@code fromIndex} up to {@code toIndex}, both of which end a frame.
   * None of them is archived.
   */
  List<Frame> between(long fromIndex, long toIndex) {
    if (fromIndex == toIndex) {
      return List.of();
    }
    return frames.subList(find(fromIndex + 1), find(toIndex) + 1);
  }

  /** Returns the position of the last entry of the frame that holds {@code index}. */
  LogPosition endOfFrameAt(long index) {
    return frames.get(find(index)).last();
  }

  /** Returns the size of the frames {@link #between} two indexes, in bytes. */
  long bytesBetween(long fromIndex, long toIndex) {
    return between(fromIndex, toIndex).stream().mapToLong(Frame::sizeBytes).sum();
  }

  /** Returns about how many bytes follow {@code index}, which ends a frame. */
  long bytesAfter(long index) {
    return index <= archivedTo().index()
        ? old.bytesAfter(index) + sizeBytes
        : bytesBetween(index, last().index());
  }

  /**
   * Returns the position up to which a compaction to {@code position} drops frames, so that about
   * {@code retainedBytes} of them stay. It drops all that are archived.
   */
  LogPosition retain(LogPosition position, long retainedBytes) {
    if (position.index() <= archivedTo().index()) {
      return archivedTo();
    }
    int at = find(position.index());
    long bytes = 0;
    while (at >= 0 && bytes + frames.get(at).sizeBytes() <= retainedBytes) {
      bytes += frames.get(at).sizeBytes();
      at--;
    }
    return at < 0 ? archivedTo() : frames.get(at).last();
  }

  void append(Frame frame) {
    LogPosition last = last();
    if (frame.firstIndex() != last.index() + 1 || frame.term() < last.term()) {
      // The first frame read back after a compaction: its predecessors were deleted, and the
      // LogCompacted event that says so comes later in the journal.
      if (!frames.isEmpty() || last.index() != 0) {
        throw new IllegalStateException(
            "frame "
                + frame
                + " does not follow "
                + last
                + ": the entries between them are missing");
      }
      start = new LogPosition(frame.term(), frame.firstIndex() - 1);
    }
    frames.add(frame);
    sizeBytes += frame.sizeBytes();
    if (frame.kind() == Frame.Kind.MEMBERS) {
      members.put(frame.firstIndex(), Members.decode(frame.commands()));
    }
  }

  void truncateFrom(long fromIndex) {
    require(
        fromIndex > snapshot.index(),
        "I13: the log cannot be truncated from "
            + fromIndex
            + ": all up to "
            + snapshot
            + " is committed");
    require(
        fromIndex > start.index() && fromIndex <= last().index(),
        "the log cannot be truncated from "
            + fromIndex
            + ", which is not among the entries after "
            + start
            + " up to "
            + last());
    int from = find(fromIndex);
    require(
        frames.get(from).firstIndex() == fromIndex,
        "the log cannot be truncated from " + fromIndex + ", within frame " + frames.get(from));
    drop(from, frames.size());
    members.tailMap(fromIndex).clear();
  }

  /**
   * Forgets the frames up to {@code newStart}, for which a snapshot stands.
   *
   * @param atStart the members as of {@code newStart}
   */
  void compact(LogPosition newSnapshot, LogPosition newStart, Members atStart) {
    require(
        newStart.index() <= newSnapshot.index() && newSnapshot.index() >= snapshot.index(),
        "the log cannot be compacted to "
            + newStart
            + " for snapshot "
            + newSnapshot
            + ", after snapshot "
            + snapshot);
    // A journal whose beginning was deleted by a later compaction still has the earlier one, which
    // knows of frames before the first that is left: there is nothing to forget for it.
    boolean overtaken = newStart.index() < start.index() && last().index() > start.index();
    if (!overtaken) {
      boolean beginsHere = frames.isEmpty() && last().index() == 0;
      forgetUpTo(newStart, beginsHere);
      membersAtStart = atStart;
      members.headMap(newStart.index(), true).clear();
    }
    require(
        newSnapshot.index() <= last().index(),
        "snapshot "
            + newSnapshot
            + " is kept with a log that ends at "
            + last()
            + ": frames between are missing");
    snapshot = newSnapshot;
  }

  /**
   * Forgets all frames in favour of a leader's snapshot.
   *
   * @param atSnapshot the members as of {@code newSnapshot}
   */
  void replaceBy(LogPosition newSnapshot, Members atSnapshot) {
    require(
        newSnapshot.index() >= snapshot.index(),
        "snapshot " + newSnapshot + " replaces the later snapshot " + snapshot);
    drop(0, frames.size());
    old.forgetUpTo(Long.MAX_VALUE);
    snapshot = newSnapshot;
    start = newSnapshot;
    membersAtStart = atSnapshot;
    members.clear();
  }

  private void forgetUpTo(LogPosition newStart, boolean beginsHere) {
    int keep = 0;
    LogPosition edge = isArchived(newStart.index()) ? before(newStart.index() + 1) : archivedTo();
    while (keep < frames.size() && frames.get(keep).lastIndex() <= newStart.index()) {
      edge = frames.get(keep).last();
      keep++;
    }
    // The term before the first frame left in a journal is not known until a compaction tells it.
    boolean fits = newStart.index() == start.index() || edge.equals(newStart);
    require(
        fits || beginsHere,
        "the log cannot be compacted to "
            + newStart
            + ", where no frame of the log after "
            + start
            + " up to "
            + last()
            + " ends");
    drop(0, keep);
    old.forgetUpTo(newStart.index());
    start = newStart;
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalStateException(otherwise);
    }
  }

  private void drop(int from, int to) {
    List<Frame> dropped = frames.subList(from, to);
    for (Frame frame : dropped) {
      sizeBytes -= frame.sizeBytes();
    }
    dropped.clear();
  }

  /** Returns the frame that holds {@code index}, as its place in {@link #frames}. */
  private int find(long index) {
    int low = 0;
    int high = frames.size() - 1;
    // Most look-ups are for the last frame.
    for (int middle = high; low <= high; middle = (low + high) >>> 1) {
      Frame frame = frames.get(middle);
      if (index < frame.firstIndex()) {
        high = middle - 1;
      } else if (index > frame.lastIndex()) {
        low = middle + 1;
      } else {
        return middle;
      }
    }
    throw new IndexOutOfBoundsException(index + " is not between " + start + " and " + last());
  }
}
