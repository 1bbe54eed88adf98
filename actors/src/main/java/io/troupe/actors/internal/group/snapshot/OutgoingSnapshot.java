package io.troupe.actors.internal.group.snapshot;

import io.troupe.actors.internal.common.ByteBudget;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.raft.Output.SendSnapshotChunk;
import io.troupe.protocols.raft.RaftMessage.InstallSnapshot;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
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
    long offset = wanted.offset() < source.length() ? wanted.offset() : 0;
    boolean isLost = offset <= wantedLast;
    sentOffset = offset < wantedLast ? offset : sentOffset;
    wantedLast = offset;
    long end = Math.min(source.length(), offset + (isLost ? 1 : windowBytes));
    nextOffset = isLost ? offset : Math.max(nextOffset, offset);
    source.forgetBefore(offset);
    keepAtMost(Math.max(0, sentOffset - offset - maxBytes));
    while (nextOffset < end && makeRoom(nextOffset - offset, maxBytes)) {
      InstallSnapshot chunk = read(wanted, nextOffset, maxBytes);
      nextOffset += chunk.chunk().size();
      sentOffset = Math.max(sentOffset, nextOffset);
      send.accept(chunk);
    }
  }

  /** Returns whether a chunk may follow so many bytes that are under way. */
  private boolean makeRoom(long underWayBytes, int chunkBytes) {
    if (underWayBytes > takenBytes && budget.take(chunkBytes, underWayBytes)) {
      takenBytes += chunkBytes;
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
    ByteBuffer bytes = source.readChunk(offset, maxBytes);
    byte[] chunk = new byte[bytes.remaining()];
    bytes.get(chunk);
    sentToEnd |= offset + chunk.length == source.length();
    return wanted.message(source.length(), source.checksum(), offset, Bytes.wrap(chunk));
  }

  @Override
  public void close() throws IOException {
    keepAtMost(0);
    source.close();
  }
}
