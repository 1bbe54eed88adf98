package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.sharding.internal.proto.store.PassOffset;
import io.troupe.sharding.internal.proto.store.Preface;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The offsets that the leader of one term may promise to leave out. Only that leader knows what it
 * has promised, so the next leader leaves out all of them. Not thread-safe.
 */
public final class Reservation {
  /** Longer reservations need fewer writes, but put a new leader's offsets further ahead. */
  private static final long MAX_TICKS = TimeUnit.SECONDS.toMicros(10);

  /**
   * Offsets that are ahead of the clock grow by one tick for each event, so few ticks last long.
   */
  private static final long MIN_TICKS = 10_000;

  private final ShardKeys keys;
  private final int shards;
  private final Overlay overlay;
  private final Counters counters;
  private long term;
  private long upTo;

  /**
   * @param shards how many there are in all
   */
  public Reservation(ShardKeys keys, int shards, Overlay overlay, Counters counters) {
    this.keys = keys;
    this.shards = shards;
    this.overlay = overlay;
    this.counters = counters;
  }

  /** Takes the numbers that are stored, because the state was replaced. */
  public void read() {
    Optional<ByteBuffer> stored = overlay.get(keys.reservation());
    term = stored.map(bytes -> bytes.getLong(0)).orElse(0L);
    upTo = stored.map(bytes -> bytes.getLong(Long.BYTES)).orElse(0L);
  }

  /** Returns the term of the last preface; 0 if there was none. */
  public long term() {
    return term;
  }

  /** Returns the last offset that is reserved. */
  public long upTo() {
    return upTo;
  }

  /** Keeps the promises of the leader that wrote the preface, and of all leaders before. */
  public void apply(Preface preface) {
    counters.pass(preface.getPromised());
    if (preface.getTerm() != term) {
      counters.pass(upTo);
      term = preface.getTerm();
      store();
    }
  }

  /**
   * Passes an offset, and reserves the next ones if asked. The clock bounds the reservation, so
   * that the leaps of many new leaders do not add up. The offset bounds it too, as the clock may be
   * wrong.
   */
  public void apply(PassOffset pass) {
    counters.pass(pass.getOffset());
    if (pass.getReserveAt() != 0) {
      long now = Counters.ticksAt(pass.getReserveAt()) + counters.shift();
      long ahead = Math.max(0, pass.getOffset() / shards - now);
      upTo = Math.max(upTo, pass.getOffset() + Math.max(MIN_TICKS, MAX_TICKS - ahead) * shards);
      store();
    }
  }

  private void store() {
    overlay.putLongs(keys.reservation(), term, upTo);
  }
}
