package io.troupe.sharding;

import io.troupe.sharding.internal.base.ViewLimits;
import io.troupe.sharding.internal.base.pekko.JavaAndScala;
import io.troupe.sharding.internal.entity.once.CallOutcomes;
import io.troupe.sharding.internal.entity.once.DeclaredEffects;
import io.troupe.sharding.internal.entity.once.DeclaredEffects.Kind;
import io.troupe.sharding.internal.entity.once.OnceBehaviors;
import io.troupe.sharding.internal.entity.views.code.FunctionDigest;
import io.troupe.sharding.internal.entity.views.code.UnreadableCodeException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.jspecify.annotations.Nullable;

/**
 * The outbox messages, timers, calls and rows of {@link View}s that follow from an entity's events,
 * and are stored with them. A type that is started with durable effects also takes {@link
 * ReplicatedSharding#entityRefOnce asks with a key}, and receives outbox messages.
 *
 * <pre>{@code
 * sharding.init(
 *     Entity.of(Account.TYPE, Account::create),
 *     DurableEffects.ofEvents(Account.TYPE, Event.class, State.class)
 *         .on(Withdrawn.class, (state, e, out) -> out.send(Account.TYPE, e.to(), new Offer(e)))
 *         .on(Offered.class, (state, e, out) -> out.schedule(e.id(), ONE_DAY, new Expire(e.id())))
 *         .on(Accepted.class, (state, e, out) -> out.cancel(e.id())));
 * }</pre>
 *
 * <p>The entity must be an {@code EventSourcedBehavior} or a {@code DurableStateBehavior} with
 * Troupe's replicated plugin and the persistence id {@code TYPE|id}. It may be inside {@code
 * Behaviors.setup} or {@code withTimers}; inside anything else it needs {@link #around}. Immutable.
 *
 * @param <M> the entity's commands
 * @param <E> its events; for a durable state, its commands
 * @param <S> its state
 */
public final class DurableEffects<M, E, S> {

  /**
   * Says what follows from an event. It runs on the entity's thread when the event is about to be
   * written, and never in a replay. It must not block, and must do nothing but call {@code out}. If
   * it throws, nothing is written, and the entity fails as if its command handler had thrown.
   *
   * @param <M> the entity's commands
   * @param <E> the event
   * @param <S> the entity's state
   */
  @FunctionalInterface
  public interface Handler<M, E, S> {
    /**
     * Says what follows from the event.
     *
     * @param state the state after the event
     * @param out valid during this call
     */
    void handle(S state, E event, Outbox<M> out);
  }

  private record Rule<M, E, S>(Class<E> event, Handler<M, ? super E, S> handler) {
    void apply(S state, Object any, Outbox<M> out) {
      if (event.isInstance(any)) {
        handler.handle(state, event.cast(any), out);
      }
    }
  }

  private final EntityTypeKey<M> type;
  private final Kind kind;
  private final Class<?> stateClass;
  private final List<Rule<M, ?, S>> rules;
  private final List<View<?>> views;
  private final List<View.RowMaker<S, ?>> makers;
  private final Map<String, CallOutcomes<?, ?, M>> outcomes;

  private DurableEffects(
      EntityTypeKey<M> type,
      Kind kind,
      Class<?> stateClass,
      List<Rule<M, ?, S>> rules,
      List<View<?>> views,
      List<View.RowMaker<S, ?>> makers,
      Map<String, CallOutcomes<?, ?, M>> outcomes) {
    this.outcomes = Map.copyOf(outcomes);
    this.views = List.copyOf(views);
    this.makers = List.copyOf(makers);
    this.type = Objects.requireNonNull(type, "type");
    this.kind = kind;
    this.stateClass = Objects.requireNonNull(stateClass, "state");
    this.rules = List.copyOf(rules);
  }

  /**
   * Returns the effects of a type that takes keys and receives outbox messages, and has none of its
   * own.
   */
  public static <M> DurableEffects<M, Void, Object> none(EntityTypeKey<M> type) {
    Objects.requireNonNull(type, "type");
    return new DurableEffects<>(
        type, Kind.NONE, Object.class, List.of(), List.of(), List.of(), Map.of());
  }

  /** Returns {@link #none(EntityTypeKey)} for Pekko's Scala API. */
  public static <M> DurableEffects<M, Void, Object> none(
      org.apache.pekko.cluster.sharding.typed.scaladsl.EntityTypeKey<M> type) {
    Objects.requireNonNull(type, "type");
    return none(JavaAndScala.asJava(type));
  }

  /**
   * Begins the effects of an {@code EventSourcedBehavior}.
   *
   * @param events gives the handlers their type, as {@code state} does
   */
  public static <M, E, S> DurableEffects<M, E, S> ofEvents(
      EntityTypeKey<M> type, Class<E> events, Class<S> state) {
    Objects.requireNonNull(type, "type");
    Objects.requireNonNull(events, "events");
    return new DurableEffects<>(
        type, Kind.EVENTS, state, List.of(), List.of(), List.of(), Map.of());
  }

  /** Returns {@link #ofEvents(EntityTypeKey, Class, Class)} for Pekko's Scala API. */
  public static <M, E, S> DurableEffects<M, E, S> ofEvents(
      org.apache.pekko.cluster.sharding.typed.scaladsl.EntityTypeKey<M> type,
      Class<E> events,
      Class<S> state) {
    Objects.requireNonNull(type, "type");
    return ofEvents(JavaAndScala.asJava(type), events, state);
  }

  /**
   * Begins the effects of a {@code DurableStateBehavior}. A command that persists or deletes the
   * state stands in for an event; other commands have no effects.
   *
   * @param state gives the handlers their type
   */
  public static <M, S> DurableEffects<M, M, S> ofState(EntityTypeKey<M> type, Class<S> state) {
    Objects.requireNonNull(type, "type");
    return new DurableEffects<>(type, Kind.STATE, state, List.of(), List.of(), List.of(), Map.of());
  }

  /** Returns {@link #ofState(EntityTypeKey, Class)} for Pekko's Scala API. */
  public static <M, S> DurableEffects<M, M, S> ofState(
      org.apache.pekko.cluster.sharding.typed.scaladsl.EntityTypeKey<M> type, Class<S> state) {
    Objects.requireNonNull(type, "type");
    return ofState(JavaAndScala.asJava(type), state);
  }

  /**
   * Returns these effects with a handler for the events of a class and its subclasses. All handlers
   * that match an event run, in the order in which they were added.
   */
  public <T extends E> DurableEffects<M, E, S> on(Class<T> event, Handler<M, T, S> handler) {
    List<Rule<M, ?, S>> more = new ArrayList<>(rules);
    more.add(
        new Rule<>(
            Objects.requireNonNull(event, "event"), Objects.requireNonNull(handler, "handler")));
    return new DurableEffects<>(type, kind, stateClass, more, views, makers, outcomes);
  }

  /**
   * Returns these effects with the commands that an entity gets for the outcomes of a kind of call.
   * It gets exactly one command for each call, as from a timer, so the command needs a serializer.
   * Both functions get the call's request. They run outside the entity, maybe more than once, and
   * must do nothing but make the command. If one throws, the call is listed as stuck.
   *
   * <p>Calls that were made without {@code onResult} end without a command. Keep it while calls
   * wait that were made with it.
   *
   * @throws IllegalArgumentException if these effects have commands for a call with that name
   */
  public <Q, R> DurableEffects<M, E, S> onResult(
      DurableCall<Q, R> call,
      BiFunction<Q, R, M> onResult,
      BiFunction<Q, DurableCall.Failure, M> onFailure) {
    Map<String, CallOutcomes<?, ?, M>> more = new HashMap<>(outcomes);
    CallOutcomes<Q, R, M> added =
        new CallOutcomes<>(
            call,
            Objects.requireNonNull(onResult, "onResult"),
            Objects.requireNonNull(onFailure, "onFailure"));
    if (more.put(call.name(), added) != null) {
      throw new IllegalArgumentException(
          "%s has onResult twice for %s: keep one, or name the calls differently"
              .formatted(type, call));
    }
    return new DurableEffects<>(type, kind, stateClass, rules, views, makers, more);
  }

  /** Returns the command that an entity gets for a result; empty without {@link #onResult}. */
  public <Q, R> Optional<M> commandOfResult(DurableCall<Q, R> call, Q request, @Nullable R result) {
    return Optional.ofNullable(outcomes.get(call.name())).map(it -> it.ofResult(request, result));
  }

  /** Returns the command that an entity gets for a failure; empty without {@link #onResult}. */
  public <Q> Optional<M> commandOfFailure(
      DurableCall<Q, ?> call, Q request, DurableCall.Failure failure) {
    return Optional.ofNullable(outcomes.get(call.name())).map(it -> it.ofFailure(request, failure));
  }

  /**
   * Returns these effects with a view. If entities exist already, it is built in the background.
   * Several types may declare one view, which then has the rows of them all. If the view has no
   * explicit version, {@code init} refuses a function whose class files it cannot read.
   *
   * @throws IllegalArgumentException if these effects have a view with that name and version
   */
  public <V> DurableEffects<M, E, S> view(View<V> view, View.RowMaker<S, V> rows) {
    if (views.stream()
        .anyMatch(it -> it.name().equals(view.name()) && it.version() == view.version())) {
      throw new IllegalArgumentException(
          "%s has the view %s twice: put all its rows in one function"
              .formatted(type, view.name()));
    }
    List<View<?>> moreViews = new ArrayList<>(views);
    moreViews.add(view);
    List<View.RowMaker<S, ?>> moreMakers = new ArrayList<>(makers);
    moreMakers.add(Objects.requireNonNull(rows, "rows"));
    return new DurableEffects<>(type, kind, stateClass, rules, moreViews, moreMakers, outcomes);
  }

  /** Returns the views, in the order in which they were added. */
  public List<View<?>> views() {
    return views;
  }

  /**
   * Returns the rows that a state has in a view, in the order in which they were put. Troupe calls
   * this; a test may, too.
   *
   * @throws IllegalArgumentException if these effects lack the view, or there are too many rows
   */
  @SuppressWarnings("unchecked") // each function was added with its view
  public <V> Map<ViewKey, V> rows(View<V> view, S state) {
    int index = views.indexOf(view);
    if (index < 0) {
      throw new IllegalArgumentException(
          "%s does not have %s: add it with view".formatted(type, view));
    }
    Map<ViewKey, V> rows = new LinkedHashMap<>();
    ((View.RowMaker<S, V>) makers.get(index))
        .make(
            state,
            (key, value) -> {
              rows.put(
                  Objects.requireNonNull(key, "the key of a row is null"),
                  view.valueClass()
                      .cast(Objects.requireNonNull(value, "the value of a row is null")));
              if (rows.size() > ViewLimits.MAX_ROWS_OF_ENTITY) {
                throw new IllegalArgumentException(
                    "an entity has more than %d rows in one view: put fewer, or divide the entity"
                        .formatted(ViewLimits.MAX_ROWS_OF_ENTITY));
              }
            });
    return rows;
  }

  /** Returns the type of entity that has these effects. */
  public EntityTypeKey<M> typeKey() {
    return type;
  }

  /** Returns these effects as the store takes them. */
  @SuppressWarnings("unchecked") // an entity gives its effects only its own states and events
  DeclaredEffects declared() {
    return new DeclaredEffects(
        type,
        kind,
        (state, event, out) -> handle((S) state, (E) event, (Outbox<M>) out),
        views,
        (view, state) -> rows(view, (S) state),
        views.stream().map(this::digestOf).toList(),
        Map.copyOf(outcomes),
        rules.isEmpty() && !views.isEmpty());
  }

  private long digestOf(View<?> view) {
    if (view.hasExplicitVersion()) {
      return 0;
    }
    try {
      return FunctionDigest.of(
          makers.get(views.indexOf(view)), List.of(stateClass, view.valueClass()));
    } catch (UnreadableCodeException e) {
      throw new IllegalArgumentException(
          ("Troupe cannot see whether the function of the view %s changes, as %s: give the view an"
                  + " explicit version with withVersion(1), and a new one with each change")
              .formatted(view.name(), e.getMessage()),
          e);
    }
  }

  /** Runs the handlers that match an event. Troupe calls this; a test may, too. */
  public void handle(S state, E event, Outbox<M> out) {
    for (Rule<M, ?, S> rule : rules) {
      rule.apply(state, event, out);
    }
  }

  /**
   * Shows Troupe a persistent behavior that lies inside an interceptor of your own: {@code
   * Behaviors.intercept(Audit::new, DurableEffects.around(new Account(id)))}. Supervisors and the
   * interceptors of Pekko need no such mark. In an actor that is no entity of a type with durable
   * effects, as in a unit test, this changes nothing.
   *
   * <p>Your interceptor does not recognise a command that has a key, or that comes from an outbox
   * message or a timer: it is in an envelope until the command handler gets it.
   */
  public static <M> Behavior<M> around(Behavior<M> persistent) {
    Objects.requireNonNull(persistent, "persistent");
    return OnceBehaviors.around(persistent);
  }
}
