package io.troupe.sharding.internal.backup.mend;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.troupe.actors.spi.BackgroundWork;
import io.troupe.actors.spi.Stages;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.Printable;
import io.troupe.sharding.EntityPage;
import io.troupe.sharding.Mend;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.base.pekko.FailedRecovery;
import io.troupe.sharding.internal.base.pekko.TrialRecovery;
import io.troupe.sharding.internal.base.pekko.TrialRecovery.Plugin;
import io.troupe.sharding.internal.entity.Regions;
import io.troupe.sharding.internal.entity.views.ViewReads;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.node.plugins.DerivedPlugins;
import io.troupe.sharding.internal.node.plugins.ReadOnlyStores;
import io.troupe.sharding.internal.shard.client.ConcurrencyLimit;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.pattern.CircuitBreakerOpenException;
import org.apache.pekko.persistence.RecoveryTimedOut;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import org.jspecify.annotations.Nullable;

/**
 * One job that finds the entities of a type that cannot recover. It recovers copies of their
 * behaviors, which get no command and no signal, and so neither starts nor disturbs an entity.
 */
public final class FailureSearch {
  /** A search ends with the page of ids in which it has found so many. */
  private static final int MAX_FOUND = 1_000;

  private static final int IDS_IN_PAGE = 250;

  /** The application's own recoveries need Pekko's permits, too. */
  private static final int ENTITIES_AT_ONCE = 16;

  /** The result names each failure, so the log need not. */
  private record Quiet(ReadOnlyStores stores) implements TrialRecovery.Stores {
    @Override
    public Plugin journal(Plugin own, Plugin ownSnapshots) {
      return stores.journal(own, ownSnapshots);
    }

    @Override
    public Plugin snapshotStore(Plugin own) {
      return stores.snapshotStore(own);
    }

    @Override
    public CompletionStage<GetObjectResult<Object>> state(String id) {
      return stores.state(id);
    }

    @Override
    public boolean logsFailures() {
      return false;
    }
  }

  private final ActorSystem<?> system;
  private final Job job;
  private final String type;
  private final Steps steps;
  private final Executor usersCode;
  private final Function<String, Behavior<?>> behaviors;
  private final ViewReads lists;
  private final Quiet stores;
  private final ConcurrencyLimit limit;
  private final Map<String, String> failing = new ConcurrentHashMap<>();
  private final AtomicLong tried = new AtomicLong();
  private volatile @Nullable String next;

  /** Throws a {@link Refusal} if this node cannot recover entities of the type. */
  public FailureSearch(ActorSystem<?> system, Job job, String type) {
    Optional<Regions> regions = Regions.ifStarted(system);
    this.behaviors =
        regions
            .flatMap(it -> it.behaviorsOf(type))
            .orElseThrow(() ->
                new Refusal(
                    "this node has started no typed entities of type %s: check the name, or ask a node that has. Classic actors cannot be tried"
                        .formatted(Printable.of(type))));
    this.lists = regions.orElseThrow().views().reads();
    this.system = system;
    this.job = job;
    this.type = type;
    this.steps = Steps.of(system);
    this.usersCode = system.dispatchers().lookup(ShardingDispatcher.USERS_CODE);
    this.limit = new ConcurrencyLimit(ENTITIES_AT_ONCE, steps.executor());
    // An entity whose first events are deleted recovers from those that are left.
    this.stores =
        new Quiet(
            ReadOnlyStores.ofEntities(system.classicSystem())
                .acceptingCut(/* isRestored= */ false));
  }

  public CompletionStage<Mend.Findings> run(Optional<String> after) {
    next = after.orElse(null);
    return steps
        .repeat(() ->
            lists.entities(type, IDS_IN_PAGE, Optional.ofNullable(next)).thenCompose(this::tryAll))
        .thenCompose(
            all -> tried.get() == 0 && after.isEmpty() ? requireVisible() : completedStage(true))
        .thenApply(all -> new Mend.Findings(tried.get(), failing, Optional.ofNullable(next)));
  }

  /**
   * Tells a type without entities from one that stores them elsewhere, by the behavior of a sample
   * id. An application may parse its ids as numbers or as UUIDs.
   */
  private CompletionStage<Boolean> requireVisible() {
    return recover("1")
        .exceptionallyCompose(noNumber -> recover(new UUID(0, 1).toString()))
        .handleAsync(
            (sample, failure) -> {
              if (failure != null) {
                throw cannotLook(
                    "a sample id fails with " + FailedRecovery.describe(Stages.causeOf(failure)));
              }
              Map<String, Plugin> plugins = sample.storage().orElseThrow().plugins();
              String kind = plugins.containsKey("state") ? "state" : "journal";
              Optional<String> other =
                  DerivedPlugins.otherThanReplicated(
                      system.settings().config(), kind, Objects.requireNonNull(plugins.get(kind)));
              if (other.isPresent()) {
                throw cannotLook("the behavior uses the plugin '" + other.get() + "'");
              }
              return true;
            },
            usersCode);
  }

  private Refusal cannotLook(String why) {
    return new Refusal(
        Printable.of(
            "nothing is stored under %s|ID, and entities with another persistence id or plugin cannot be tried: send each a message, and see `troupe entities --failing`. The type may have such entities, as %s"
                .formatted(type, why)));
  }

  private CompletionStage<Boolean> tryAll(EntityPage page) {
    next = page.next().orElse(null);
    return Stages.all(
            page.ids().stream()
                .map(id ->
                    limit.take(
                        () -> steps.pace().runSmall(BackgroundWork.SEARCHES, () -> tryTwice(id)))))
        .thenCompose(
            all -> job.reportAsync(new Progress("trying entities", tried.addAndGet(all.size()), 0)))
        .thenApply(reported -> page.next().isPresent() && failing.size() < MAX_FOUND);
  }

  /** An entity that runs may delete events between the two reads of a recovery. */
  private CompletionStage<Boolean> tryTwice(String entityId) {
    return failureOf(entityId)
        .thenCompose(first -> first.isEmpty() ? completedStage(first) : failureOf(entityId))
        .thenApplyAsync(
            failure -> {
              failure.ifPresent(it -> failing.put(entityId, explain(it)));
              return true;
            },
            usersCode);
  }

  private CompletionStage<Optional<Throwable>> failureOf(String entityId) {
    return recover(entityId)
        .handle((recovered, failure) -> Optional.ofNullable(failure).map(Stages::causeOf));
  }

  private CompletionStage<TrialRecovery.Recovered> recover(String entityId) {
    return TrialRecovery.run(
        system,
        type + "|" + entityId,
        () -> behaviors.apply(entityId),
        stores,
        (sequenceNr, state, event, handler) -> marking(sequenceNr, handler));
  }

  private static @Nullable Object marking(long sequenceNr, Supplier<@Nullable Object> handler) {
    try {
      return handler.get();
    } catch (Throwable thrown) { // Scala code throws checked exceptions, too
      FailedRecovery.markUnreadable(thrown, FailedRecovery.Step.EVENT, sequenceNr);
      throw thrown;
    }
  }

  /** A failure of the store says nothing about the entity, and ends the search. */
  private static String explain(Throwable failure) {
    Optional<FailedRecovery.Position> position = FailedRecovery.unreadableIn(failure);
    String cause = FailedRecovery.describe(failure);
    if (position.isEmpty() && FailedRecovery.causes(failure).anyMatch(FailureSearch::isOfStore)) {
      throw new Refusal("the store has failed a recovery: see `troupe status`, and search again");
    }
    return position
        .map(it ->
            it.step() == FailedRecovery.Step.STATE
                ? "revision " + it.number()
                : it.step() + " " + it.number())
        .map(where -> "at " + where + ": " + cause)
        .orElse(cause);
  }

  private static boolean isOfStore(Throwable cause) {
    return cause instanceof JournalException
        || cause instanceof RecoveryTimedOut
        || cause instanceof TimeoutException
        || cause instanceof CircuitBreakerOpenException;
  }
}
