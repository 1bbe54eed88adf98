package io.troupe.actors.internal.group.snapshot;

import io.troupe.actors.FrozenState;
import io.troupe.actors.internal.group.snapshot.rolling.MeasuredState;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.SnapshotFile;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.io.SequenceInputStream;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a state on disk that no file is written for: it is read from the state itself, once
 * for each follower. The last chunk brings its length and checksum. Blocks; one thread at a time.
 */
final class FrozenSnapshot implements Closeable {
  private static final int SKIP_BYTES = 64 << 10;

  private final LogPosition position;
  private final FrozenState state;
  private final long stream;
  private final long guessedBytes;
  private @Nullable MeasuredState measured;

  /** The last offset at which a byte is known to be. */
  private long lastKnown;

  private boolean isUsed = true;

  /**
   * @param position the name of the snapshot; the state may be a later one
   * @param stream differs from that of all other frozen states of the group; not 0
   * @param guessedBytes about how long the state is; 0 if that is not known
   */
  FrozenSnapshot(LogPosition position, FrozenState state, long stream, long guessedBytes) {
    this.position = position;
    this.state = state;
    this.stream = stream;
    this.guessedBytes = guessedBytes;
  }

  /** Returns all bytes, from their start. */
  InputStream newStream() throws IOException {
    InputStream header = new ByteArrayInputStream(SnapshotFiles.header(position));
    return new SequenceInputStream(header, state.newStream());
  }

  /** Has each chunk name this length and checksum, in place of the stream. */
  void nameBy(MeasuredState whole) {
    measured = whole;
    lastKnown = whole.lengthBytes() - 1;
  }

  /** Returns whether nothing was read since this was last asked. */
  boolean isIdle() {
    boolean isIdle = !isUsed;
    isUsed = false;
    return isIdle;
  }

  @Override
  public void close() {
    state.close();
  }

  /** Returns the snapshot for one follower. It keeps what is under way, to send it again. */
  SnapshotSource newSource() throws IOException {
    return new Source(new PushbackInputStream(newStream()));
  }

  private final class Source implements SnapshotSource {
    private final TreeMap<Long, byte[]> recent = new TreeMap<>();

    /** Of the bytes before {@link #next}. */
    private final CRC32C crc = new CRC32C();

    private PushbackInputStream in;
    private long next;
    private boolean isAtEnd;

    private Source(PushbackInputStream in) {
      this.in = in;
    }

    @Override
    public boolean has(long offset) {
      return offset <= lastKnown;
    }

    @Override
    public SnapshotFile file(LogPosition at, Members members) {
      if (measured != null) {
        return new SnapshotFile(at, members, measured.lengthBytes(), measured.checksum());
      }
      return isAtEnd
          ? new SnapshotFile(at, members, next, (int) crc.getValue(), stream, false)
          : new SnapshotFile(at, members, Math.max(guessedBytes, lastKnown + 1), 0, stream, true);
    }

    @Override
    public byte[] readChunk(long offset, int maxBytes) throws IOException {
      isUsed = true;
      Map.Entry<Long, byte[]> kept = recent.floorEntry(offset);
      if (kept != null && offset < next) {
        int from = (int) (offset - kept.getKey());
        return Arrays.copyOfRange(
            kept.getValue(), from, Math.min(kept.getValue().length, from + maxBytes));
      }
      moveTo(offset);
      byte[] chunk = read(maxBytes);
      recent.put(offset, chunk);
      return chunk;
    }

    private void moveTo(long offset) throws IOException {
      if (offset != next) {
        recent.clear();
      }
      if (offset < next) {
        in.close();
        in = new PushbackInputStream(newStream());
        crc.reset();
        next = 0;
      }
      while (next < offset) {
        read((int) Math.min(SKIP_BYTES, offset - next));
      }
    }

    /** Looks one byte further, so that the last chunk is known as such. */
    private byte[] read(int maxBytes) throws IOException {
      byte[] chunk = new byte[maxBytes];
      int count = in.readNBytes(chunk, 0, maxBytes);
      if (count == 0) {
        throw new IOException("the frozen state is shorter than when it was last read");
      }
      crc.update(chunk, 0, count);
      next += count;
      int following = in.read();
      isAtEnd = following < 0;
      if (!isAtEnd) {
        in.unread(following);
      }
      lastKnown = Math.max(lastKnown, isAtEnd ? next - 1 : next);
      return count == maxBytes ? chunk : Arrays.copyOf(chunk, count);
    }

    @Override
    public void forgetBefore(long offset) {
      recent
          .headMap(offset)
          .entrySet()
          .removeIf(it -> it.getKey() + it.getValue().length <= offset);
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }
}
