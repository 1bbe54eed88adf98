package io.troupe.sharding.internal.migration.copy.store;

import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.StateRecord;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import troupe.shaded.protobuf.ByteString;

/**
 * The times of the events that a copy is writing. The plan is stored before the events. If the copy
 * is killed when only some shards have them, the next copy gives the missing events their planned
 * times, and so their places between the others. Methods block. Not thread-safe.
 */
final class BatchPlan {
  /** A shard takes one microsecond for an event, and one for skipping deleted events before it. */
  static final int MICROS_OF_EVENT = 2;

  private final StoreRecords store;
  private final NodeRun run;
  private final boolean isKept;

  /** The times that an interrupted copy has planned, by the hashes of its events. */
  private final Map<Long, Long> interrupted = new HashMap<>();

  private long revision;
  private boolean isStored;

  /**
   * @param isKept whether plans are read from the store, and written to it
   */
  BatchPlan(StoreRecords store, NodeRun run, boolean isKept) {
    this.store = store;
    this.run = run;
    this.isKept = isKept;
    if (isKept) {
      store.state(OwnStates.COPY_PLAN).ifPresent(this::read);
    }
  }

  private void read(StateRecord state) {
    revision = state.getRevision();
    isStored = state.hasState();
    LongBuffer numbers = state.getState().getPayload().asReadOnlyByteBuffer().asLongBuffer();
    for (int at = 1; at < numbers.limit(); at++) {
      interrupted.put(numbers.get(at), timeAt(numbers.get(0), at - 1));
    }
  }

  private static long timeAt(long first, int index) {
    return first + (long) MICROS_OF_EVENT * index;
  }

  /** Names an event in a plan: FNV-1a of the id's characters, and then of the sequence number. */
  static long hash(String id, long number) {
    long hash = 0xcbf29ce484222325L;
    for (int at = 0; at <= id.length(); at++) {
      hash = (hash ^ (at < id.length() ? id.charAt(at) : number)) * 0x100000001b3L;
    }
    return hash;
  }

  /** Returns whether an interrupted copy has planned this event. */
  boolean wasInterrupted(long hash) {
    return interrupted.containsKey(hash);
  }

  /**
   * Returns the times of the next batch, in microseconds since 1970. All earlier batches must be
   * written. Either all of the events {@link #wasInterrupted were interrupted}, or none.
   *
   * @param unused gives a time after which no shard has given out offsets
   */
  long[] timesOf(List<Long> hashes, LongSupplier unused) {
    if (wasInterrupted(hashes.get(0))) {
      return hashes.stream().mapToLong(it -> Objects.requireNonNull(interrupted.get(it))).toArray();
    }
    interrupted.clear();
    long first = unused.getAsLong() + 1 + MICROS_OF_EVENT; // the plan takes an offset, too
    if (isKept) {
      write(ChangeState.newBuilder().setState(StoreRecords.ownBytes(encode(first, hashes))));
    }
    return IntStream.range(0, hashes.size()).mapToLong(at -> timeAt(first, at)).toArray();
  }

  static ByteString encode(long first, List<Long> hashes) {
    ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES * (1 + hashes.size())).putLong(first);
    hashes.forEach(bytes::putLong);
    return ByteString.copyFrom(bytes.flip());
  }

  /** Deletes the plan. All events must be written. */
  void delete() {
    if (isStored) {
      write(ChangeState.newBuilder());
    }
  }

  /** The state has no timestamp, as that would move the offsets of its shard beyond the plan. */
  private void write(ChangeState.Builder change) {
    change
        .setPersistenceId(OwnStates.COPY_PLAN)
        .setRevision(++revision)
        .setChange(run.newRequest());
    store.changeOwn(change);
    isStored = change.hasState();
  }
}
