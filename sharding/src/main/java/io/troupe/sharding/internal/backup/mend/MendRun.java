package io.troupe.sharding.internal.backup.mend;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.troupe.actors.spi.Stages;
import io.troupe.persistence.Printable;
import io.troupe.persistence.ScratchFile;
import io.troupe.sharding.Mend;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.admin.job.Job;
import io.troupe.sharding.internal.admin.job.Refusal;
import io.troupe.sharding.internal.backup.format.Catalog;
import io.troupe.sharding.internal.backup.mend.EntityPlan.Planned;
import io.troupe.sharding.internal.common.ScratchSpace;
import io.troupe.sharding.internal.common.ShardingDispatcher;
import io.troupe.sharding.internal.common.Steps;
import io.troupe.sharding.internal.entity.Regions;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.plugins.journal.Names;
import io.troupe.sharding.internal.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.MendEntity;
import io.troupe.sharding.internal.shard.client.ConcurrencyLimit;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.internal.shard.machine.records.Mends;
import io.troupe.sharding.internal.shard.machine.storage.IdHashes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
import java.util.function.Function;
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

  /** The work of a job for an entity that needs the mend. */
  private interface Step {
    CompletionStage<?> take(String entityId, StoredEntity stored, Planned planned, String version);
  }

  private final ActorSystem<?> system;
  private final StoreNode store;
  private final Steps steps;
  private final Job job;
  private final Shards shards;
  private final String type;
  private final MendRequest request;
  private final @Nullable Function<String, Behavior<?>> behaviors;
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
    if (shards.all().get(0).level() < Mends.LEVEL) {
      throw new Refusal(
          "a mend needs compatibility level 4: upgrade all nodes, and do not set"
              + " troupe.compatibility.max-level below 4");
    } else if (behaviors == null && regions.filter(it -> it.typeNames().contains(type)).isEmpty()) {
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
            (entityId, stored, planned, version) ->
                stored
                    .waiting()
                    .thenAcceptAsync(
                        waiting ->
                            changes.put(entityId, shown(entityId, planned, version, waiting)),
                        steps.executor()))
        .thenApply(all -> new Mend.Plan(List.copyOf(changes.values()), unchanged, refused));
  }

  private static Mend.Change shown(
      String entityId, Planned planned, String version, List<String> waiting) {
    String before = planned.before().text();
    String after = planned.after().text();
    return new Mend.Change(
        entityId,
        version,
        StateText.shortened(before, after),
        StateText.shortened(after, before),
        Stream.concat(Stream.of(planned.note()), waiting.stream()).toList());
  }

  public CompletionStage<Mend.Result> mend(Map<String, String> versions) {
    Set<String> mended = new ConcurrentSkipListSet<>();
    return run(
            "mending",
            versions.keySet(),
            (entityId, stored, planned, version) -> {
              if (!version.equals(versions.get(entityId))) {
                throw new Refusal(
                    "it has written since the plan, or the plan was for another mend: make a new"
                        + " plan");
              }
              return write(stored, planned).thenRun(() -> mended.add(entityId));
            })
        .thenApply(
            all -> {
              LOG.info(
                  "an operator has mended {} entities of type {}: {}",
                  mended.size(),
                  Printable.of(type),
                  Printable.of(request.text()));
              return new Mend.Result(List.copyOf(mended), unchanged, refused);
            });
  }

  private CompletionStage<?> write(StoredEntity stored, Planned planned) {
    MendEntity.Builder mend =
        planned
            .change()
            .setPersistenceId(stored.id())
            .setVersion(stored.status().getVersion())
            .setMend(store.run().newRequest())
            .setRequest(request.text())
            .setTimestamp(store.run().currentMillis());
    job.beginChanges();
    return stored
        .shard()
        .write(Command.newBuilder().setMend(mend).build())
        .thenAccept(
            reply -> {
              if (reply.hasRefused()) {
                throw new Refusal("it has written since the plan: make a new plan");
              }
            });
  }

  private CompletionStage<?> run(String activity, Collection<String> entityIds, Step step) {
    List<String> ids = List.copyOf(new TreeSet<>(entityIds));
    if (ids.size() > MAX_IDS) {
      throw new Refusal(
          "these are %d ids: name at most %d in one call".formatted(ids.size(), MAX_IDS));
    }
    ids.forEach(id -> Names.require("persistence id", persistenceIdOf(id)));
    return using(
        this::newOverflow,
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

  /** The file has no name, so its directory can go at once. */
  private ScratchFile newOverflow() throws IOException {
    Path directory = ScratchSpace.read(system.settings().config()).newDirectory("troupe-mend-");
    try {
      return ScratchFile.create(directory);
    } finally {
      Files.deleteIfExists(directory);
    }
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
        .thenCompose(
            resource ->
                completedStage(resource)
                    .thenCompose(use)
                    .whenCompleteAsync(
                        (result, failure) -> {
                          try {
                            resource.close();
                          } catch (Exception e) {
                            LOG.warn(
                                "a mend could not close a file or a backup target: {}",
                                Job.reasonOf(e));
                          }
                        },
                        steps.io()));
  }

  private CompletionStage<Boolean> forEach(
      String activity, List<String> ids, Function<String, CompletionStage<Boolean>> visit) {
    AtomicInteger next = new AtomicInteger();
    ConcurrencyLimit limit = new ConcurrencyLimit(ENTITIES_AT_ONCE, steps.executor());
    return steps.repeat(
        () -> {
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
                  .thenCompose(
                      outcome -> {
                        if (outcome instanceof EntityPlan.Unchanged same) {
                          unchanged.put(entityId, same.why());
                          return completedStage(true);
                        }
                        return step.take(
                                entityId,
                                stored,
                                requireFits((Planned) outcome),
                                versionOf(stored, backup))
                            .thenApply(taken -> true);
                      });
            },
            steps.executor())
        .exceptionally(
            failure -> {
              if (!(Stages.causeOf(failure) instanceof Refusal refusal)) {
                throw new CompletionException(Stages.causeOf(failure));
              }
              refused.put(entityId, Job.reasonOf(refusal));
              return false;
            });
  }

  private Planned requireFits(Planned planned) {
    int bytes = planned.change().build().getSerializedSize();
    if (bytes > store.shards().maxObjectBytes()) {
      throw new Refusal(
          "that state takes %d bytes: raise troupe.sharding.max-object-bytes".formatted(bytes));
    }
    return planned;
  }

  private String versionOf(StoredEntity stored, Optional<BackedUpEntities> backup) {
    String all =
        stored.status().getVersion()
            + " "
            + request.text()
            + " "
            + backup.map(it -> it.backup().id()).orElse("");
    return HexFormat.of().formatHex(IdHashes.of(all).toByteArray(), 0, Long.BYTES);
  }

  private String persistenceIdOf(String entityId) {
    return type + "|" + entityId;
  }
}
