package io.troupe.sharding.internal.shard.machine.rows;

import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.RowKeys;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/** The numbers that a shard keeps of its rows. They are stored from its first row on. */
final class RowCounts extends Overlay.Entry {
  /** The numbers, in the order in which they are stored. */
  enum Count {
    RECEIPTS,
    RECEIPTS_EVER,
    NEWEST_RECEIPT,
    SENDS,
    TIMERS,
    UNTRIED,
    TIMED,
    FAILING
  }

  private final Overlay overlay;
  private final long[] numbers = new long[Count.values().length];
  private boolean hasChanged;

  RowCounts(RowKeys keys, Overlay overlay) {
    super(keys.counts());
    this.overlay = overlay;
  }

  /** Takes the numbers that are stored. */
  void read() {
    Optional<ByteBuffer> stored = overlay.get(key());
    Arrays.fill(numbers, 0);
    stored.ifPresent(bytes -> bytes.asLongBuffer().get(numbers));
    hasChanged = stored.isPresent();
  }

  @SuppressWarnings("EnumOrdinal") // the order is the format
  long get(Count count) {
    return numbers[count.ordinal()];
  }

  @SuppressWarnings("EnumOrdinal")
  void add(Count count, long difference) {
    numbers[count.ordinal()] += difference;
    hasChanged = true;
    overlay.put(this);
  }

  /** Has the rows reported again, although no number has changed. */
  void noteChange() {
    hasChanged = true;
  }

  /** Returns whether a number was changed or read after the last call. */
  boolean takeHasChanged() {
    boolean had = hasChanged;
    hasChanged = false;
    return had;
  }

  @Override
  protected byte[] value() {
    ByteBuffer value = ByteBuffer.allocate(valueBytes());
    value.asLongBuffer().put(numbers);
    return value.array();
  }

  @Override
  protected int valueBytes() {
    return numbers.length * Long.BYTES;
  }
}
