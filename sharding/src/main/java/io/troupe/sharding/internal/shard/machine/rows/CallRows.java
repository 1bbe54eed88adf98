package io.troupe.sharding.internal.shard.machine.rows;

import io.troupe.sharding.internal.proto.rows.Call;
import io.troupe.sharding.internal.proto.rows.CallOutcome;
import io.troupe.sharding.internal.proto.rows.CallPause;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.FailedAttempt;

/**
 * The changes of a call's row. A call is a timer whose command is a request, until the command of
 * its outcome takes that place.
 */
public final class CallRows {
  private CallRows() {}

  /** Returns whether a delivery is a call that has no outcome yet. */
  public static boolean isOpen(Delivery delivery) {
    return delivery.hasCall() && !delivery.getCall().getHasOutcome();
  }

  /** Returns whether a call gets no further attempt of its function, whatever its policy says. */
  public static boolean isGivenUp(Delivery call) {
    return !call.getCall().getGivenUp().isEmpty();
  }

  /**
   * Ends the pause of a call. One that an import holds back stays as that import has left it.
   *
   * @param offset by which an increment of a backup finds the change
   */
  static Delivery givenUp(Delivery call, String why, long offset) {
    Delivery.Builder after = call.toBuilder().setCall(call.getCall().toBuilder().setGivenUp(why));
    return (call.getHeld() == 0 ? after.clearNextAttempt().setConfirmed(offset) : after).build();
  }

  /** Ends the pause of a call, whose function then runs also if its last result was unusable. */
  static Delivery dueNow(Delivery call) {
    CallPause counts = countsOf(call).build();
    Call.Builder after = call.getCall().toBuilder().clearPause();
    return call.toBuilder()
        .clearNextAttempt()
        .setCall(counts.getSerializedSize() == 0 ? after : after.setPause(counts))
        .build();
  }

  /** Returns a pause that has only the counts of the call's last pause. */
  public static CallPause.Builder countsOf(Delivery call) {
    CallPause last = call.getCall().getPause();
    return CallPause.newBuilder()
        .setWithoutAttempt(last.getWithoutAttempt())
        .setNamedPauses(last.getNamedPauses());
  }

  /** Returns a timer that is due, and has not failed. */
  static Delivery withOutcome(Delivery call, CallOutcome outcome, long offset) {
    return Delivery.newBuilder()
        .setId(call.getId())
        .setCommand(outcome.getCommand())
        .setDue(outcome.getTime())
        .setSeed(outcome.getSeed())
        .setConfirmed(offset)
        .setCall(
            Call.newBuilder()
                .setKind(call.getCall().getKind())
                .setKey(call.getCall().getKey())
                .setHasOutcome(true))
        .build();
  }

  /** Adds the pause of an attempt. A call that was given up during the attempt does not pause. */
  static Delivery paused(Delivery failed, FailedAttempt attempt) {
    Delivery.Builder after =
        failed.toBuilder().setCall(failed.getCall().toBuilder().setPause(attempt.getPause()));
    boolean isOvertaken = isGivenUp(failed) && !attempt.getPause().getIsAfterGivingUp();
    return (isOvertaken ? after.clearNextAttempt() : after).build();
  }
}
