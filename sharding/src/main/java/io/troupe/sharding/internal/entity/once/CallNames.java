package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.proto.rows.RowsOrBuilder;
import io.troupe.sharding.internal.proto.rows.TimerChange;
import java.util.HashSet;
import java.util.Set;

/** The names that tell the calls of one write apart. */
public final class CallNames {
  private CallNames() {}

  /** Returns the name that the application has given; empty for a call that its key names. */
  static String ownNameOf(TimerChange timer) {
    return timer.getName().equals(timer.getCall().getKey()) ? "" : timer.getName();
  }

  /**
   * Checks a write that a timer, a send or a call has caused.
   *
   * @throws IllegalArgumentException if it has two calls of one kind without a name
   */
  public static void require(RowsOrBuilder write) {
    Set<String> kinds = new HashSet<>();
    for (TimerChange timer : write.getTimersList()) {
      if (timer.hasCall() && ownNameOf(timer).isEmpty() && !kinds.add(timer.getCall().getKind())) {
        throw new IllegalArgumentException(
            ("a write that a timer, an outbox message or a call has caused makes several calls %s"
                 + " without a name, and a restore could exchange their keys: name each after what"
                 + " it is for, as in out.call(\"fee-\" + member + \"-\" + month, call, request)")
                .formatted(timer.getCall().getKind()));
      }
    }
  }
}
