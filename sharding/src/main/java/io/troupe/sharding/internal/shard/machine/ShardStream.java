package io.troupe.sharding.internal.shard.machine;

import io.troupe.persistence.database.StateDatabase.Frozen;
import io.troupe.sharding.internal.shard.machine.storage.EntryStream;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;

/** A shard's whole state as {@link Transfer} describes it, read as needed. */
final class ShardStream extends EntryStream {
  private final Frozen frozen;
  private final Deque<byte[]> prefixes;
  private byte[] next;
  private boolean hasBegun;

  ShardStream(ShardKeys keys, Frozen frozen) {
    this.frozen = frozen;
    this.prefixes = new ArrayDeque<>(keys.prefixes());
    this.next = prefixes.getFirst();
  }

  @Override
  protected boolean addMore() {
    if (!hasBegun) {
      hasBegun = true;
      addMark(Transfer.WITH_BLOCKS);
    }
    frozen.scan(next, this::addIfNext);
    if (hasRoom()) {
      addMark(END);
      prefixes.removeFirst();
      next = Objects.requireNonNullElse(prefixes.peekFirst(), next);
    }
    return !prefixes.isEmpty();
  }

  private boolean addIfNext(byte[] key, ByteBuffer value) {
    if (!ShardKeys.hasPrefix(key, prefixes.getFirst())) {
      return false;
    }
    add(key, value);
    if (!hasRoom()) {
      next = ShardKeys.after(key);
    }
    return hasRoom();
  }
}
