package io.troupe.sharding.internal.shard.machine;

import io.troupe.persistence.ChunkStream;
import io.troupe.persistence.database.StateDatabase.Frozen;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A shard's whole state as {@link Transfer} describes it, read as needed. */
final class ShardStream extends ChunkStream {
  private static final int CHUNK_BYTES = 128 << 10;

  private final byte[] shard;
  private final Frozen frozen;

  /** Is used again for each chunk. */
  private ByteBuffer chunk = ByteBuffer.allocate(0);

  private byte[] next;
  private boolean isEnd;

  /**
   * @param shard what all keys of the shard begin with
   */
  ShardStream(byte[] shard, Frozen frozen) {
    this.shard = shard;
    this.frozen = frozen;
    this.next = shard;
  }

  @Override
  protected ByteBuffer nextChunk() {
    chunk.clear();
    if (!isEnd) {
      isEnd = true;
      frozen.scan(next, this::add);
      if (isEnd) {
        withRoomFor(Integer.BYTES).putInt(-1);
      }
    }
    return chunk.flip();
  }

  /** Returns whether the next entry belongs to the same chunk. */
  private boolean add(byte[] key, ByteBuffer value) {
    if (!ShardKeys.hasPrefix(key, shard)) {
      return false;
    }
    int keyLength = key.length - shard.length;
    withRoomFor(2 * Integer.BYTES + keyLength + value.remaining())
        .putInt(keyLength)
        .put(key, shard.length, keyLength)
        .putInt(value.remaining())
        .put(value);
    if (chunk.position() < CHUNK_BYTES) {
      return true;
    }
    isEnd = false;
    next = Arrays.copyOf(key, key.length + 1);
    return false;
  }

  private ByteBuffer withRoomFor(int bytes) {
    if (chunk.remaining() < bytes) {
      chunk = ByteBuffer.allocate(2 * chunk.position() + bytes).put(chunk.flip());
    }
    return chunk;
  }
}
