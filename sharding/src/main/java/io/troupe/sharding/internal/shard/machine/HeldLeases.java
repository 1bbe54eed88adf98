package io.troupe.sharding.internal.shard.machine;

import io.troupe.sharding.internal.proto.lease.LeaseRecord;
import io.troupe.sharding.internal.proto.store.StateRecord;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;
import troupe.shaded.protobuf.InvalidProtocolBufferException;

/**
 * Pekko's leases that have a holder in this node's replica of a shard, and since when each is
 * unchanged, by the monotonic clock. That time begins after the holder has sent its write, so a
 * lease expires here later than for its holder. Thread-safe.
 */
public final class HeldLeases {
  /** The version of a {@link LeaseRecord}. */
  public static final int VERSION = 1;

  public static final LeaseRecord FREE = LeaseRecord.newBuilder().setVersion(VERSION).build();

  /** One write of a holder, and when this replica got it. */
  public record Held(String id, StateRecord state, Duration timeout, long sinceNanos) {}

  private final LongSupplier clock;
  private final Map<String, Held> held = new ConcurrentSkipListMap<>();

  HeldLeases(LongSupplier clock) {
    this.clock = clock;
  }

  void onStored(String id, StateRecord state) {
    LeaseRecord lease = leaseIn(state);
    if (lease.getVersion() == VERSION && lease.getHolder() != 0) {
      held.put(
          id, new Held(id, state, Duration.ofMillis(lease.getTimeoutMillis()), clock.getAsLong()));
    } else {
      held.remove(id);
    }
  }

  /** A state that is no lease is left alone. An owner that reads it gets an error. */
  private static LeaseRecord leaseIn(StateRecord state) {
    try {
      return LeaseRecord.parseFrom(state.getState().getPayload());
    } catch (InvalidProtocolBufferException noLease) {
      return FREE;
    }
  }

  void clear() {
    held.clear();
  }

  /** Returns a view, by id. */
  public Collection<Held> all() {
    return held.values();
  }

  /** Returns the time until a lease expires, which is negative once it has. */
  public Duration timeLeft(Held lease) {
    return lease.timeout().minusNanos(clock.getAsLong() - lease.sinceNanos());
  }

  /** Returns whether this replica has had a write of a lease for longer than its timeout. */
  public boolean hasExpired(String id, long change) {
    Held lease = held.get(id);
    return lease != null && lease.state().getChange() == change && timeLeft(lease).isNegative();
  }
}
