package io.troupe.sharding.internal.entity.once;

import io.troupe.persistence.internal.tracing.Trace;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.Outbox;
import io.troupe.sharding.internal.base.RowLimits;
import io.troupe.sharding.internal.proto.rows.Call;
import io.troupe.sharding.internal.proto.rows.NewSend;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.rows.TimerChange;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import troupe.shaded.protobuf.ByteString;

/**
 * Checks and serializes the sends, timers and calls of one write. Belongs to the entity's actor.
 *
 * @param <M> the entity's commands
 */
public final class WriteOutbox<M> implements Outbox<M> {
  /** The last millisecond of the year 9999. Later timers are as good as never. */
  private static final long LATEST = 253_402_300_799_999L;

  /** A longer trace has more than the ids of its span, and only those are stored. */
  private static final int MAX_TRACE_BYTES = 160;

  private final String entityId;
  private final BiFunction<DurableCall<?, ?>, Object, Call.Builder> newCall;
  private final Function<Object, Serialized> serializer;
  private final Rows.Builder rows;

  /**
   * Makes the outbox of one entity.
   *
   * @param newCall gives the call of a request its key and its group, and says whether the entity
   *     awaits its outcome
   * @param rows gets the sends and timers, and has the time of the write
   */
  public WriteOutbox(
      String entityId,
      Function<Object, Serialized> serializer,
      BiFunction<DurableCall<?, ?>, Object, Call.Builder> newCall,
      Rows.Builder rows) {
    this.newCall = newCall;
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

  @Override
  public <Q> void call(DurableCall<Q, ?> call, Q request) {
    Call.Builder made = begin(call, request);
    add(change(made.getKey()), made, call, request);
  }

  @Override
  public <Q> void call(String name, DurableCall<Q, ?> call, Q request) {
    add(change(name), begin(call, request), call, request);
  }

  private Call.Builder begin(DurableCall<?, ?> call, Object request) {
    if (!call.requestClass().isInstance(Objects.requireNonNull(request, "request"))) {
      throw new IllegalArgumentException(
          "%s takes a %s, and not a %s"
              .formatted(call, call.requestClass().getName(), request.getClass().getName()));
    }
    return newCall.apply(call, request);
  }

  private void add(
      TimerChange.Builder timer, Call.Builder made, DurableCall<?, ?> call, Object request) {
    rows.addTimers(
        timer
            .setDue(rows.getTime())
            .setCommand(serialize(request, "request", call.toString(), serializer))
            .setCall(made.setKind(call.name()).setTrace(small(Trace.current().toBytes()))));
  }

  private static ByteString small(byte[] trace) {
    if (trace.length <= MAX_TRACE_BYTES) {
      return ByteString.copyFrom(trace);
    }
    return new String(trace, StandardCharsets.UTF_8)
        .lines()
        .filter(line -> line.startsWith("traceparent:") && line.length() < MAX_TRACE_BYTES)
        .map(line -> ByteString.copyFromUtf8(line + "\n"))
        .findFirst()
        .orElse(ByteString.EMPTY);
  }

  @Override
  public void giveUp(String name) {
    rows.addTimers(change(name).setGivesUp("its entity has ended its retries"));
  }

  private TimerChange.Builder change(String name) {
    requireRoom();
    return TimerChange.newBuilder().setName(RowNames.require("timer name", name));
  }

  private void requireRoom() {
    if (rows.getSendsCount() + rows.getTimersCount() >= RowLimits.MAX_ROWS) {
      throw new IllegalArgumentException(
          ("a write has more than %d outbox messages and changes of timers: make some of them in"
                  + " later commands, for example by an outbox message to the entity itself")
              .formatted(RowLimits.MAX_ROWS));
    }
  }

  private Serialized serialize(Object command) {
    return serialize(command, "command", "an outbox message or a timer", serializer);
  }

  /**
   * Returns an object as a row holds it.
   *
   * @param role names the object in an error, as {@code owner} names its row
   * @throws IllegalArgumentException if it has no serializer, or is too large
   */
  public static Serialized serialize(
      Object command, String role, String owner, Function<Object, Serialized> serializer) {
    String name = Objects.requireNonNull(command, "command").getClass().getName();
    Serialized serialized;
    try {
      serialized = serializer.apply(command);
    } catch (Exception e) { // serializers throw checked exceptions, too
      throw new IllegalArgumentException(
          ("the %s %s of %s cannot be serialized: bind its class to a"
                  + " serializer in pekko.actor.serialization-bindings (%s)")
              .formatted(role, name, owner, e),
          e);
    }
    if (serialized.getSerializedSize() > RowLimits.MAX_OBJECT_BYTES) {
      throw new IllegalArgumentException(
          ("the %s %s of %s takes %d bytes, and at most %d are stored: send" + " less in one %1$s")
              .formatted(
                  role, name, owner, serialized.getSerializedSize(), RowLimits.MAX_OBJECT_BYTES));
    }
    return serialized;
  }
}
