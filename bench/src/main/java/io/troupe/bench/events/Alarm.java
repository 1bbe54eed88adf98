package io.troupe.bench.events;

import io.troupe.sharding.DurableEffects;
import java.time.Instant;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/** An entity with small events and one durable timer. Its state is the number of its events. */
final class Alarm extends EventSourcedBehavior<Alarm.Command, Alarm.Event, Long> {
  sealed interface Command extends Account.Cbor {}

  /** Stores an event. */
  record Note(ActorRef<Long> replyTo) implements Command {}

  /** Sets the timer in place of an earlier one, and stops the entity. */
  record Schedule(long dueMillis, ActorRef<Long> replyTo) implements Command {}

  /** Stores an event, and stops the entity. */
  record Ring() implements Command {}

  sealed interface Event extends Account.Cbor {}

  record Noted(long number) implements Event {}

  record Scheduled(long dueMillis) implements Event {}

  /** Is told what the entities do, on their threads. */
  interface Listener {
    void recovered(String id);

    void stopped(String id);

    /** May throw, which fails the timer. */
    void rings(String id);
  }

  private final String id;
  private final Listener listener;

  Alarm(EntityTypeKey<Command> type, String id, Listener listener) {
    super(PersistenceId.of(type.name(), id));
    this.id = id;
    this.listener = listener;
  }

  static DurableEffects<Command, Event, Long> effects(EntityTypeKey<Command> type) {
    return DurableEffects.ofEvents(type, Event.class, Long.class)
        .on(
            Scheduled.class,
            (events, set, out) ->
                out.scheduleAt("ring", Instant.ofEpochMilli(set.dueMillis()), new Ring()));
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
            Note.class,
            (events, note) ->
                Effect().persist(new Noted(events + 1)).thenReply(note.replyTo(), now -> now))
        .onCommand(
            Schedule.class,
            it ->
                Effect()
                    .persist(new Scheduled(it.dueMillis()))
                    .thenStop()
                    .thenReply(it.replyTo(), now -> now))
        .onCommand(
            Ring.class,
            (events, ring) -> {
              listener.rings(id);
              return Effect().persist(new Noted(events + 1)).thenStop();
            })
        .build();
  }

  @Override
  public EventHandler<Long, Event> eventHandler() {
    return (events, event) -> events + 1;
  }

  @Override
  public SignalHandler<Long> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(RecoveryCompleted.instance(), events -> listener.recovered(id))
        .onSignal(PostStop.instance(), events -> listener.stopped(id))
        .build();
  }
}
