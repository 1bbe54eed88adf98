package io.troupe.sharding.internal.backup.mend;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.troupe.actors.spi.Stages;
import io.troupe.persistence.Printable;
import io.troupe.sharding.Mend;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.backup.format.Catalog;
import io.troupe.sharding.internal.backup.mend.EntityPlan.Planned;
import io.troupe.sharding.internal.base.ScratchSpace;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.base.StateText;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.entity.Regions;
import io.troupe.sharding.internal.entity.once.DeclaredEffects;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.node.plugins.journal.Names;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.MendEntity;
import io.troupe.sharding.internal.proto.store.MendStatus;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.ConcurrencyLimit;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.internal.shard.machine.storage.IdHashes;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One job that plans mends, or carries them out. A mend makes its plan again, so that no node has
 * to keep a plan. It goes on only for the entities whose version is the one that the operator has
 * seen.
 */
public final class MendRun {
  private static final Logger LOG = LoggerFactory.getLogger(MendRun.class);
  private static final int MAX_IDS = 10_000;
  private static final int ENTITIES_AT_ONCE = 32;
  private static final int ENTITIES_IN_STEP = 250;
  private static final int HALF_VERSION_CHARS = 8;

  /** An actor that stops does not wait for its deletions, nor a classic actor for its snapshots. */
  private static final int MAX_LATE_WRITES = 5;

  /**
   * The plan for an entity that needs the mend.
   *
   * @param version its first half stands for the mend, and its second for what the entity has
   *     stored
   */
  private record Decision(String entityId, TrialStates trials, Planned planned, String version) {}

  /** The work of a job for such an entity. */
  private interface Step {
    /**
     * @param again makes the plan anew; empty if the entity no longer needs the mend
     */
    CompletionStage<?> take(Decision decision, Supplier<CompletionStage<Optional<Decision>>> again);
  }

  private final ActorSystem<?> system;
  private final StoreNode store;
  private final Steps steps;
  private final Job job;
  private final Shards shards;
  private final String type;
  private final MendRequest request;
  private final @Nullable Function<String, Behavior<?>> behaviors;
  private final @Nullable DeclaredEffects effects;
  private final Map<String, String> unchanged = new ConcurrentHashMap<>();
  private final Map<String, String> refused = new ConcurrentHashMap<>();

  /** Throws a {@link Refusal} if no entity of the type can have this mend. */
  public MendRun(ActorSystem<?> system, Job job, Shards shards, String type, MendRequest request) {
    this.system = system;
    this.store = StoreNode.get(system);
    this.steps = Steps.of(system);
    this.job = job;
    this.shards = shards;
    this.type = type;
    this.request = request;
    Optional<Regions> regions = Regions.ifStarted(system);
    this.behaviors = regions.flatMap(it -> it.behaviorsOf(type)).orElse(null);
    this.effects =
        regions
            .flatMap(it -> it.effectsOf(type))
            .filter(it -> it.kind() != DeclaredEffects.Kind.NONE)
            .orElse(null);
    if (behaviors == null && regions.filter(it -> it.typeNames().contains(type)).isEmpty()) {
      throw new Refusal(
          "node %s has not started the entity type %s: check the name, or ask a node that has"
              .formatted(store.run().self(), Printable.of(type)));
    } else if (behaviors == null
        && (request instanceof MendRequest.ToEvent || request instanceof MendRequest.FromBackup)) {
      throw new Refusal(
          "the entities of type %s are classic actors, whose state Troupe cannot compute: drop their snapshots, or correct them with a command of their own"
              .formatted(Printable.of(type)));
    }
  }

  public CompletionStage<Mend.Plan> plan(Collection<String> entityIds) {
    if (entityIds.isEmpty()) {
      throw new Refusal("name at least one entity id");
    }
    Map<String, Mend.Change> changes = new ConcurrentSkipListMap<>();
    return run(
            "planning",
            entityIds,
            (decision, again) ->
                notesOfRows(decision)
                    .thenAcceptAsync(
                        notes -> changes.put(decision.entityId(), shown(decision, notes)),
                        steps.executor()))
        .thenApply(all -> new Mend.Plan(List.copyOf(changes.values()), unchanged, refused));
  }

  private CompletionStage<List<String>> notesOfRows(Decision decision) {
    Planned planned = decision.planned();
    return effects != null && planned.rewind().isPresent()
        ? new RewindNotes(decision.trials(), effects, decision.entityId(), planned.rewind().get())
            .read(planned.change().getSnapshot())
        : decision.trials().stored().waiting(steps, 1).thenApply(StoredEntity.Waiting::notes);
  }

  private static Mend.Change shown(Decision decision, List<String> notesOfRows) {
    Planned planned = decision.planned();
    String before = planned.before().text();
    String after = planned.after().text();
    return new Mend.Change(
        decision.entityId(),
        decision.version(),
        StateText.shortened(before, after),
        StateText.shortened(after, before),
        Stream.concat(Stream.of(planned.note()), notesOfRows.stream()).toList());
  }

  /**
   * Carries a plan out.
   *
   * @param evenIfWritten whether writes since the plan may be lost
   */
  public CompletionStage<Mend.Result> mend(Map<String, String> versions, boolean evenIfWritten) {
    Set<String> mended = new ConcurrentSkipListSet<>();
    boolean takesWrites = evenIfWritten || request instanceof MendRequest.DropSnapshots;
    Consumer<Decision> check =
        now -> requireSeen(now.version(), versions.getOrDefault(now.entityId(), ""), takesWrites);
    return run(
            "repairing",
            versions.keySet(),
            (decision, again) -> {
              check.accept(decision);
              return writeAtRest(decision, again, check)
                  .thenAccept(isWritten -> {
                    if (isWritten) {
                      mended.add(decision.entityId());
                    }
                  });
            })
        .thenApply(all -> {
          LOG.info(
              "an operator has repaired {} entities of type {}: {}",
              mended.size(),
              Printable.of(type),
              Printable.of(request.text()));
          return new Mend.Result(List.copyOf(mended), unchanged, refused);
        });
  }

  private static void requireSeen(String version, String seen, boolean takesWrites) {
    if (!seen.startsWith(version.substring(0, HALF_VERSION_CHARS))) {
      throw new Refusal(
          "the plan was for another repair, or the entity was repaired or erased since: make a new"
              + " plan");
    } else if (!takesWrites && !seen.equals(version)) {
      throw new Refusal(
          "it has written since the plan: make a new plan, or give up those writes with"
              + " --even-if-written");
    }
  }

  /** Returns false if the entity no longer needs the mend. */
  private CompletionStage<Boolean> writeAtRest(
      Decision first,
      Supplier<CompletionStage<Optional<Decision>>> again,
      Consumer<Decision> check) {
    StoredEntity stored = first.trials().stored();

    Hold hold = new Hold(stored, store.run().newRequest() | 1, steps);
    return hold.begin()
        .thenCompose(status -> {
          CompletionStage<Optional<Decision>> plan =
              status.getVersion() == stored.status().getVersion()
                  ? completedStage(Optional.of(first))
                  : again.get();
          return writeWithRetries(
              plan,
              again,
              check.andThen(checked -> hold.requireLasts()),
              hold.hasStopped(status) ? MAX_LATE_WRITES : 0);
        })
        .whenComplete((isWritten, failure) -> {
          if (failure != null || !isWritten) {
            hold.end();
          }
        });
  }

  /** Plans again if the entity's records have changed between the plan and its write. */
  private CompletionStage<Boolean> writeWithRetries(
      CompletionStage<Optional<Decision>> plan,
      Supplier<CompletionStage<Optional<Decision>>> again,
      Consumer<Decision> check,
      int retries) {
    return plan.thenCompose(decision -> {
      if (decision.isEmpty()) {
        return completedStage(false);
      }
      check.accept(decision.get());
      return write(decision.get())
          .thenCompose(reply -> {
            if (!reply.hasRefused()) {
              return completedStage(true);
            } else if (retries == 0) {
              throw new Refusal("it has written during the repair: repeat the repair");
            }
            return writeWithRetries(again.get(), again, check, retries - 1);
          });
    });
  }

  private CompletionStage<Reply> write(Decision decision) {
    StoredEntity stored = decision.trials().stored();
    MendEntity.Builder mend =
        decision
            .planned()
            .change()
            .setPersistenceId(stored.id())
            .setVersion(stored.status().getVersion())
            .setMend(store.run().newRequest())
            .setRequest(request.text())
            .setTimestamp(store.run().currentMillis());
    job.beginChanges();
    return stored.shard().write(Command.newBuilder().setMend(mend).build());
  }

  private CompletionStage<?> run(String activity, Collection<String> entityIds, Step step) {
    List<String> ids = List.copyOf(new TreeSet<>(entityIds));
    if (ids.size() > MAX_IDS) {
      throw new Refusal(
          "these are %d ids: name at most %d in one call".formatted(ids.size(), MAX_IDS));
    } else if (ids.size() > 1 && request.takenBack().filter(it -> it.end() > 0).isPresent()) {
      throw new Refusal("--taken-back gives the events of one entity: name only that entity");
    }
    ids.forEach(id -> Names.require("persistence id", persistenceIdOf(id)));
    return using(
        () -> ScratchSpace.read(system.settings().config()).newFile("troupe-mend-"),
        overflow -> {
          TrialStates.Setup setup =
              new TrialStates.Setup(
                  system,
                  steps,
                  system.dispatchers().lookup(ShardingDispatcher.USERS_CODE),
                  new PayloadCodec(system.classicSystem()),
                  overflow);
          return readBackup(ids, setup)
              .thenCompose(backup -> forEach(activity, ids, id -> visit(id, setup, backup, step)));
        });
  }

  private CompletionStage<Optional<BackedUpEntities>> readBackup(
      List<String> ids, TrialStates.Setup setup) {
    if (!(request instanceof MendRequest.FromBackup from)) {
      return completedStage(Optional.empty());
    }
    long founded = store.ring().client().newestState().getFoundedMillis();
    return using(
            () -> from.open(system.settings().config()),
            target ->
                BackedUpEntities.read(
                    new Catalog(target),
                    from.choice(),
                    founded,
                    ids.stream().map(this::persistenceIdOf).toList(),
                    setup,
                    job))
        .thenApply(Optional::of);
  }

  private <R extends AutoCloseable, T> CompletionStage<T> using(
      Callable<R> open, Function<R, CompletionStage<T>> use) {
    return steps
        .blocking(open)
        .thenCompose(resource ->
            completedStage(resource)
                .thenCompose(use)
                .whenCompleteAsync(
                    (result, failure) -> {
                      try {
                        resource.close();
                      } catch (Exception e) {
                        LOG.warn(
                            "a repair could not close a file or a backup target: {}",
                            Job.reasonOf(e));
                      }
                    },
                    steps.io()));
  }

  private CompletionStage<Boolean> forEach(
      String activity, List<String> ids, Function<String, CompletionStage<Boolean>> visit) {
    AtomicInteger next = new AtomicInteger();
    ConcurrencyLimit limit = new ConcurrencyLimit(ENTITIES_AT_ONCE, steps.executor());
    return steps.repeat(() -> {
      int from = next.getAndAdd(ENTITIES_IN_STEP);
      int to = Math.min(ids.size(), from + ENTITIES_IN_STEP);
      return CompletableFuture.allOf(
              ids.subList(from, to).stream()
                  .map(id -> limit.take(() -> visit.apply(id)))
                  .map(CompletionStage::toCompletableFuture)
                  .toArray(CompletableFuture<?>[]::new))
          .thenCompose(all -> job.reportAsync(new Progress(activity, to, ids.size())))
          .thenApply(reported -> to < ids.size());
    });
  }

  /** A refusal concerns one entity. Any other failure, such as a silent shard, ends the job. */
  private CompletionStage<Boolean> visit(
      String entityId, TrialStates.Setup setup, Optional<BackedUpEntities> backup, Step step) {
    Supplier<CompletionStage<Optional<Decision>>> plan = () -> decide(entityId, setup, backup);
    return plan.get()
        .thenCompose(decision ->
            decision.isEmpty()
                ? completedStage(true)
                : step.take(decision.get(), plan).thenApply(taken -> true))
        .exceptionally(failure -> {
          if (!(Stages.causeOf(failure) instanceof Refusal refusal)) {
            throw new CompletionException(Stages.causeOf(failure));
          }
          refused.put(entityId, Job.reasonOf(refusal));
          return false;
        });
  }

  private CompletionStage<Optional<Decision>> decide(
      String entityId, TrialStates.Setup setup, Optional<BackedUpEntities> backup) {
    String id = persistenceIdOf(entityId);
    return StoredEntity.read(shards.of(id), id)
        .thenComposeAsync(
            stored -> {
              TrialStates trials =
                  new TrialStates(
                      setup,
                      stored,
                      Optional.ofNullable(behaviors).map(of -> () -> of.apply(entityId)));
              return new EntityPlan(trials, request, backup)
                  .decide()
                  .thenCompose(outcome -> checkTimers(trials, outcome))
                  .thenApply(outcome ->
                      switch (outcome) {
                        case EntityPlan.Unchanged(String why) -> {
                          unchanged.put(entityId, why);
                          yield Optional.empty();
                        }
                        case Planned planned ->
                            Optional.of(
                                new Decision(
                                    entityId,
                                    trials,
                                    requireFits(planned),
                                    versionOf(stored.status(), backup)));
                      });
            },
            steps.executor());
  }

  private CompletionStage<EntityPlan.Outcome> checkTimers(
      TrialStates trials, EntityPlan.Outcome outcome) {
    return outcome instanceof Planned it && it.rewind().isPresent() && !request.keepsTimers()
        ? RewoundTimers.requireNone(trials, it.rewind().get()).thenApply(_ -> outcome)
        : completedStage(outcome);
  }

  private Planned requireFits(Planned planned) {
    int bytes = planned.change().build().getSerializedSize();
    if (bytes > store.shards().maxObjectBytes()) {
      throw new Refusal(
          "that state takes %d bytes: raise troupe.sharding.max-object-bytes".formatted(bytes));
    }
    return planned;
  }

  private String versionOf(MendStatus status, Optional<BackedUpEntities> backup) {
    return halfOf(
            "%s %s %s %s"
                .formatted(
                    status.getLast().getMend(),
                    status.getWasErased(),
                    request.text() + request.takenBack().map(MendList::toString).orElse(""),
                    backup.map(it -> it.backup().id()).orElse("")))
        + halfOf(Long.toString(status.getVersion()));
  }

  private static String halfOf(String text) {
    return HexFormat.of().formatHex(IdHashes.of(text).toByteArray(), 0, HALF_VERSION_CHARS / 2);
  }

  private String persistenceIdOf(String entityId) {
    return type + "|" + entityId;
  }
}
