package io.troupe.sharding.size;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import java.io.Serializable;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/** Counts its commands and its timers, and shows both counts in a view. */
final class Tally extends EventSourcedBehavior<Tally.Command, Tally.Event, Tally.Counts> {
  static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "Tally");
  static final View<Counts> COUNTS = View.of("counts", Counts.class);

  /** One command in so many sets a timer. */
  static final int ADDS_FOR_TIMER = 10;

  private static final Duration DELAY = Duration.ofSeconds(5);

  sealed interface Command extends Serializable {}

  record Add(ActorRef<Counts> replyTo) implements Command {}

  record Ring() implements Command {}

  sealed interface Event extends Serializable {}

  record Added() implements Event {}

  record Rung() implements Event {}

  record Counts(int added, int rung) implements Serializable {}

  private Tally(String id) {
    super(PersistenceId.of(TYPE.name(), id));
  }

  static void init(ActorSystem<?> system) {
    ReplicatedSharding.get(system)
        .init(
            Entity.of(TYPE, context -> new Tally(context.getEntityId())),
            DurableEffects.ofEvents(TYPE, Event.class, Counts.class)
                .on(
                    Added.class,
                    (counts, added, out) -> {
                      if (counts.added() % ADDS_FOR_TIMER == 1) {
                        out.schedule("after-" + counts.added(), DELAY, new Ring());
                      }
                    })
                .view(COUNTS, (counts, rows) -> rows.put(ViewKey.of(counts.added()), counts)));
  }

  @Override
  public Counts emptyState() {
    return new Counts(0, 0);
  }

  @Override
  public CommandHandler<Command, Event, Counts> commandHandler() {
    return (counts, command) ->
        command instanceof Add add
            ? Effect().persist(new Added()).thenReply(add.replyTo(), after -> after)
            : Effect().persist(new Rung());
  }

  @Override
  public EventHandler<Counts, Event> eventHandler() {
    return (counts, event) ->
        event instanceof Added
            ? new Counts(counts.added() + 1, counts.rung())
            : new Counts(counts.added(), counts.rung() + 1);
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(100, 2);
  }
}
