package io.troupe.sharding.internal.node.plugins.journal;

import io.troupe.sharding.internal.base.pekko.FailedRecovery;

/** Fails a replay that would apply the events that a mend has taken out of an entity's state. */
public final class SkippedMendException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  public SkippedMendException(long mendedAt) {
    super(
        ("it was repaired at event %d, and has read no snapshot with that repair, so the bad events"
                + " would count again: keep its snapshots readable and recover from them, or repeat"
                + " the repair")
            .formatted(mendedAt));
    FailedRecovery.markUnreadable(this, FailedRecovery.Step.SNAPSHOT, mendedAt);
  }
}
