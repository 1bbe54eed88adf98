package io.troupe.actors.internal.group.snapshot;

import io.troupe.persistence.DurableFile;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.SnapshotFile;
import java.io.Closeable;
import java.io.IOException;

/** The bytes of a snapshot that is sent to one follower. Blocks. */
interface SnapshotSource extends Closeable {
  /**
   * Returns whether a byte is known to be at {@code offset}, as it is behind any chunk but the
   * last.
   */
  boolean has(long offset);

  /** Returns the name of these bytes, as far as the chunks that were read tell it. */
  SnapshotFile file(LogPosition position, Members members);

  /** Returns from one to {@code maxBytes} bytes from an offset that it {@link #has}. */
  byte[] readChunk(long offset, int maxBytes) throws IOException;

  /** Frees the memory of the bytes before {@code offset}, which the follower holds. */
  default void forgetBefore(long offset) {}

  /** Returns the bytes of a file, which is closed with them. */
  static SnapshotSource of(DurableFile file) {
    return new SnapshotSource() {
      @Override
      public boolean has(long offset) {
        return offset < file.length();
      }

      @Override
      public SnapshotFile file(LogPosition position, Members members) {
        return new SnapshotFile(position, members, file.length(), file.checksum());
      }

      @Override
      public byte[] readChunk(long offset, int maxBytes) throws IOException {
        return file.readChunk(offset, maxBytes).array();
      }

      @Override
      public void close() throws IOException {
        file.close();
      }
    };
  }
}
