package io.troupe.sharding.testkit;

import io.troupe.persistence.Printable;
import io.troupe.sharding.AskFailure;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Outbox;
import io.troupe.sharding.internal.base.pekko.JavaAndScala;
import io.troupe.sharding.internal.entity.once.CallGroups;
import io.troupe.sharding.internal.entity.once.CallNames;
import io.troupe.sharding.internal.entity.once.WriteOutbox;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.rows.NewSend;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.rows.TimerChange;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link DurableEffects} of one entity on the test's thread, and keeps their outbox
 * messages, timers and calls. It starts no actor, and its time passes only by {@link #timePasses}.
 *
 * <p>The limits of {@link Outbox} apply, and each command is serialized and deserialized. Take the
 * events from Pekko's {@code EventSourcedBehaviorTestKit}, or write them down. Not thread-safe.
 *
 * @param <M> the entity's commands
 * @param <E> its events; for a durable state, its commands
 * @param <S> its state
 */
public final class DurableEffectsTestKit<M, E, S> {
  /** Ends a test whose timers schedule each other for ever. */
  private static final int MAX_FIRED = 100_000;

  /**
   * An outbox message that waits.
   *
   * @param type the name of the receiver's type
   */
  public record Send(String type, String entityId, Object command) {}

  /**
   * A timer that waits.
   *
   * @param <M> the entity's commands
   */
  public record Timer<M>(String name, Instant due, M command) {}

  /**
   * A call that waits. No function runs: the test says how the call ends.
   *
   * @param name the key, unless the call was given a name
   * @param isGivenUp whether the entity has ended its retries, with {@link Outbox#giveUp}
   * @param <Q> the request
   * @param <R> the result
   */
  public record Call<Q, R>(
      DurableCall<Q, R> kind, String name, String key, Q request, boolean isGivenUp) {
    private Call<Q, R> givenUp() {
      return new Call<>(kind, name, key, request, true);
    }
  }

  private final PayloadCodec codec;
  private final DurableEffects<M, E, S> effects;
  private final String entityId;
  private final List<Send> sends = new ArrayList<>();
  private final Map<String, Timer<M>> timers = new LinkedHashMap<>();
  private final Map<String, Call<?, ?>> calls = new LinkedHashMap<>();
  private Instant now;
  private boolean isTimerFiring;

  private DurableEffectsTestKit(
      PayloadCodec codec, DurableEffects<M, E, S> effects, String entityId, Instant start) {
    this.codec = codec;
    this.effects = Objects.requireNonNull(effects, "effects");
    this.entityId = Objects.requireNonNull(entityId, "entityId");
    this.now = Instant.ofEpochMilli(start.toEpochMilli());
  }

  /**
   * Creates a kit whose time begins with the present time of day.
   *
   * @param system has the serializers
   */
  public static <M, E, S> DurableEffectsTestKit<M, E, S> create(
      ClassicActorSystemProvider system, DurableEffects<M, E, S> effects, String entityId) {
    return create(system, effects, entityId, Instant.now());
  }

  /** Creates a kit whose time begins at {@code start}, in whole milliseconds. */
  public static <M, E, S> DurableEffectsTestKit<M, E, S> create(
      ClassicActorSystemProvider system,
      DurableEffects<M, E, S> effects,
      String entityId,
      Instant start) {
    return new DurableEffectsTestKit<>(
        new PayloadCodec(system.classicSystem()), effects, entityId, start);
  }

  /**
   * Keeps the outbox messages, timers and calls of a write with one event. If this throws, nothing
   * is kept.
   *
   * @param state the state after the event
   * @param event for a durable state, the command that has persisted or deleted the state
   * @throws IllegalArgumentException if an outbox message or a timer could not be stored or read
   *     back
   */
  public void persist(S state, E event) {
    persistAll(state, List.of(event), (same, any) -> same);
  }

  /**
   * Does the same as {@link #persist} for a write with any number of events.
   *
   * @param before the state before the first event
   * @param eventHandler the entity's, as the effects of each event get the state after that event
   */
  public void persistAll(S before, List<? extends E> events, BiFunction<S, E, S> eventHandler) {
    Rows.Builder rows = Rows.newBuilder().setTime(now.toEpochMilli());
    Map<String, DurableCall<?, ?>> kinds = new HashMap<>();
    Outbox<M> out =
        new WriteOutbox<>(
            entityId,
            codec::serialize,
            (kind, request) -> {
              String key = UUID.randomUUID().toString();
              kinds.put(key, kind);
              return io.troupe.sharding.internal.proto.rows.Call.newBuilder()
                  .setKey(key)
                  .setGroup(CallGroups.named(kind, request).orElse(""));
            },
            rows);
    S state = before;
    for (E event : events) {
      state = eventHandler.apply(state, event);
      effects.handle(state, event, out);
    }
    if (isTimerFiring) {
      CallNames.require(rows);
    }
    List<Send> newSends = rows.getSendsList().stream().map(this::read).toList();
    List<Runnable> changes = rows.getTimersList().stream().map(it -> read(it, kinds)).toList();
    sends.addAll(newSends);
    changes.forEach(Runnable::run);
  }

  /** Returns what carries a change out, and cannot fail. */
  private Runnable read(TimerChange change, Map<String, DurableCall<?, ?>> kinds) {
    String name = change.getName();
    if (!change.getGivesUp().isEmpty()) {
      return () -> calls.computeIfPresent(name, (any, call) -> call.givenUp());
    }
    Optional<Timer<M>> timer = change.hasCall() ? Optional.empty() : read(change);
    Optional<Call<?, ?>> call =
        Optional.ofNullable(kinds.get(change.getCall().getKey())).map(it -> readCall(change, it));
    return () -> {
      timers.remove(name);
      calls.remove(name);
      timer.ifPresent(it -> timers.put(name, it));
      call.ifPresent(it -> calls.put(name, it));
    };
  }

  private <Q, R> Call<Q, R> readCall(TimerChange change, DurableCall<Q, R> kind) {
    Q request = kind.requestClass().cast(read(change.getCommand()));
    return new Call<>(kind, change.getName(), change.getCall().getKey(), request, false);
  }

  private Send read(NewSend send) {
    String[] typeAndId = send.getReceiver().split("\\|", 2);
    return new Send(typeAndId[0], typeAndId[1], read(send.getCommand()));
  }

  @SuppressWarnings("unchecked") // the outbox has taken an M
  private Optional<Timer<M>> read(TimerChange change) {
    Instant due = Instant.ofEpochMilli(change.getDue());
    return change.hasCommand()
        ? Optional.of(new Timer<>(change.getName(), due, (M) read(change.getCommand())))
        : Optional.empty();
  }

  private Object read(Serialized command) {
    try {
      return codec.deserialize(command);
    } catch (Exception e) { // serializers throw checked exceptions, too
      throw new IllegalArgumentException(
          ("the command of an outbox message or a timer, with the manifest %s, cannot be"
                  + " deserialized, so it would never arrive: fix its class or its serializer (%s)")
              .formatted(Printable.of(command.getManifest()), e),
          e);
    }
  }

  /** Returns the outbox messages that were not taken, oldest first. */
  public List<Send> sends() {
    return List.copyOf(sends);
  }

  /**
   * Removes the outbox messages to one entity, and returns their commands in the order of their
   * arrival.
   */
  @SuppressWarnings("unchecked") // the outbox has taken an R for this type
  public <R> List<R> takeSends(EntityTypeKey<R> type, String receiverId) {
    Predicate<Send> isToIt =
        it -> it.type().equals(type.name()) && it.entityId().equals(receiverId);
    List<R> commands = sends.stream().filter(isToIt).map(send -> (R) send.command()).toList();
    sends.removeIf(isToIt);
    return commands;
  }

  /** Does the same as {@link #takeSends(EntityTypeKey, String)}, for Pekko's Scala API. */
  public <R> List<R> takeSends(
      org.apache.pekko.cluster.sharding.typed.scaladsl.EntityTypeKey<R> type, String receiverId) {
    return takeSends(JavaAndScala.asJava(type), receiverId);
  }

  /** Returns the timers that wait, by their due times. */
  public List<Timer<M>> timers() {
    return timers.values().stream().sorted(Comparator.comparing(Timer::due)).toList();
  }

  /** Returns the calls that wait, oldest first. */
  public List<Call<?, ?>> calls() {
    return List.copyOf(calls.values());
  }

  /** Returns the calls of one kind that wait, oldest first. */
  @SuppressWarnings("unchecked") // a name stands for one kind
  public <Q, R> List<Call<Q, R>> calls(DurableCall<Q, R> kind) {
    return calls.values().stream()
        .filter(call -> call.kind().name().equals(kind.name()))
        .map(call -> (Call<Q, R>) call)
        .toList();
  }

  /**
   * Ends a call with a result.
   *
   * @return the command that the entity gets; empty without {@link DurableEffects#onResult}
   * @throws IllegalArgumentException if the call waits no more, or the command could not be stored
   */
  public <Q, R> Optional<M> complete(Call<Q, R> call, @Nullable R result) {
    return end(call, effects.commandOfResult(call.kind(), call.request(), result));
  }

  /** Ends a call with a failure. Otherwise as {@link #complete}. */
  public <Q> Optional<M> fail(Call<Q, ?> call, AskFailure.Effect effect, String message) {
    DurableCall.Failure failure = new DurableCall.Failure(effect, message, call.key());
    return end(call, effects.commandOfFailure(call.kind(), call.request(), failure));
  }

  @SuppressWarnings("unchecked") // the effects have made an M
  private Optional<M> end(Call<?, ?> call, Optional<M> command) {
    Call<?, ?> waiting = calls.get(call.name());
    if (waiting == null || !waiting.key().equals(call.key())) {
      throw new IllegalArgumentException(
          call.kind() + " waits no more: it has ended, or was cancelled or replaced");
    }
    Optional<M> stored =
        command.map(
            it -> (M) read(WriteOutbox.serialize(it, "command", "an outcome", codec::serialize)));
    calls.remove(call.name());
    return stored;
  }

  /** Returns the kit's time, from which delays count. */
  public Instant now() {
    return now;
  }

  /** Moves the time on, removes the timers that are due, and returns their commands in order. */
  public List<M> timePasses(Duration duration) {
    return timePasses(duration, command -> {});
  }

  /**
   * Moves the time on, and fires each timer at its due time, or at once if that has passed. Timers
   * with one due time fire in the order in which they were scheduled, which a cluster does not
   * promise.
   *
   * @param entity gets the command of each timer. It may call {@link #persist}, and so cancel or
   *     schedule timers that are due within the duration. Such a write may have only one call of
   *     each kind without a name
   * @return the commands that have fired, in order
   * @throws IllegalArgumentException if the duration is negative
   * @throws IllegalStateException if more than 100,000 timers fire
   */
  public List<M> timePasses(Duration duration, Consumer<? super M> entity) {
    if (duration.isNegative()) {
      throw new IllegalArgumentException("time cannot go back by " + duration.negated());
    }
    Instant end = now.plus(duration);
    List<M> fired = new ArrayList<>();
    for (var next = firstDue(end); next.isPresent(); next = firstDue(end)) {
      Timer<M> timer = next.get();
      if (fired.size() == MAX_FIRED) {
        throw new IllegalStateException(
            "%d timers have fired, and %s is due: give timers a delay, or let less time pass"
                .formatted(MAX_FIRED, Printable.of(timer.name())));
      }
      timers.remove(timer.name());
      now = timer.due().isAfter(now) ? timer.due() : now;
      fired.add(timer.command());
      fire(timer, entity);
    }
    now = end;
    return List.copyOf(fired);
  }

  private void fire(Timer<M> timer, Consumer<? super M> entity) {
    isTimerFiring = true;
    try {
      entity.accept(timer.command());
    } finally {
      isTimerFiring = false;
    }
  }

  private Optional<Timer<M>> firstDue(Instant end) {
    return timers.values().stream()
        .filter(timer -> !timer.due().isAfter(end))
        .min(Comparator.comparing(Timer::due));
  }
}
