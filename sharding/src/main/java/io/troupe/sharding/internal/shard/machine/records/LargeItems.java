package io.troupe.sharding.internal.shard.machine.records;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import troupe.shaded.protobuf.MessageLite;

/**
 * The items that are being read in pieces from this node's shards, so that each is read from the
 * disk once and not for each piece. An item stays until its last piece is read, or until nobody has
 * asked for it between two calls of {@link #dropUnused}. Thread-safe.
 */
public final class LargeItems {
  /** The time between two calls of {@link #dropUnused}. */
  public static final Duration MAX_IDLE = Duration.ofSeconds(10);

  private record Key(int shard, MessageLite ofItem) {}

  private final Map<Key, ByteBuffer> values = new HashMap<>();
  private final Set<Key> used = new HashSet<>();
  private long freeBytes;

  /**
   * @param maxBytes of all items together; further ones are not kept
   */
  public LargeItems(long maxBytes) {
    this.freeBytes = maxBytes;
  }

  /** Returns an item by the request for it, if it is kept. */
  public synchronized Optional<ByteBuffer> get(int shard, MessageLite ofItem) {
    Key key = new Key(shard, ofItem);
    Optional<ByteBuffer> value = Optional.ofNullable(values.get(key));
    value.ifPresent(found -> used.add(key));
    return value.map(ByteBuffer::duplicate);
  }

  /** Keeps an item, if there is room. */
  public synchronized void keep(int shard, MessageLite ofItem, ByteBuffer value) {
    Key key = new Key(shard, ofItem);
    if (value.remaining() <= freeBytes && values.putIfAbsent(key, value.duplicate()) == null) {
      freeBytes -= value.remaining();
      used.add(key);
    }
  }

  /** The last piece of an item was read. */
  public synchronized void drop(int shard, MessageLite ofItem) {
    drop(new Key(shard, ofItem));
  }

  private void drop(Key key) {
    ByteBuffer value = values.remove(key);
    freeBytes += value == null ? 0 : value.remaining();
    used.remove(key);
  }

  /** Drops the items whose readers have gone away. */
  public synchronized void dropUnused() {
    values.keySet().stream().filter(key -> !used.contains(key)).toList().forEach(this::drop);
    used.clear();
  }
}
