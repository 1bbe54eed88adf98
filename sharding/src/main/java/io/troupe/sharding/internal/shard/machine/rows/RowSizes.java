package io.troupe.sharding.internal.shard.machine.rows;

import io.troupe.sharding.internal.base.RowLimits;
import io.troupe.sharding.internal.proto.rows.Rows;
import java.util.Optional;

/**
 * The shard's own check that each row fits into an answer. Whoever writes checks the exact {@link
 * RowLimits}, and tells the user; these bounds are wider, and all replicas must have the same.
 */
final class RowSizes {
  private static final int MAX_NAME_BYTES = 2 * RowLimits.MAX_NAME_BYTES;
  private static final int MAX_ROW_BYTES = RowLimits.MAX_OBJECT_BYTES + 4 * MAX_NAME_BYTES;

  private RowSizes() {}

  /** Returns what is too large, if anything is. */
  static Optional<String> excess(String persistenceId, Rows rows) {
    if (persistenceId.length() > MAX_NAME_BYTES
        || rows.getKey().getSerializedSize() > MAX_NAME_BYTES) {
      return Optional.of("the id or the key has more than " + RowLimits.MAX_NAME_BYTES + " bytes");
    } else if (rows.getSendsCount() + rows.getTimersCount() > RowLimits.MAX_ROWS) {
      return Optional.of("it has more than " + RowLimits.MAX_ROWS + " outbox messages and timers");
    }
    boolean fits = rows.getReceipt().getSerializedSize() <= MAX_ROW_BYTES;
    for (int i = 0; i < rows.getSendsCount(); i++) {
      fits &= rows.getSends(i).getSerializedSize() <= MAX_ROW_BYTES;
    }
    for (int i = 0; i < rows.getTimersCount(); i++) {
      fits &= rows.getTimers(i).getSerializedSize() <= MAX_ROW_BYTES;
    }
    return fits
        ? Optional.empty()
        : Optional.of(
            "its reply, an outbox message or a timer has more than "
                + RowLimits.MAX_OBJECT_BYTES
                + " bytes");
  }
}
