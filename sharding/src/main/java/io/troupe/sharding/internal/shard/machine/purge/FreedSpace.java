package io.troupe.sharding.internal.shard.machine.purge;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.base.DiskRoom;
import io.troupe.sharding.internal.shard.machine.blocks.DeadEvents;
import io.troupe.sharding.internal.shard.machine.blocks.EventLog;
import io.troupe.sharding.internal.shard.machine.storage.Digest;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives back the space of deleted data, once that is worth a sweep of the {@link DeadEvents} and a
 * compaction. The count is stored, so that it outlives a restart. Each replica has its own. Not
 * thread-safe.
 */
public final class FreedSpace {
  /** Less than this is left to the database's own compactions. */
  private static final long MIN_BYTES_TO_COMPACT = 1 << 20;

  /** A compaction rewrites the shard, so it must free at least one part in so many. */
  private static final int SHARE_TO_COMPACT = 4;

  private static final int SHARE_ON_LOW_DISK = 64;

  /** The count is stored again when it has grown by so much. */
  private static final long BYTES_TO_STORE = 16 << 10;

  private final ShardKeys keys;
  private final StateDatabase database;
  private final Overlay overlay;
  private final Digest digest;
  private final EventLog log;
  private final DeadEvents dead;
  private final Supplier<DiskRoom> room;

  /** These are values of {@link Overlay#freedBytes}; below 0 for what an earlier machine freed. */
  private long compactedBytes;

  private long consideredBytes;
  private long storedBytes;

  /** The bytes that the last compaction was to free, and the size of the shard before it. */
  private long requestedBytes;

  private long sizeAtRequest;

  /** Whether that compaction was requested before a restart, which may have cancelled it. */
  private boolean mayBeCancelled;

  private DeadEvents.@Nullable Sweep sweep;

  /** The value of {@link Overlay#freedBytes} when the sweep began. */
  private long sweptBytes;

  public FreedSpace(
      ShardKeys keys,
      StateDatabase database,
      Overlay overlay,
      Digest digest,
      EventLog log,
      DeadEvents dead,
      Supplier<DiskRoom> room) {
    this.log = log;
    this.dead = dead;
    this.room = room;
    this.keys = keys;
    this.database = database;
    this.overlay = overlay;
    this.digest = digest;
  }

  /** Takes the count that is stored. */
  public void read() {
    ByteBuffer stored =
        overlay.get(keys.freed()).orElseGet(() -> ByteBuffer.allocate(3 * Long.BYTES));
    storedBytes = overlay.freedBytes();
    compactedBytes = storedBytes - stored.getLong();
    consideredBytes = compactedBytes;
    requestedBytes = stored.getLong();
    sizeAtRequest = stored.getLong();
    mayBeCancelled = requestedBytes > 0;
    sweep = null;
  }

  /** Stores the count if it has grown. Call it before the overlay is written. */
  public void store() {
    if (overlay.freedBytes() - storedBytes >= BYTES_TO_STORE) {
      put();
    }
  }

  /** A shard at level 1 has only the keys that release 58752d80 knows. */
  private void put() {
    if (digest.isKept()) {
      storedBytes = overlay.freedBytes();
      overlay.putLongs(keys.freed(), storedBytes - compactedBytes, requestedBytes, sizeAtRequest);
    }
  }

  /** Returns whether {@link #reclaimIfWorthwhile} has something to decide or to do. */
  boolean hasWork() {
    return isSweeping()
        || mayBeCancelled
        || isUrgent()
        || overlay.freedBytes() - consideredBytes >= MIN_BYTES_TO_COMPACT;
  }

  /** At the disk's reserve, an operator must get back what was deleted, whatever that costs. */
  private boolean isUrgent() {
    return room.get() == DiskRoom.SHORT && overlay.freedBytes() - compactedBytes >= BYTES_TO_STORE;
  }

  boolean isSweeping() {
    return sweep != null;
  }

  /**
   * @param write writes the overlay
   */
  void reclaimIfWorthwhile(Runnable write) {
    if (sweep == null) {
      decide();
    }
    if (sweep == null) {
      return;
    }
    boolean isSwept = sweep.step();
    write.run();
    if (isSwept) {
      sweep = null;
      dead.read();
      requestedBytes = Math.max(1, sweptBytes - compactedBytes);
      compactedBytes = sweptBytes;
      sizeAtRequest = keys.sizeIn(database);
      put();
      compact();
    } else if (room.get()
        != DiskRoom.AMPLE) { // the disk may lack room for the old and the new blocks
      compact(keys.allBlocks());
    }
  }

  /**
   * A compaction that may have been cancelled is repeated once, unless the shard has shrunk. While
   * the disk is short of room, it is repeated after each restart.
   */
  private void decide() {
    consideredBytes = overlay.freedBytes();
    long freed = consideredBytes - compactedBytes;
    int share = room.get() == DiskRoom.AMPLE ? SHARE_TO_COMPACT : SHARE_ON_LOW_DISK;
    if (isUrgent()
        || (freed >= MIN_BYTES_TO_COMPACT && freed >= unpackedSize() / share)
        || (mayBeCancelled && room.get() == DiskRoom.SHORT)) {
      sweep = dead.sweep(_ -> true);
      sweptBytes = consideredBytes;
    } else if (mayBeCancelled) {
      if (keys.sizeIn(database) >= sizeAtRequest - Math.min(requestedBytes, sizeAtRequest) / 2) {
        compact();
      }
      requestedBytes = 0;
      put();
    }
    mayBeCancelled = false;
  }

  /** Deleted events count with the size that they had before they were packed. */
  private long unpackedSize() {
    return log.clearBytes()
        + database.approximateBytes(keys.all(), ShardKeys.afterAllWith(keys.all()));
  }

  private void compact() {
    keys.prefixes().forEach(this::compact);
  }

  private void compact(byte[] prefix) {
    database.compact(prefix, ShardKeys.afterAllWith(prefix));
  }
}
