package io.troupe.bench.once;

import io.troupe.sharding.DurableCall;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Outbox;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An entity that stores one small event for each command, and counts its events. */
final class Wallet extends EventSourcedBehavior<Wallet.Command, Wallet.Event, Long> {
  /** Started without durable effects. */
  static final EntityTypeKey<Command> PLAIN = EntityTypeKey.create(Command.class, "Plain");

  static final EntityTypeKey<Command> ONCE = EntityTypeKey.create(Command.class, "Once");

  static final DurableCall<Request, String> QUICK =
      DurableCall.of("quick", Request.class, String.class);
  static final DurableCall<Request, String> SLOW =
      DurableCall.of("slow", Request.class, String.class);
  static final DurableCall<Request, String> HOOK =
      DurableCall.of("hook", Request.class, String.class);
  static final DurableCall<Request, String> LIMITED =
      DurableCall.of("limited", Request.class, String.class);

  /** Each call is a group of its own. */
  static final DurableCall<Request, String> DOWN =
      Providers.ifKnown(
          DurableCall.of("down", Request.class, String.class),
          call -> call.groupedBy(any -> Long.toHexString(ThreadLocalRandom.current().nextLong())));

  /** Stands for the caller of work that ends with a {@link Ring}, and not a {@link Credit}. */
  static final int NO_CALLER = -1;

  static final DurableEffects<Command, Event, Long> EFFECTS =
      DurableEffects.ofEvents(ONCE, Event.class, Long.class)
          .on(
              Paid.class,
              (events, paid, out) -> out.send(ONCE, paid.to(), new Credit(paid.caller())))
          .on(Fed.class, (events, fed, out) -> out.send(ONCE, fed.to(), new Take(fed.restMillis())))
          .on(
              Spread.class,
              (events, spread, out) -> {
                for (int i = 0; i < spread.count(); i++) {
                  out.send(ONCE, spread.prefix() + (spread.first() + i), new Take(0));
                }
              })
          .on(
              Scheduled.class,
              (events, set, out) -> {
                for (int timer = 0; timer < set.timers(); timer++) {
                  out.scheduleAt(
                      events + "-" + timer, Instant.ofEpochMilli(set.due()), new Ring(timer));
                }
              })
          .on(Begun.class, Wallet::begin)
          .onResult(QUICK, Wallet::outcome, Wallet::outcome)
          .onResult(SLOW, Wallet::outcome, Wallet::outcome)
          .onResult(HOOK, Wallet::outcome, Wallet::outcome)
          .onResult(LIMITED, Wallet::outcome, Wallet::outcome)
          .onResult(DOWN, Wallet::outcome, Wallet::outcome);

  /** A timer of 0 ms, or a call to one of the {@link Providers}. */
  enum Work {
    TIMER,
    QUICK_CALL,
    SLOW_CALL,
    /** Never ends if it has no caller. */
    HOOK_CALL,
    LIMITED_CALL,
    FAILING_CALL
  }

  /** Marks what Jackson writes as CBOR. */
  interface Cbor {}

  sealed interface Command extends Cbor {}

  record Deposit(long cents, ActorRef<Reply> replyTo) implements Command {}

  record Pay(String to, int caller, ActorRef<Reply> replyTo) implements Command {}

  /** A send. */
  record Credit(int caller) implements Command {}

  /** Sends a {@link Take}, and stops the entity. */
  record Feed(String to, int restMillis, ActorRef<Reply> replyTo) implements Command {}

  /** Sends a {@link Take} to each of many receivers, in one write. */
  record FeedMany(Spread spread, ActorRef<Reply> replyTo) implements Command {}

  /** After this command, the entity stashes further ones of its kind for a while. */
  record Take(int restMillis) implements Command {}

  private record Rested() implements Command {}

  /** Sets timers that are due at one time of day, and stops the entity. */
  record Schedule(int timers, long due, ActorRef<Reply> replyTo) implements Command {}

  record Begin(Begun work, ActorRef<Reply> replyTo) implements Command {}

  /** The command of a timer, or the outcome of a call. */
  record Ring(int timer) implements Command {}

  /** Asks for the number of events, and stops the entity. */
  record Count(ActorRef<Reply> replyTo) implements Command {}

  record Reply(long events) implements Cbor {}

  record Request(int caller) implements Cbor {}

  sealed interface Event extends Cbor {}

  record Added(long cents) implements Event {}

  record Paid(String to, int caller) implements Event {}

  record Fed(String to, int restMillis) implements Event {}

  record Spread(String prefix, int first, int count) implements Event {}

  record Scheduled(int timers, long due) implements Event {}

  record Begun(Work work, int count, int caller) implements Event {}

  /** Is told of the sends, timers and calls whose events are stored. Called on any thread. */
  interface Listener {
    void credited(int caller);

    void rung();

    default void taken() {}
  }

  private final Listener listener;
  private final ActorRef<Command> self;
  private boolean isResting;

  static Behavior<Command> create(PersistenceId id, Listener listener) {
    return Behaviors.setup(context -> new Wallet(id, listener, context.getSelf()));
  }

  private static void begin(Long events, Begun begun, Outbox<Command> out) {
    Request request = new Request(begun.caller());
    for (int i = 0; i < begun.count(); i++) {
      switch (begun.work()) {
        case TIMER -> out.schedule(events + "-" + i, Duration.ZERO, outcome(request, ""));
        case QUICK_CALL -> out.call(QUICK, request);
        case SLOW_CALL -> out.call(SLOW, request);
        case HOOK_CALL -> out.call(HOOK, request);
        case LIMITED_CALL -> out.call(LIMITED, request);
        case FAILING_CALL -> out.call(DOWN, request);
      }
    }
  }

  private static Command outcome(Request request, Object result) {
    return request.caller() == NO_CALLER ? new Ring(0) : new Credit(request.caller());
  }

  private Wallet(PersistenceId id, Listener listener, ActorRef<Command> self) {
    super(id);
    this.self = self;
    this.listener = listener;
  }

  @Override
  public Long emptyState() {
    return 0L;
  }

  @Override
  public CommandHandler<Command, Event, Long> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            Deposit.class,
            it -> Effect().persist(new Added(it.cents())).thenReply(it.replyTo(), Reply::new))
        .onCommand(
            Pay.class,
            it ->
                Effect()
                    .persist(new Paid(it.to(), it.caller()))
                    .thenReply(it.replyTo(), Reply::new))
        .onCommand(
            Credit.class,
            it -> Effect().persist(new Added(1)).thenRun(() -> listener.credited(it.caller())))
        .onCommand(
            Schedule.class,
            it ->
                Effect()
                    .persist(new Scheduled(it.timers(), it.due()))
                    .thenStop()
                    .thenReply(it.replyTo(), Reply::new))
        .onCommand(
            Feed.class,
            it ->
                Effect()
                    .persist(new Fed(it.to(), it.restMillis()))
                    .thenStop()
                    .thenReply(it.replyTo(), Reply::new))
        .onCommand(
            FeedMany.class, it -> Effect().persist(it.spread()).thenReply(it.replyTo(), Reply::new))
        .onCommand(
            Take.class,
            it ->
                isResting
                    ? Effect().stash()
                    : Effect().persist(new Added(1)).thenRun(() -> rest(it.restMillis())))
        .onCommand(
            Rested.class,
            it -> {
              isResting = false;
              return Effect().none().thenUnstashAll();
            })
        .onCommand(
            Begin.class, it -> Effect().persist(it.work()).thenReply(it.replyTo(), Reply::new))
        .onCommand(Ring.class, it -> Effect().persist(new Added(1)).thenRun(listener::rung))
        .onCommand(Count.class, it -> Effect().stop().thenReply(it.replyTo(), Reply::new))
        .build();
  }

  /** Pekko's scheduler would round the time up to its tick. */
  private void rest(int millis) {
    listener.taken();
    isResting = millis > 0;
    if (isResting) {
      CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Runnable::run)
          .execute(() -> self.tell(new Rested()));
    }
  }

  @Override
  public EventHandler<Long, Event> eventHandler() {
    return (events, event) -> events + 1;
  }
}
