package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.internal.proto.rows.Call;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DueOrder;
import io.troupe.sharding.internal.shard.machine.rows.CallRows;
import io.troupe.sharding.internal.shard.machine.rows.DuePlace;
import io.troupe.sharding.internal.shard.machine.rows.WaitCause;

/** A receiver has a queue for each kind, so that no kind of delivery waits behind another. */
enum DueKind {
  /** Sends, and stored outcomes of calls, that have not failed. The receiver may wait for one. */
  NEW_SENDS(DueOrder.UNTRIED),
  /** Timers in the order of their times. Their failures are stored without a next attempt. */
  TIMERS(DueOrder.TIMED),
  /** Those that the receiver wants to stash. Their attempts wait until the receiver has room. */
  STASHED(DueOrder.TIMED),
  /** Those that have failed, after their pause. */
  FAILED(DueOrder.TIMED),
  /** Calls before their first failure. The receiver of a call is its kind with its group. */
  NEW_CALLS(DueOrder.UNTRIED),
  /** Calls whose function has failed, after their pause. */
  FAILED_CALLS(DueOrder.TIMED),
  /** Calls that need only their outcome. They wait for no system that is down. */
  GIVEN_UP_CALLS(DueOrder.TIMED),
  /** The same, for calls that have never failed. */
  GIVEN_UP_NEW_CALLS(DueOrder.UNTRIED);

  private final DueOrder index;

  DueKind(DueOrder index) {
    this.index = index;
  }

  DueOrder index() {
    return index;
  }

  /** The first attempt of a send or a call is due whatever clocks say. */
  long dueAt(DuePlace place) {
    return index == DueOrder.UNTRIED && !place.equals(DuePlace.AFTER_ALL) ? 0 : place.time();
  }

  boolean isOfCalls() {
    return this == NEW_CALLS || this == FAILED_CALLS || isGivenUp();
  }

  boolean isGivenUp() {
    return this == GIVEN_UP_CALLS || this == GIVEN_UP_NEW_CALLS;
  }

  /** Returns the receiver in whose queue a delivery waits. */
  static String receiverOf(Delivery delivery) {
    if (!CallRows.isOpen(delivery)) {
      return Attempts.receiverOf(delivery.getId());
    }
    Call call = delivery.getCall();
    String group =
        call.getGroup().isEmpty() ? delivery.getId().getPersistenceId() : call.getGroup();
    return call.getKind() + " " + (CallRows.isGivenUp(delivery) ? "" : group);
  }

  /** Returns the kind of the calls in a queue. */
  static String callOf(ReceiverQueue.Name queue) {
    return queue.receiver().substring(0, queue.receiver().indexOf(' '));
  }

  boolean hasGroups() {
    return this == NEW_CALLS || this == FAILED_CALLS;
  }

  static DueKind of(Delivery delivery) {
    if (CallRows.isOpen(delivery) && CallRows.isGivenUp(delivery)) {
      return delivery.getFailures() == 0 ? GIVEN_UP_NEW_CALLS : GIVEN_UP_CALLS;
    } else if (CallRows.isOpen(delivery)) {
      return delivery.getFailures() == 0 ? NEW_CALLS : FAILED_CALLS;
    } else if (DuePlace.isUntried(delivery)) {
      return NEW_SENDS;
    } else if (delivery.getId().hasTimer() && delivery.getNextAttempt() == 0) {
      return TIMERS;
    }
    return WaitCause.of(delivery) == WaitCause.STASHED ? STASHED : FAILED;
  }
}
