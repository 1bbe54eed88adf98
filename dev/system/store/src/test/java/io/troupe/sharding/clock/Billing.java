package io.troupe.sharding.clock;

import io.troupe.actors.Troupe;
import io.troupe.projection.ProjectionWorkers;
import io.troupe.projection.ReplicatedProjection;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import java.io.Serializable;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.javadsl.Handler;

/**
 * A service as a user writes it. A subscription renews itself each month by a timer, and sends its
 * price to the customer's ledger. A projection mails each booking, and a view has the totals.
 */
final class Billing {
  static final EntityTypeKey<Command> SUBSCRIPTION =
      EntityTypeKey.create(Command.class, "Subscription");
  static final EntityTypeKey<Book> LEDGER = EntityTypeKey.create(Book.class, "Ledger");
  static final View<Long> TOTALS = View.of("totals", Long.class);
  private static final long PRICE = 900;

  sealed interface Command extends Serializable {}

  record Subscribe(ActorRef<Done> replyTo) implements Command {}

  record Renew(LocalDate first, int month) implements Command {}

  record Renewed(LocalDate first, int month) implements Serializable {}

  record Book(long cents) implements Serializable {}

  record Booked(LocalDate day, long cents) implements Serializable {}

  /** The timestamp is that of the booking's event. */
  record Mail(LocalDate day, Instant timestamp) {}

  private Billing() {}

  static void start(ActorSystem<?> system, List<Mail> mails) {
    Clock clock = Troupe.get(system).clock();
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    sharding.init(
        Entity.of(SUBSCRIPTION, it -> new Subscription(it.getEntityId(), clock)),
        DurableEffects.ofEvents(SUBSCRIPTION, Renewed.class, Integer.class)
            .on(
                Renewed.class,
                (state, e, out) -> {
                  if (e.month() > 0) {
                    out.send(LEDGER, out.entityId(), new Book(PRICE));
                  }
                  LocalDate next = e.first().plusMonths(e.month() + 1L);
                  out.scheduleAt(
                      "renew",
                      next.atStartOfDay(ZoneOffset.UTC).toInstant(),
                      new Renew(e.first(), e.month() + 1));
                }));
    sharding.init(
        Entity.of(LEDGER, it -> new Ledger(it.getEntityId(), clock)),
        DurableEffects.ofEvents(LEDGER, Booked.class, Long.class)
            .view(TOTALS, (total, rows) -> rows.put(ViewKey.of(total), total)));
    ProjectionWorkers.get(system)
        .initBySlices(
            "mails",
            2,
            range ->
                ReplicatedProjection.atLeastOnce(
                    range.id(),
                    EventSourcedProvider.<Booked>eventsBySlices(
                        system,
                        ReplicatedReadJournal.IDENTIFIER,
                        "Ledger",
                        range.min(),
                        range.max()),
                    () ->
                        Handler.fromFunction((EventEnvelope<Booked> it) -> {
                          mails.add(
                              new Mail(it.getEvent().day(), Instant.ofEpochMilli(it.timestamp())));
                          return CompletableFuture.completedStage(Done.getInstance());
                        })));
  }

  private static final class Subscription extends EventSourcedBehavior<Command, Renewed, Integer> {
    private final Clock clock;

    private Subscription(String id, Clock clock) {
      super(PersistenceId.of(SUBSCRIPTION.name(), id));
      this.clock = clock;
    }

    @Override
    public Integer emptyState() {
      return 0;
    }

    @Override
    public CommandHandler<Command, Renewed, Integer> commandHandler() {
      return newCommandHandlerBuilder()
          .forAnyState()
          .onCommand(
              Subscribe.class,
              it ->
                  Effect()
                      .persist(new Renewed(LocalDate.now(clock), 0))
                      .thenReply(it.replyTo(), state -> Done.getInstance()))
          .onCommand(Renew.class, it -> Effect().persist(new Renewed(it.first(), it.month())))
          .build();
    }

    @Override
    public EventHandler<Integer, Renewed> eventHandler() {
      return (months, renewed) -> renewed.month();
    }
  }

  private static final class Ledger extends EventSourcedBehavior<Book, Booked, Long> {
    private final Clock clock;

    private Ledger(String id, Clock clock) {
      super(PersistenceId.of(LEDGER.name(), id));
      this.clock = clock;
    }

    @Override
    public Long emptyState() {
      return 0L;
    }

    @Override
    public CommandHandler<Book, Booked, Long> commandHandler() {
      return (total, book) -> Effect().persist(new Booked(LocalDate.now(clock), book.cents()));
    }

    @Override
    public EventHandler<Long, Booked> eventHandler() {
      return (total, booked) -> total + booked.cents();
    }
  }
}
