package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Optional;

/**
 * Numbers that a shard gives out.
 *
 * <p>Offsets of events grow strictly within a shard, differ between shards, and can be compared
 * across them: a reader that has had all shards pass an offset has seen all events up to it. An
 * offset is {@code ticks * shards + shard}. Ticks follow the clock of whoever wrote the event, in
 * microseconds, but never fall (a hybrid logical clock), so that events of different shards come
 * roughly in the order in which they were written.
 */
public final class Counters {
  private static final long EPOCH = micros("2026-01-01T00:00:00Z");

  /** A clock that is decades ahead must not use up the numbers: 2090. */
  private static final long LATEST = micros("2090-01-01T00:00:00Z");

  private final ShardKeys keys;
  private final int shards;
  private final Overlay overlay;
  private long stream;
  private long ticks;
  private long shift;

  /**
   * @param shards how many there are in all
   */
  public Counters(ShardKeys keys, int shards, Overlay overlay) {
    this.keys = keys;
    this.shards = shards;
    this.overlay = overlay;
  }

  private static long micros(String instant) {
    return Instant.parse(instant).toEpochMilli() * 1000;
  }

  /** Takes the numbers that are stored, because the state was replaced. */
  public void read() {
    Optional<ByteBuffer> stored = overlay.get(keys.counters());
    stream = stored.map(bytes -> bytes.getLong(0)).orElse(0L);
    ticks = stored.map(bytes -> bytes.getLong(Long.BYTES)).orElse(0L);
    shift = overlay.get(keys.clockShift()).map(bytes -> bytes.getLong(0)).orElse(0L);
  }

  /** Returns by how many ticks offsets are ahead of the clock: 0, unless the store was restored. */
  public long shift() {
    return shift;
  }

  /** Has offsets be so many ticks ahead of the clock from now on. See {@code RestoredOffsets}. */
  public void shiftBy(long ticksAhead) {
    shift = ticksAhead;
    overlay.putLongs(keys.clockShift(), shift);
  }

  /** Returns the ticks of a clock, which is in microseconds since 1970. They may be negative. */
  public static long ticksAt(long clock) {
    return Math.min(clock, LATEST) - EPOCH;
  }

  /** Stores the numbers. Call it before the changes that need them are written. */
  public void store() {
    overlay.putLongs(keys.counters(), stream, ticks);
  }

  public int shards() {
    return shards;
  }

  /** Returns how many persistence ids have got a number. */
  long streams() {
    return stream;
  }

  /** Returns a number for a new persistence id, from 1. */
  public long nextStream() {
    stream++;
    return stream;
  }

  /**
   * Returns the offset of the next event, change of a state, or row.
   *
   * @param clock of whoever wrote the event, in microseconds since 1970
   */
  public long nextOffset(long clock) {
    ticks = Math.max(ticks + 1, ticksAt(clock) + shift);
    return ticks * shards + keys.shard();
  }

  /** Returns the time that offsets have reached, in microseconds since 1970. */
  public long clock() {
    return ticks - shift + EPOCH;
  }

  /** Makes all offsets from now on as large as those of an event with this clock. */
  public void advanceTo(long clock) {
    ticks = Math.max(ticks, ticksAt(clock) + shift - 1);
  }

  /** Makes all offsets from now on larger than this one. */
  public void pass(long offset) {
    if (offset > passed()) {
      ticks = offset / shards;
    }
  }

  /** Runs changes that belong to no command. Only commands may move the offsets. */
  public void keepingOffsets(Runnable changes) {
    long before = ticks;
    try {
      changes.run();
    } finally {
      ticks = before;
    }
  }

  /** Returns an offset that all later ones exceed, as all given out so far do not. */
  public long passed() {
    return ticks * shards + shards - 1;
  }
}
