package io.troupe.compatibility.data;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import java.io.Serializable;
import java.time.Duration;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** A sum with sends, timers and a view. Stored data has these classes, so they must not change. */
final class Purse extends EventSourcedBehavior<Purse.Command, Purse.Add, Long> {
  static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "Purse");
  static final View<Long> SUMS = View.of("sums", Long.class);
  static final String TAG = "added";

  interface Command extends Serializable {}

  /** The ways in which an amount goes on after it was added. */
  enum Then {
    NOTHING,
    SEND,
    SCHEDULE_SOON,
    SCHEDULE_LATE
  }

  /** Is both an event, and the command of a send or a timer. */
  record Add(long amount, Then then) implements Command {}

  record Pay(long amount, Then then, ActorRef<Long> replyTo) implements Command {}

  private final boolean takesDeliveries;

  Purse(String id, boolean takesDeliveries) {
    super(PersistenceId.of(TYPE.name(), id));
    this.takesDeliveries = takesDeliveries;
  }

  /** Unless the purses take deliveries, sends and timers keep waiting. */
  static void init(ActorSystem<?> system, boolean takesDeliveries) {
    ReplicatedSharding.get(system)
        .init(
            Entity.of(TYPE, it -> new Purse(it.getEntityId(), takesDeliveries)),
            DurableEffects.ofEvents(TYPE, Add.class, Long.class)
                .on(
                    Add.class,
                    (sum, added, out) -> {
                      Add again = new Add(added.amount(), Then.NOTHING);
                      switch (added.then()) {
                        case SEND -> out.send(TYPE, "receiver", again);
                        case SCHEDULE_SOON -> out.schedule("soon", Duration.ZERO, again);
                        case SCHEDULE_LATE -> out.schedule("late", Duration.ofDays(36_000), again);
                        case NOTHING -> {}
                      }
                    })
                .view(SUMS, (sum, rows) -> rows.put(ViewKey.of(sum), sum)));
  }

  @Override
  public Long emptyState() {
    return 0L;
  }

  @Override
  public CommandHandler<Command, Add, Long> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Add.class, add -> takesDeliveries ? Effect().persist(add) : Effect().unhandled())
        .onCommand(
            Pay.class,
            pay ->
                Effect()
                    .persist(new Add(pay.amount(), pay.then()))
                    .thenReply(pay.replyTo(), sum -> sum))
        .build();
  }

  /** Appends a digit, so that a sum shows the order of its amounts. */
  @Override
  public EventHandler<Long, Add> eventHandler() {
    return (sum, added) -> 10 * sum + added.amount();
  }

  @Override
  public Set<String> tagsFor(Add added) {
    return Set.of(TAG);
  }
}
