package io.troupe.actors.internal.group.snapshot;

import io.troupe.actors.FrozenState;
import io.troupe.protocols.LogPosition;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * A snapshot of a state on disk that no file is written for: it is read from the state itself, once
 * for its length and checksum and once for each follower. Blocks; one thread at a time.
 */
final class FrozenSnapshot implements Closeable {
  private static final int BUFFER_BYTES = 64 * 1024;

  private final LogPosition position;
  private final FrozenState state;
  private final long length;
  private final int checksum;
  private boolean isUsed = true;

  /**
   * Reads the state once.
   *
   * @param position the name of the snapshot; the state may be a later one
   * @param onProgress runs after each piece
   */
  FrozenSnapshot(LogPosition position, FrozenState state, Runnable onProgress) throws IOException {
    this.position = position;
    this.state = state;
    CRC32C crc = new CRC32C();
    long read = 0;
    try (InputStream in = newStream()) {
      byte[] buffer = new byte[BUFFER_BYTES];
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        crc.update(buffer, 0, count);
        read += count;
        onProgress.run();
      }
    }
    this.length = read;
    this.checksum = (int) crc.getValue();
  }

  private InputStream newStream() throws IOException {
    InputStream header = new ByteArrayInputStream(SnapshotFiles.header(position));
    return new SequenceInputStream(header, state.newStream());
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
    return new Source(newStream());
  }

  private final class Source implements SnapshotSource {
    private final TreeMap<Long, byte[]> recent = new TreeMap<>();
    private InputStream in;
    private long next;

    private Source(InputStream in) {
      this.in = in;
    }

    @Override
    public long length() {
      return length;
    }

    @Override
    public int checksum() {
      return checksum;
    }

    @Override
    public ByteBuffer readChunk(long offset, int maxBytes) throws IOException {
      isUsed = true;
      Optional<byte[]> again = Optional.ofNullable(recent.get(offset));
      return ByteBuffer.wrap(again.isPresent() ? again.get() : read(offset, maxBytes));
    }

    private byte[] read(long offset, int maxBytes) throws IOException {
      if (offset != next) {
        in.close();
        in = newStream();
        in.skipNBytes(offset);
        recent.clear();
      }
      byte[] chunk = in.readNBytes(maxBytes);
      next = offset + chunk.length;
      recent.put(offset, chunk);
      return chunk;
    }

    @Override
    public void forgetBefore(long offset) {
      recent.headMap(offset).clear();
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }
}
