package till;

import io.troupe.projection.EventKeys;
import io.troupe.projection.ProjectionWorkers;
import io.troupe.projection.ReplicatedProjection;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ReplicatedSingleton;
import io.troupe.sharding.Views;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.javadsl.Handler;
import till.Message.Count;
import till.Message.Get;
import till.Message.Paid;
import till.Message.Pay;
import till.Message.Receipt;

/**
 * The first release of a service with keys, sends, timers, a view, a projection and a singleton.
 * {@code TillReleases} edits these sources to make the second one.
 */
public final class Till {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final EntityTypeKey<Message> WALLET = type("Wallet");

  private final ActorSystem<?> system;
  private final ReplicatedSharding sharding;
  private final ActorRef<Message> clerk;

  private Till(ActorSystem<?> system) {
    this.system = system;
    sharding = ReplicatedSharding.get(system);
    initTotals("Total");
    sharding.init(entity(WALLET), Wallet.effects(WALLET));
    clerk =
        ReplicatedSingleton.get(system)
            .init(SingletonActor.of(new Wallet(PersistenceId.ofUniqueId("clerk")), "clerk"));
    ProjectionWorkers.get(system)
        .initBySlices(
            "turnover",
            2,
            range ->
                ReplicatedProjection.atLeastOnce(
                        range.id(),
                        EventSourcedProvider.<Message>eventsBySlices(
                            system,
                            ReplicatedReadJournal.IDENTIFIER,
                            WALLET.name(),
                            range.min(),
                            range.max()),
                        () -> Handler.fromFunction(this::addToTurnover))
                    // So a worker that is killed handles all its events again.
                    .withSaveOffset(1_000_000, Duration.ofHours(1)));
  }

  public static Till start(ActorSystem<?> system) {
    return new Till(system);
  }

  private static EntityTypeKey<Message> type(String name) {
    return EntityTypeKey.create(Message.class, name);
  }

  private static Entity<Message, ?> entity(EntityTypeKey<Message> type) {
    return Entity.of(type, it -> new Wallet(PersistenceId.of(type.name(), it.getEntityId())));
  }

  private void initTotals(String name) {
    sharding.init(entity(type(name)), DurableEffects.none(type(name)));
  }

  /** The memo differs in each repeat, which must not matter with a key of {@link EventKeys}. */
  private CompletionStage<Done> addToTurnover(EventEnvelope<Message> envelope) {
    if (!(envelope.getEvent() instanceof Paid paid)) {
      return CompletableFuture.completedFuture(Done.getInstance());
    }
    String time = Long.toString(System.nanoTime());
    return sharding
        .entityRefOnce(type("Total"), "turnover", EventKeys.of("turnover", envelope) + "/1")
        .<Long>ask(replyTo -> new Count(paid.cents(), time, replyTo), TIMEOUT)
        .thenApply(total -> Done.getInstance());
  }

  public CompletionStage<Long> pay(String key, String from, String to, long cents) {
    return sharding
        .entityRefOnce(WALLET, from, key)
        .<Receipt>ask(replyTo -> new Pay(to, cents, "memo", replyTo), TIMEOUT)
        .thenApply(Receipt::number);
  }

  public CompletionStage<Long> count(String key, String type, String id, long cents) {
    return sharding
        .entityRefOnce(type(type), id, key)
        .ask(replyTo -> new Count(cents, "memo", replyTo), TIMEOUT);
  }

  public CompletionStage<Long> balance(String type, String id) {
    return sharding.entityRefOnce(type(type), id).ask(Get::new, TIMEOUT);
  }

  /** Returns how often the singleton was visited. */
  public CompletionStage<Long> visitClerk() {
    return AskPattern.<Message, Long>ask(
        clerk, replyTo -> new Count(1, "memo", replyTo), TIMEOUT, system.scheduler());
  }

  /** Returns each row of the view as its key, entity and value. */
  public CompletionStage<List<String>> rows() {
    return Views.get(system)
        .read(Wallet.BALANCES.all())
        .thenApply(page ->
            page.rows().stream()
                .map(row -> row.key().text(0) + " " + row.entityId() + " " + row.value())
                .toList());
  }
}
