package io.troupe.actors.internal.group.snapshot;

import io.troupe.persistence.DurableFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/** The bytes of a snapshot that is sent to one follower. Blocks. */
interface SnapshotSource extends Closeable {
  /** Returns how many bytes there are. */
  long length();

  /** Returns the CRC-32C of all of them. */
  int checksum();

  /** Returns up to {@code maxBytes} bytes from {@code offset} on; fewer only at the end. */
  ByteBuffer readChunk(long offset, int maxBytes) throws IOException;

  /** Frees the memory of the bytes before {@code offset}, which the follower holds. */
  default void forgetBefore(long offset) {}

  /** Returns the bytes of a file, which is closed with them. */
  static SnapshotSource of(DurableFile file) {
    return new SnapshotSource() {
      @Override
      public long length() {
        return file.length();
      }

      @Override
      public int checksum() {
        return file.checksum();
      }

      @Override
      public ByteBuffer readChunk(long offset, int maxBytes) throws IOException {
        return file.readChunk(offset, maxBytes);
      }

      @Override
      public void close() throws IOException {
        file.close();
      }
    };
  }
}
