package io.troupe.actors.internal.group.snapshot;

import io.troupe.actors.internal.common.ByteBudget;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.raft.Output.SendSnapshotChunk;
import io.troupe.protocols.raft.RaftMessage.InstallSnapshot;
import io.troupe.protocols.raft.SnapshotFile;
import java.io.Closeable;
import java.io.IOException;
import java.util.function.Consumer;

/** A snapshot of this node on its way to one follower. Blocks. */
final class OutgoingSnapshot implements Closeable {
  private final LogPosition position;
  private final SnapshotSource source;
  private final ByteBudget budget;

  /** The bytes of the budget that this holds: those under way, but for one chunk. */
  private long takenBytes;

  /** The end of all that was sent. After a loss it is ahead of the next offset. */
  private long sentOffset;

  private boolean sentToEnd;
  private long wantedLast = -1;
  private long nextOffset;
  private boolean isUsed = true;

  OutgoingSnapshot(LogPosition position, SnapshotSource source, ByteBudget budget) {
    this.budget = budget;
    this.position = position;
    this.source = source;
  }

  /**
   * Whether {@code wanted} can be read from here. A follower that got the end and wants the start
   * has refused the whole: the file must be opened again, which tells whether it is damaged.
   */
  boolean serves(SendSnapshotChunk wanted) {
    boolean refused = sentToEnd && wanted.offset() == 0;
    return position.equals(wanted.position()) && !refused;
  }

  boolean isOf(LogPosition snapshot) {
    return position.equals(snapshot);
  }

  /** Returns whether nothing was sent since this was last asked. */
  boolean isIdle() {
    boolean isIdle = !isUsed;
    isUsed = false;
    return isIdle;
  }

  /**
   * Gives {@code send} the chunks that follow what the follower holds and were not sent yet, as
   * long as no more than {@code windowBytes} are under way and the budget has room. A follower that
   * wants the same again, or less than before, has lost something, and gets one chunk until it
   * holds that.
   */
  void send(
      SendSnapshotChunk wanted, int maxBytes, long windowBytes, Consumer<InstallSnapshot> send)
      throws IOException {
    isUsed = true;
    long offset = source.has(wanted.offset()) ? wanted.offset() : 0;
    boolean isLost = offset <= wantedLast;
    sentOffset = offset < wantedLast ? offset : sentOffset;
    wantedLast = offset;
    long end = offset + (isLost ? 1 : windowBytes);
    nextOffset = isLost ? offset : Math.max(nextOffset, offset);
    source.forgetBefore(offset);
    keepAtMost(Math.max(0, sentOffset - offset - maxBytes));
    while (nextOffset < end && source.has(nextOffset) && makeRoom(nextOffset - offset)) {
      InstallSnapshot chunk = read(wanted, nextOffset, maxBytes);
      nextOffset += chunk.chunk().size();
      sentOffset = Math.max(sentOffset, nextOffset);
      send.accept(chunk);
    }
  }

  /** Returns whether a chunk may follow so many bytes that are under way. */
  private boolean makeRoom(long underWayBytes) {
    if (underWayBytes > takenBytes && budget.take(underWayBytes - takenBytes, underWayBytes)) {
      takenBytes = underWayBytes;
    }
    return underWayBytes <= takenBytes;
  }

  private void keepAtMost(long bytes) {
    if (takenBytes > bytes) {
      budget.giveBack(takenBytes - bytes);
      takenBytes = bytes;
    }
  }

  private InstallSnapshot read(SendSnapshotChunk wanted, long offset, int maxBytes)
      throws IOException {
    byte[] chunk = source.readChunk(offset, maxBytes);
    sentToEnd |= !source.has(offset + chunk.length);
    SnapshotFile file = source.file(position, wanted.members());
    return wanted.message(file, offset, Bytes.wrap(chunk));
  }

  @Override
  public void close() throws IOException {
    keepAtMost(0);
    source.close();
  }
}
