package io.troupe.sharding.internal.shard.machine.storage;

import io.troupe.persistence.ChunkStream;
import java.nio.ByteBuffer;

/**
 * The entries of a shard's snapshot, made as they are read: each key without the shard's prefix,
 * and each value, after its length (4).
 */
public abstract class EntryStream extends ChunkStream {
  /** Stands in the place of a key's length, and ends the entries of one prefix. */
  public static final int END = -1;

  private static final int CHUNK_BYTES = 256 << 10;

  /** Is used again for each chunk. */
  private ByteBuffer chunk = ByteBuffer.allocate(0);

  private boolean hasMore = true;

  /** Adds some entries, or none, and returns whether more may follow. */
  protected abstract boolean addMore();

  @Override
  protected final ByteBuffer nextChunk() {
    chunk.clear();
    while (hasMore && hasRoom()) {
      hasMore = addMore();
    }
    return chunk.flip();
  }

  /** Returns whether the next entry belongs to the same chunk. */
  protected final boolean hasRoom() {
    return chunk.position() < CHUNK_BYTES;
  }

  protected final void add(byte[] key, ByteBuffer value) {
    int keyLength = key.length - Integer.BYTES;
    withRoomFor(2 * Integer.BYTES + keyLength + value.remaining())
        .putInt(keyLength)
        .put(key, Integer.BYTES, keyLength)
        .putInt(value.remaining())
        .put(value);
  }

  /** Adds a negative number in the place of a key's length. */
  protected final void addMark(int mark) {
    withRoomFor(Integer.BYTES).putInt(mark);
  }

  private ByteBuffer withRoomFor(int bytes) {
    if (chunk.remaining() < bytes) {
      chunk = ByteBuffer.allocate(2 * chunk.position() + bytes).put(chunk.flip());
    }
    return chunk;
  }
}
