package io.troupe.sharding.internal.shard.machine;

import io.troupe.persistence.ChunkStream;
import io.troupe.persistence.database.StateDatabase.Frozen;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A shard's whole state as {@link Transfer} describes it, read as needed. */
final class ShardStream extends ChunkStream {
  private static final int CHUNK_BYTES = 1 << 20;

  private final byte[] shard;
  private final Frozen frozen;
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
    ByteArrayOutputStream chunk = new ByteArrayOutputStream();
    if (!isEnd) {
      isEnd = true;
      frozen.scan(next, (key, value) -> add(chunk, key, value));
      if (isEnd) {
        writeInt(chunk, -1);
      }
    }
    return ByteBuffer.wrap(chunk.toByteArray());
  }

  /** Returns whether the next entry belongs to the same chunk. */
  private boolean add(ByteArrayOutputStream chunk, byte[] key, ByteBuffer value) {
    if (!ShardKeys.hasPrefix(key, shard)) {
      return false;
    }
    writeInt(chunk, key.length - shard.length);
    chunk.write(key, shard.length, key.length - shard.length);
    byte[] bytes = new byte[value.remaining()];
    value.get(bytes);
    writeInt(chunk, bytes.length);
    chunk.writeBytes(bytes);
    if (chunk.size() < CHUNK_BYTES) {
      return true;
    }
    isEnd = false;
    next = Arrays.copyOf(key, key.length + 1);
    return false;
  }

  private static void writeInt(ByteArrayOutputStream chunk, int number) {
    chunk.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
  }
}
