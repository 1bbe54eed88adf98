package io.troupe.sharding.internal.node.plugins.projection;

import io.troupe.sharding.internal.proto.projection.Handled;
import io.troupe.sharding.internal.proto.projection.Position;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.persistence.query.Sequence;

/**
 * Refuses a reset that takes a worker back to events whose keys may have expired. Once a reset is
 * stored, {@link KeyRetention} keeps the keys that are left. Thread-safe.
 */
public record ResetCheck(Positions positions, Duration keyRetention) {
  /** A key counts as expired this part of its time early, as clocks differ. */
  private static final int PARTS_OF_MARGIN = 10;

  /** Fails with an {@link UnsupportedOperationException} if a total could count an event twice. */
  public CompletionStage<Positions.Read> require(Slot slot, Object offset) {
    return positions
        .read(slot)
        .thenCompose(read ->
            countsOnce(read.position(), offset)
                .thenApply(countsOnce -> {
                  if (!countsOnce) {
                    throw refusal(slot);
                  }
                  return read;
                }));
  }

  /**
   * Returns whether a reset only skips events of a worker that uses their keys. Such a reset must
   * keep what earlier ranges have handled beyond the offset.
   */
  public static boolean onlySkips(Position position, Object offset) {
    return position.getUsesEventKeys()
        && offset instanceof Sequence to
        && (position.hasSequence() || StoredOffsets.of(position).isEmpty())
        && to.value() >= position.getSequence();
  }

  private CompletionStage<Boolean> countsOnce(Position position, Object offset) {
    boolean hasPassedAny = StoredOffsets.of(position).isPresent() || position.getAheadCount() > 0;
    if (!position.getUsesEventKeys() || !hasPassedAny || onlySkips(position, offset)) {
      return CompletableFuture.completedStage(true);
    } else if (!position.hasFeed() || position.getHasMovedIn()) { // moved rows have had no keys
      return CompletableFuture.completedStage(false);
    }
    Position reset = StoredOffsets.movedTo(position, offset).clearAhead().build();
    long handledTo =
        position.getAheadList().stream()
            .mapToLong(Handled::getOffset)
            .reduce(position.getSequence(), Math::max);
    Duration safe = keyRetention.minus(keyRetention.dividedBy(PARTS_OF_MARGIN));
    return positions
        .states()
        .access()
        .open()
        .thenCompose(shards -> new FirstWaiting(positions.steps()).in(shards, reset))
        .thenApply(first ->
            first.firstOffset() > handledTo
                || first.oldestMillis()
                    > positions.states().run().currentMillis() - safe.toMillis());
  }

  private static UnsupportedOperationException refusal(Slot slot) {
    return new UnsupportedOperationException(
        ("a reset of the %s would count events twice, as their keys from EventKeys may have"
             + " expired. Correct a total with a command of your own. A projection under a new name"
             + " gets no deleted event, so it rebuilds a total, in new entities, only if no event"
             + " was ever deleted, as by retention")
            .formatted(slot));
  }
}
