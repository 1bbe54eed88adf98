package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.Outbox;
import io.troupe.sharding.internal.common.RowLimits;
import io.troupe.sharding.internal.proto.rows.NewSend;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.rows.TimerChange;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Function;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/**
 * Checks and serializes the sends and timers of one write. Belongs to the entity's actor.
 *
 * @param <M> the entity's commands
 */
public final class WriteOutbox<M> implements Outbox<M> {
  /** The last millisecond of the year 9999. Later timers are as good as never. */
  private static final long LATEST = 253_402_300_799_999L;

  private final String entityId;
  private final Function<Object, Serialized> serializer;
  private final Rows.Builder rows;

  /**
   * Makes the outbox of one entity.
   *
   * @param rows gets the sends and timers, and has the time of the write
   */
  public WriteOutbox(String entityId, Function<Object, Serialized> serializer, Rows.Builder rows) {
    this.entityId = entityId;
    this.serializer = serializer;
    this.rows = rows;
  }

  @Override
  public String entityId() {
    return entityId;
  }

  @Override
  public <R> void send(EntityTypeKey<R> type, String receiverId, R command) {
    String receiver = RowNames.persistenceId(type.name(), receiverId);
    requireRoom();
    rows.addSends(NewSend.newBuilder().setReceiver(receiver).setCommand(serialize(command)));
  }

  @Override
  public void schedule(String name, Duration delay, M command) {
    long seconds = Math.max(-LATEST, Math.min(delay.getSeconds(), LATEST));
    long millis = seconds * 1_000 + (delay.getNano() + 999_999) / 1_000_000;
    set(name, rows.getTime() + millis, command);
  }

  @Override
  public void scheduleAt(String name, Instant time, M command) {
    schedule(name, Duration.between(Instant.ofEpochMilli(rows.getTime()), time), command);
  }

  /** A time that has passed is kept, as it gives the timer its place among the others. */
  private void set(String name, long due, M command) {
    TimerChange.Builder timer = change(name);
    rows.addTimers(timer.setDue(Math.max(0, Math.min(due, LATEST))).setCommand(serialize(command)));
  }

  @Override
  public void cancel(String name) {
    rows.addTimers(change(name));
  }

  private TimerChange.Builder change(String name) {
    requireRoom();
    return TimerChange.newBuilder().setName(RowNames.require("timer name", name));
  }

  private void requireRoom() {
    if (rows.getSendsCount() + rows.getTimersCount() >= RowLimits.MAX_ROWS) {
      throw new IllegalArgumentException(
          ("a write has more than %d sends and changes of timers: make some of them in later"
                  + " commands, for example by a send to the entity itself")
              .formatted(RowLimits.MAX_ROWS));
    }
  }

  private Serialized serialize(Object command) {
    String name = Objects.requireNonNull(command, "command").getClass().getName();
    Serialized serialized;
    try {
      serialized = serializer.apply(command);
    } catch (Exception e) { // serializers throw checked exceptions, too
      throw new IllegalArgumentException(
          ("the command %s of a send or a timer cannot be serialized: bind its class to a"
                  + " serializer in pekko.actor.serialization-bindings (%s)")
              .formatted(name, e),
          e);
    }
    if (serialized.getSerializedSize() > RowLimits.MAX_OBJECT_BYTES) {
      throw new IllegalArgumentException(
          ("the command %s of a send or a timer takes %d bytes, and at most %d are stored: send"
                  + " less in one command")
              .formatted(name, serialized.getSerializedSize(), RowLimits.MAX_OBJECT_BYTES));
    }
    return serialized;
  }
}
