package io.troupe.sharding.internal.backup.mend;

import io.troupe.sharding.internal.backup.saved.SavedEntity;
import io.troupe.sharding.internal.base.StateText;
import io.troupe.sharding.internal.base.pekko.TrialRecovery;
import io.troupe.sharding.internal.entity.once.DeclaredEffects;
import io.troupe.sharding.internal.entity.once.WriteOutbox;
import io.troupe.sharding.internal.proto.rows.Call;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the sends and timers of replayed events once more, and stores none. In place of a command,
 * they have its text as the manifest. An event whose handler throws leaves the state as it is.
 */
final class ReplayedEffects implements TrialRecovery.EventWatch {
  private final DeclaredEffects.Handler effects;
  private final String entityId;
  private final SavedEntity entity;
  private final ObjLongConsumer<Rows> onRows;
  private final LongConsumer onFailure;
  private final Deque<EventRecord> page = new ArrayDeque<>();
  private volatile long last;

  /**
   * @param onRows gets the rows of each event, with that event's time and sequence number
   * @param onFailure gets the sequence number of each event whose effects throw
   */
  ReplayedEffects(
      DeclaredEffects.Handler effects,
      String entityId,
      SavedEntity entity,
      ObjLongConsumer<Rows> onRows,
      LongConsumer onFailure) {
    this.effects = effects;
    this.entityId = entityId;
    this.entity = entity;
    this.onRows = onRows;
    this.onFailure = onFailure;
  }

  /** Returns the sequence number of the last event that was replayed; 0 if there was none. */
  long last() {
    return last;
  }

  @Override
  @SuppressWarnings("NullAway") // a state is null only for handlers that expect that
  public @Nullable Object apply(
      long sequenceNr, @Nullable Object state, Object event, Supplier<@Nullable Object> handler) {
    last = sequenceNr;
    Object next;
    try {
      next = handler.get();
    } catch (Exception badEvent) { // Scala code throws checked exceptions, too
      next = state;
    }
    Rows.Builder rows = Rows.newBuilder().setTime(timeOf(sequenceNr));
    try {
      effects.handle(
          next,
          event,
          new WriteOutbox<>(
              entityId,
              ReplayedEffects::asText,
              (call, request) ->
                  Call.newBuilder().setKey("call-" + sequenceNr + "-" + rows.getTimersCount()),
              rows));
    } catch (Exception thrown) {
      onFailure.accept(sequenceNr);
    }
    onRows.accept(rows.build(), sequenceNr);
    return next;
  }

  static Serialized asText(Object command) {
    return Serialized.newBuilder()
        .setManifest(StateText.shortened(StateText.of(command), ""))
        .build();
  }

  private long timeOf(long sequenceNr) {
    while (!page.isEmpty() && page.element().getEvent().getSequenceNr() < sequenceNr) {
      page.remove();
    }
    if (page.isEmpty()) {
      page.addAll(entity.eventsAfter(sequenceNr - 1));
    }
    return page.element().getEvent().getTimestamp();
  }
}
