package io.troupe.persistence;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.apache.pekko.annotation.InternalApi;

/** An input stream over bytes that are got chunk by chunk. */
@InternalApi
public abstract class ChunkStream extends InputStream {
  private ByteBuffer chunk = ByteBuffer.allocate(0);

  /** Returns the bytes that follow the last chunk; none at the end. */
  protected abstract ByteBuffer nextChunk() throws IOException;

  @Override
  public final int read() throws IOException {
    return hasMore() ? chunk.get() & 0xff : -1;
  }

  @Override
  public final int read(byte[] into, int offset, int length) throws IOException {
    if (length > 0 && !hasMore()) {
      return -1;
    }
    int count = Math.min(length, chunk.remaining());
    chunk.get(into, offset, count);
    return count;
  }

  private boolean hasMore() throws IOException {
    if (!chunk.hasRemaining()) {
      chunk = nextChunk();
    }
    return chunk.hasRemaining();
  }
}
