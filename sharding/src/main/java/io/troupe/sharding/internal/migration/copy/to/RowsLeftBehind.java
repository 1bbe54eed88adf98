package io.troupe.sharding.internal.migration.copy.to;

import io.troupe.sharding.internal.migration.copy.core.TypeFilter;
import io.troupe.sharding.internal.migration.export.Scope;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import java.util.ArrayList;
import java.util.List;

/** Counts the keys, sends and timers of a copy, which no other plugin can hold. */
public final class RowsLeftBehind {
  private final TypeFilter types;
  private final boolean mayWait;
  private long keys;
  private long sends;
  private long timers;

  /** These count among the timers, too. */
  private long calls;

  /**
   * @param mayWait whether the user lets waiting sends and timers stay behind
   */
  public RowsLeftBehind(TypeFilter types, boolean mayWait) {
    this.mayWait = mayWait;
    this.types = types;
  }

  /** Sees a record of any type. A send counts if its sender or its receiver is copied. */
  public void add(BackupRecord record) {
    DeliveryId send = record.getDelivery().getId();
    if (!types.includes(Scope.idOf(record))
        && !(send.hasReceiver() && types.includes(send.getReceiver()))) {
      return;
    }
    keys += record.hasReceipt() ? 1 : 0;
    sends += record.getDelivery().getId().hasReceiver() ? 1 : 0;
    timers += record.getDelivery().getId().hasTimer() ? 1 : 0;
    calls += record.getDelivery().hasCall() ? 1 : 0;
  }

  public void requireNoneWaiting() {
    if (!mayWait && sends + timers > 0) {
      throw new Refusal(
          "other plugins cannot hold the %s that wait: copy again when they have taken effect, or"
                  .formatted(waiting())
              + " leave them behind with --leave-sends-and-timers (leaveSendsAndTimers)");
    }
  }

  private String waiting() {
    return calls == 0
        ? counted(sends, "outbox message") + " and " + counted(timers, "timer")
        : "%s, %s and %s"
            .formatted(
                counted(sends, "outbox message"),
                counted(timers - calls, "timer"),
                counted(calls, "call"));
  }

  private static String counted(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  /** Returns sentences that say what a copy lacks. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    if (sends + timers > 0) {
      warnings.add("left behind: " + waiting() + ", which take effect only in this cluster");
    }
    if (keys > 0) {
      warnings.add(
          "left behind: "
              + counted(keys, "idempotency key")
              + ". On the other plugins, a repeated command takes effect again");
    }
    return warnings;
  }
}
