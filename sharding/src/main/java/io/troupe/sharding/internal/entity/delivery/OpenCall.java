package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.internal.entity.delivery.ReceiverQueue.Item;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.shard.machine.rows.CallRows;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * All that a leader knows of a call, from its turn until the shard has its outcome or its failure.
 * A call that leaves its queue and comes back is therefore not made again.
 */
final class OpenCall {
  /** The stages of a call, in their usual order. */
  enum Stage {
    /** It has a turn, and waits for its request. */
    PREPARING,
    RUNNING,
    /** It has an outcome that the shard does not have yet. */
    ANSWERED,
    /** Its outcome is on its way to the entity. */
    DELIVERING,
    CLOSED;

    boolean mayBecome(Stage next) {
      return switch (next) {
        case PREPARING -> false;
        case RUNNING -> this == PREPARING;
        case ANSWERED -> this == RUNNING || this == DELIVERING;
        case DELIVERING -> this == ANSWERED;
        case CLOSED -> this != CLOSED;
      };
    }
  }

  private final boolean beganGivenUp;
  private Stage stage = Stage.PREPARING;
  private ReceiverQueue queue;
  private Item item;
  private Runnable cancel = () -> {};
  private @Nullable CallResult outcome;
  private boolean mayHaveEnded;

  OpenCall(ReceiverQueue queue, Item item) {
    this.queue = queue;
    this.item = item;
    this.beganGivenUp = CallRows.isGivenUp(item.delivery);
  }

  Stage stage() {
    return stage;
  }

  void moveTo(Stage next) {
    if (!stage.mayBecome(next)) {
      throw new IllegalStateException("a call cannot go from " + stage + " to " + next);
    }
    stage = next;
  }

  /** Begins an attempt, which returns what cancels it. */
  void run(Supplier<Runnable> attempt) {
    moveTo(Stage.RUNNING);
    cancel = attempt.get();
  }

  void answer(CallResult result) {
    moveTo(Stage.ANSWERED);
    outcome = result;
  }

  CallResult outcome() {
    return Objects.requireNonNull(outcome);
  }

  /** Also ends an attempt that still runs. */
  void close() {
    moveTo(Stage.CLOSED);
    cancel.run();
  }

  boolean isUnderWay() {
    return stage != Stage.ANSWERED && stage != Stage.CLOSED;
  }

  ReceiverQueue queue() {
    return queue;
  }

  Item item() {
    return item;
  }

  Delivery row() {
    return item.delivery;
  }

  /** Returns whether its row is unchanged, and its queue has not started over. */
  boolean isQueued() {
    return queue.has(item);
  }

  /** The call has got another turn. */
  void cameBack(ReceiverQueue now, Item as) {
    queue = now;
    item = as;
    mayHaveEnded = false;
  }

  boolean isGivenUpMeanwhile() {
    return !beganGivenUp && CallRows.isGivenUp(row());
  }

  /** Changes of the shard were missed, so nobody may ever say that this call has ended. */
  void missedChanges() {
    mayHaveEnded = true;
  }

  boolean isToForget() {
    return mayHaveEnded && stage == Stage.ANSWERED;
  }
}
