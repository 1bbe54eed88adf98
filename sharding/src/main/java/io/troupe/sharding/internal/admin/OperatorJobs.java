package io.troupe.sharding.internal.admin;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Backup;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.DeliveryName;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.ExportedTables;
import io.troupe.sharding.Mend;
import io.troupe.sharding.Progress;
import io.troupe.sharding.Rehearsal;
import io.troupe.sharding.internal.backup.BackupModule;
import io.troupe.sharding.internal.backup.NodeBackups;
import io.troupe.sharding.internal.backup.format.Catalog;
import io.troupe.sharding.internal.backup.mend.FailureSearch;
import io.troupe.sharding.internal.backup.mend.MendRequest;
import io.troupe.sharding.internal.backup.mend.MendRun;
import io.troupe.sharding.internal.backup.restore.BackupChoice;
import io.troupe.sharding.internal.backup.restore.Restore;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.entity.Regions;
import io.troupe.sharding.internal.migration.copy.Copies;
import io.troupe.sharding.internal.migration.export.Scope;
import io.troupe.sharding.internal.migration.export.StoreReader;
import io.troupe.sharding.internal.migration.export.TableExport;
import io.troupe.sharding.internal.migration.rehearsal.RehearsalPlan;
import io.troupe.sharding.internal.migration.rehearsal.RehearsalRun;
import io.troupe.sharding.internal.node.RestoreGate;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.JobKind;
import io.troupe.sharding.internal.node.job.JobRunner;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.node.plugins.query.CopiedOffsets;
import io.troupe.sharding.internal.node.plugins.query.SliceOffsets;
import io.troupe.sharding.internal.proto.rows.DropDelivery;
import io.troupe.sharding.internal.proto.store.Slices;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.spi.BackupTarget;
import io.troupe.sharding.spi.JobSummary;
import io.troupe.sharding.spi.Order;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.TimestampOffset;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The jobs that back up, restore, export, copy and erase data. Thread-safe. */
public final class OperatorJobs {
  private static final Logger LOG = LoggerFactory.getLogger(OperatorJobs.class);

  /** The longest wait, after a restore, for this node to notice that the store is open. */
  private static final Duration MAX_OPEN_WAIT = Duration.ofSeconds(30);

  private static final String CALLS_WAIT =
      "a restored store makes no durable call until you run `troupe calls resume --all`. Leave the"
          + " calls of a trial paused";

  private final ActorSystem<?> system;
  private final StoreNode store;
  private final JobRunner runner;
  private final Steps steps;
  private final NodeBackups backups;
  private final StoreReader reader;
  private final Copies copies;

  public OperatorJobs(ActorSystem<?> system, JobRunner runner) {
    this.system = system;
    this.store = StoreNode.get(system);
    this.runner = runner;
    this.steps = Steps.of(system);
    this.backups = BackupModule.backupsOf(system);
    this.reader = new StoreReader(system);
    this.copies = new Copies(system);
  }

  public CompletionStage<AdminResult<Backup>> backup(
      URI target, boolean isFull, Consumer<Progress> progress) {
    return runner.run(
        JobKind.BACKUP,
        Order.of("backup", "take a backup").on(target).with("full", isFull),
        progress,
        (job, shards) -> {
          requireOpen();
          return backups.take(target, isFull, job).thenApply(AdminResult.Done::new);
        });
  }

  public CompletionStage<AdminResult<List<NodeId>>> erase(
      String type, String entityId, List<String> persistenceIds, Consumer<Progress> progress) {
    return runner.run(
        JobKind.ERASURE,
        Order.of("erase", "erase the entity")
            .on(type)
            .entity(type, entityId)
            .entities(persistenceIds),
        progress,
        (job, shards) -> {
          requireNoRestore();
          Predicate<NodeId> isReachable = ReplicaHost.get(system)::isReachable;
          return store
              .shards()
              .migrationGate()
              .newest(shards)
              .thenCompose(migration ->
                  new Erasure(job, store.ring().client(), shards, isReachable, steps)
                      .run(type, entityId, persistenceIds, migration));
        });
  }

  public CompletionStage<AdminResult<Done>> dropDelivery(
      String type, String entityId, long number) {
    return runner.run(
        JobKind.DROP,
        Order.of("drop", "drop the outbox message or timer")
            .on(type)
            .entity(type, entityId)
            .with("number", number),
        progress -> {},
        (job, shards) -> {
          requireOpen();
          return new DeliveryDrop(job, shards, DropDelivery.Action.DROP)
              .one(type, entityId, number);
        });
  }

  public CompletionStage<AdminResult<List<DeliveryName>>> dropDeliveries(List<DeliveryName> names) {
    return change(
        Order.of("drop", "drop the outbox messages and timers"), DropDelivery.Action.DROP, names);
  }

  public CompletionStage<AdminResult<List<DeliveryName>>> retryCalls(List<DeliveryName> names) {
    return change(Order.of("retry-calls", "retry the calls"), DropDelivery.Action.RETRY, names);
  }

  public CompletionStage<AdminResult<List<DeliveryName>>> failCalls(List<DeliveryName> names) {
    return change(Order.of("fail-calls", "fail the calls"), DropDelivery.Action.FAIL, names);
  }

  public CompletionStage<AdminResult<Long>> retryCalls(String kind) {
    return runner.runBlocking(
        JobKind.DROP,
        Order.of("retry-calls", "retry the calls").on(kind),
        progress -> {},
        (job, shards) -> {
          requireOpen();
          return new CallSteering(system, job, shards).retry(kind);
        });
  }

  /** Pauses or resumes one kind of call, or all. */
  public CompletionStage<AdminResult<Done>> pauseCalls(Optional<String> kind, boolean resumes) {
    String verb = resumes ? "resume" : "pause";
    return runner.run(
        JobKind.PAUSE,
        Order.of(verb + "-calls", verb + " the calls").on(kind.orElse("(all)")),
        progress -> {},
        (job, shards) ->
            new CallSteering(system, job, shards)
                .pause(kind, resumes)
                .thenApply(AdminResult.Done::new));
  }

  private CompletionStage<AdminResult<List<DeliveryName>>> change(
      Order order, DropDelivery.Action action, List<DeliveryName> names) {
    // More are refused, and must not flood the audit trail.
    List<DeliveryName> audited = names.stream().limit(DeliveryDrop.MAX_NAMES).toList();
    return runner.run(
        JobKind.DROP,
        order
            .entities(audited.stream().map(DeliveryName::persistenceId).toList())
            .with("numbers", audited.stream().map(DeliveryName::number).toList()),
        progress -> {},
        (job, shards) -> {
          requireOpen();
          DeliveryDrop drop = new DeliveryDrop(job, shards, action);
          return action == DropDelivery.Action.FAIL
              ? drop.many(names, new FailureCheck(system, shards))
              : drop.many(names);
        });
  }

  public CompletionStage<AdminResult<Done>> leaveOutOfView(
      String view, String type, String entityId) {
    return runner.run(
        JobKind.LEAVE_OUT,
        Order.of("leave-out", "leave the entity out of the view")
            .on(type)
            .entity(type, entityId)
            .withName("view", view),
        progress -> {},
        (job, shards) -> {
          requireOpen();
          return new LeavingOut(view, type, entityId).run(job, shards);
        });
  }

  public CompletionStage<AdminResult<Rehearsal.Result>> rehearse(
      RehearsalPlan plan, Consumer<Progress> progress) {
    return runner.runBlocking(
        JobKind.REHEARSAL,
        Order.of("rehearse", "rehearse the move"),
        progress,
        (job, shards) -> {
          requireOpen();
          return new RehearsalRun(
                  system,
                  plan,
                  _ -> plan.source(),
                  job,
                  /* sourceFollows= */ false,
                  /* copiesBytes= */ false)
              .run();
        });
  }

  public CompletionStage<AdminResult<Mend.Plan>> planMend(
      String type, MendRequest request, List<String> entityIds, Consumer<Progress> progress) {
    return runner.run(
        JobKind.MEND,
        order("plan-mend", "plan the repair", type, request, entityIds),
        progress,
        (job, shards) -> {
          requireOpen();
          return new MendRun(system, job, shards, type, request)
              .plan(entityIds)
              .thenApply(AdminResult.Done::new);
        });
  }

  public CompletionStage<AdminResult<Mend.Result>> mend(
      String type,
      MendRequest request,
      Map<String, String> versions,
      boolean evenIfWritten,
      Consumer<Progress> progress) {
    Order asked = order("mend", "repair the entities", type, request, versions.keySet());
    Order order = request.keepsTimers() ? asked.with("keepTimers", true) : asked;
    return runner.run(
        JobKind.MEND,
        evenIfWritten ? order.with("evenIfWritten", true) : order,
        progress,
        (job, shards) -> {
          requireOpen();
          return new MendRun(system, job, shards, type, request)
              .mend(versions, evenIfWritten)
              .thenApply(AdminResult.Done::new);
        });
  }

  public CompletionStage<AdminResult<Mend.Findings>> findFailing(
      String type, Optional<String> after, Consumer<Progress> progress) {
    return runner.run(
        JobKind.SEARCH,
        Order.of("find-failing", "search for failing entities").on(type),
        progress,
        (job, shards) -> {
          requireOpen();
          return new FailureSearch(system, job, type).run(after).thenApply(AdminResult.Done::new);
        });
  }

  private static Order order(
      String name, String action, String type, MendRequest request, Collection<String> entityIds) {
    return Order.of(name, action)
        .on(type)
        .with("how", request.text())
        .entities(entityIds.stream().map(id -> type + "|" + id).toList());
  }

  private void requireNoRestore() {
    RestoreGate gate = store.shards().restoreGate();
    if (!gate.problems().isEmpty()) {
      throw new Refusal("this store waits for a restore: ask again when that is done");
    }
  }

  private void requireOpen() {
    requireNoRestore();
    store.shards().migrationGate().problems().stream()
        .findFirst()
        .ifPresent(closed -> {
          throw new Refusal(closed.line());
        });
  }

  public CompletionStage<AdminResult<Backup>> restore(
      URI source, BackupChoice choice, Consumer<Progress> progress) {
    return runner.runBlocking(
        JobKind.RESTORE,
        Order.of("restore", "restore").on(source),
        progress,
        job -> beginStoreIfAwaited(source, choice, job),
        (job, shards) -> restore(source, choice, job, shards));
  }

  /** A source that has no such backup begins no store. */
  private CompletionStage<?> beginStoreIfAwaited(URI source, BackupChoice choice, Job job) {
    if (!store.bootstrap().awaitsCommand()) {
      return CompletableFuture.completedStage(true);
    }
    return steps
        .blocking(() -> {
          try (BackupTarget target = BackupModule.open(source, system.settings().config())) {
            return choice.choose(new Catalog(target), Optional.empty());
          }
        })
        .thenCompose(found -> runner.beginStore(job, /* isForRestore= */ true));
  }

  /**
   * Each run of a restore stores the pause in all shards before its first change, so no shard opens
   * without it. A restore that is refused pauses nothing.
   */
  private Backup restore(URI source, BackupChoice choice, Job job, Shards shards)
      throws IOException, InterruptedException {
    job.beforeChanges(
        () -> Blocking.await(new CallSteering(system, job, shards).pauseForRestore()));
    ShardAccess access = store.shards();
    LongSupplier nowMillis = ReplicaHost.get(system).surroundings()::currentTimeMillis;
    BackupTarget target = BackupModule.openRetrying(source, system);
    try {
      Backup restored =
          new Restore(BackupModule.destinationOf(system, shards), target, nowMillis, job)
              .run(choice, access.restoreGate().isEnabled() || access.migrationGate().isClosed());
      Blocking.await(steps.atMost(MAX_OPEN_WAIT, access.open()));
      job.report(new Progress(JobSummary.WARNING + CALLS_WAIT, 0, 0));
      return restored;
    } finally {
      try {
        target.close();
      } catch (IOException e) {
        LOG.warn("The source of a restore could not be closed: {}", Job.reasonOf(e));
      }
    }
  }

  public CompletionStage<AdminResult<Copied>> export(
      Path file, Scope scope, Consumer<Progress> progress) {
    Path absolute = file.toAbsolutePath();
    return runner.runBlocking(
        JobKind.EXPORT,
        exportOrder(absolute, scope),
        progress,
        (job, shards) -> reader.export(absolute, scope, job));
  }

  public CompletionStage<AdminResult<ExportedTables>> exportTables(
      Path directory, Scope scope, Consumer<Progress> progress) {
    Path absolute = directory.toAbsolutePath();
    return runner.runBlocking(
        JobKind.EXPORT,
        exportOrder(absolute, scope).with("tables", true),
        progress,
        (job, shards) -> {
          TableExport export =
              new TableExport(
                  system,
                  job,
                  type -> Regions.ifStarted(system).flatMap(it -> it.behaviorsOf(type)));
          return reader.onLatestCut(() -> export.write(reader, absolute, scope));
        });
  }

  private static Order exportOrder(Path target, Scope scope) {
    Order all = Order.of("export", "export to " + target).on(target);
    if (!scope.prefix().isEmpty()) {
      return all.withPrivate("prefix", scope.prefix());
    }
    Order order = scope.type().map(type -> all.withName("type", type)).orElse(all);
    return scope.entityId().map(id -> order.entity(scope.type().orElse(""), id)).orElse(order);
  }

  public CompletionStage<AdminResult<Copied>> importFrom(
      Path file, ImportedCalls calls, Consumer<Progress> progress) {
    Path absolute = file.toAbsolutePath();
    return runner.runBlocking(
        JobKind.COPY,
        calls.notedIn(Order.of("import", "import " + absolute).on(absolute)),
        progress,
        (job, shards) -> {
          if (calls == ImportedCalls.PAUSED) {
            CallSteering steering = new CallSteering(system, job, shards);
            job.beforeChanges(
                () -> Blocking.await(steering.pause(Optional.empty(), /* resumes= */ false)));
          }
          return copies.importFrom(absolute, calls != ImportedCalls.UNDECIDED, job);
        });
  }

  public CompletionStage<AdminResult<Copied>> copyTo(
      CopySource plugins, boolean leaveSendsAndTimers, Consumer<Progress> progress) {
    return runner.runBlocking(
        JobKind.COPY,
        copyOrder(
            "copy", Stream.of(plugins.journal(), plugins.snapshotStore(), plugins.stateStore())),
        progress,
        (job, shards) -> copies.copyTo(plugins, leaveSendsAndTimers, job));
  }

  public CompletionStage<AdminResult<Copied>> copyFrom(
      CopySource source, Consumer<Progress> progress) {
    return runner.runBlocking(
        JobKind.COPY,
        copyOrder(
            "copy-from", Stream.of(source.journal(), source.snapshotStore(), source.stateStore())),
        progress,
        (job, shards) -> {
          requireOpen();
          return copies.copyFrom(source, job);
        });
  }

  public <J extends CurrentPersistenceIdsQuery & CurrentEventsByPersistenceIdQuery>
      CompletionStage<AdminResult<Copied>> copyFrom(
          J readJournal, Function<Object, Set<String>> tags) {
    return runner.runBlocking(
        JobKind.EVENT_COPY,
        Order.of("copy-events", "copy"),
        progress -> {},
        (job, shards) -> copies.copyFrom(readJournal, tags, job));
  }

  private static Order copyOrder(String name, Stream<Optional<String>> plugins) {
    return Order.of(name, "copy")
        .on(plugins.flatMap(Optional::stream).collect(Collectors.joining(",")));
  }

  public CompletionStage<Offset> offsetAfterCopy(
      String type, int minSlice, int maxSlice, TimestampOffset reached) {
    Slices slices =
        Slices.newBuilder().setEntityType(type).setMin(minSlice).setMax(maxSlice).build();
    return store
        .shards()
        .open()
        .thenCompose(CopiedOffsets::read)
        .thenApplyAsync(
            notes ->
                Offset.sequence(
                    SliceOffsets.translate(CopiedOffsets.journalsIn(notes), slices, reached)),
            system.dispatchers().lookup(ShardingDispatcher.USERS_CODE));
  }

  public CompletionStage<SortedMap<String, Offset>> offsetsOfCopy(String journal) {
    return store
        .shards()
        .open()
        .thenCompose(CopiedOffsets::read)
        .thenApplyAsync(
            notes -> Copies.offsetsIn(notes, journal),
            system.dispatchers().lookup(ShardingDispatcher.USERS_CODE));
  }
}
