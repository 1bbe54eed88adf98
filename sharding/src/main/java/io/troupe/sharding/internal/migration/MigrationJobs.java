package io.troupe.sharding.internal.migration;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Migration;
import io.troupe.sharding.Migration.Option;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.base.pekko.StoreContract;
import io.troupe.sharding.internal.migration.copy.Copies;
import io.troupe.sharding.internal.migration.tables.ChangeLog;
import io.troupe.sharding.internal.node.MigrationGate;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.JobKind;
import io.troupe.sharding.internal.node.job.JobRunner;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.migration.DatabaseMark;
import io.troupe.sharding.internal.proto.migration.MigrationRecord;
import io.troupe.sharding.internal.proto.migration.MigrationRecord.Phase;
import io.troupe.sharding.internal.proto.migration.MigrationRequest;
import io.troupe.sharding.internal.proto.migration.MigrationRequest.Verb;
import io.troupe.sharding.internal.proto.restore.LoadStatus;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.ring.Placement;
import io.troupe.sharding.spi.Order;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operator's steps of a migration, on any node. A step puts its request into the record, and
 * shows the progress until the {@link MigrationWorker} has answered. A step that has been taken
 * already is done. Thread-safe.
 */
public final class MigrationJobs {
  private static final Logger LOG = LoggerFactory.getLogger(MigrationJobs.class);
  private static final Duration POLL = Duration.ofMillis(100);

  /** Changes nothing, and ends a step as done. */
  private static final class DoneBefore extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private interface Work {
    void run(MigrationStore records, Job job) throws IOException, InterruptedException;
  }

  private final ActorSystem<?> system;
  private final StoreNode store;
  private final MigrationGate gate;
  private final JobRunner runner;

  public MigrationJobs(ActorSystem<?> system, JobRunner runner) {
    this.system = system;
    this.store = StoreNode.get(system);
    this.gate = store.shards().migrationGate();
    this.runner = runner;
  }

  public CompletionStage<Migration> status() {
    CompletionStage<MigrationRecord> newest =
        gate.isEnabled()
            ? store
                .shards()
                .placed()
                .thenCompose(gate::read)
                .thenApply(any -> gate.known().orElseThrow())
            : CompletableFuture.completedStage(gate.known().orElseThrow());
    return runner.audited(
        Order.of("migrate-status", "show the migration"),
        newest.thenApply(this::statusOf),
        any -> true);
  }

  private Migration statusOf(MigrationRecord record) {
    return MigrationStatus.of(record, store.run().currentMillis());
  }

  public CompletionStage<AdminResult<Migration>> start(
      List<String> tags, Set<Option> options, Consumer<Progress> progress) {
    return run(
        "start",
        "start the migration",
        StepOptions.of(options, Set.of()),
        progress,
        job -> beginStoreIfAwaited(job, () -> checked(tags, options, /* store= */ 0, job)),
        (records, job) -> {
          boolean isNew = isEmpty(records) && records.read().getPhase() == Phase.WAITING;
          Optional<MigrationRecord> checked =
              isNew || MigrationStatus.isBeforeCutover(records.read())
                  ? Optional.of(checked(tags, options, gate.store(), job))
                  : Optional.empty();
          request(
              records,
              Verb.START,
              StepOptions.of(checked.isPresent() ? options : Set.of(), Set.of()),
              job,
              now -> {
                if (now.getPhase() == Phase.WAITING && !isNew) {
                  throw refusalIn(Phase.NONE);
                } else if (now.getPhase() == Phase.CUT_OVER
                    && now.getMarksCount() > 0
                    && !options.contains(Option.NO_TRIGGERS)) {
                  return; // the worker installs what the database has lost
                }
                requirePhase(
                    now,
                    Set.of(Phase.WAITING, Phase.COPYING, Phase.FOLLOWING),
                    Set.of(Phase.CUT_OVER, Phase.COMPLETE));
                if (now.getPhase() == Phase.WAITING) {
                  now.setPhase(Phase.COPYING).setWorker(store.run().self().value());
                }
                checked.ifPresent(it -> noteSource(it, options, now));
              });
        });
  }

  /** The marks that are known stay, also for a step that is to remove them. */
  private static void noteSource(
      MigrationRecord checked, Set<Option> options, MigrationRecord.Builder now) {
    if (!checked.getSource().equals(now.getSource())) {
      now.setSource(checked.getSource()).setComparesAll(true).clearVerification();
    }
    if (!options.contains(Option.NO_TRIGGERS) || now.getMarksCount() > 0) {
      Map<String, DatabaseMark> marks = new HashMap<>(checked.getMarksMap());
      marks.replaceAll(now::getMarksOrDefault);
      now.clearMarks().putAllMarks(marks);
    }
  }

  private static boolean isEmpty(MigrationStore records) {
    return Blocking.await(Stages.all(records.shards().all().stream().map(Shard::loadStatus)))
        .stream()
        .allMatch(status -> status.getStage() == LoadStatus.Stage.EMPTY);
  }

  /**
   * Returns a record with the source, and an empty mark for each plugin if all can have triggers.
   * An empty source may be the wrong database, whose migration would open an empty store.
   */
  private MigrationRecord checked(List<String> tags, Set<Option> options, long store, Job job) {
    job.report(new Progress("checking the database", 0, 0));
    StoreContract.COPIES.require(system.classicSystem());
    try {
      MigrationRecord.Builder checked =
          MigrationRecord.newBuilder()
              .setSource(
                  OldDatabase.sourceIn(system)
                      .setNamesTags(!tags.isEmpty() || options.contains(Option.NO_TAGS))
                      .addAllTags(tags)
                      .setLeavesUnlistedIds(options.contains(Option.LEAVE_UNLISTED_IDS)));
      try (OldDatabase database = OldDatabase.of(system, checked.getSource())) {
        List<ChangeLog> logs = database.tables().changeLogs();
        DatabaseMarks.requireUnmoved(logs, store);
        logs.forEach(log -> checked.putMarks(log.pluginId(), DatabaseMark.getDefaultInstance()));
        if (!new Copies(system).indexOf(database.plugins(), database.tables()).hasAnyId()) {
          throw new Refusal(
              "the database has no event and no state: check its settings, or run `troupe init` to"
                  + " bootstrap the cluster without data");
        }
        database.requireOwnTags();
      }
      return checked.build();
    } catch (IllegalArgumentException | IllegalStateException unfit) {
      throw new Refusal(OldDatabase.withUsersIds(Job.reasonOf(unfit)));
    }
  }

  public CompletionStage<AdminResult<Migration>> verify(Consumer<Progress> progress) {
    return run(
        "verify",
        "verify the migration",
        StepOptions.NONE,
        progress,
        (records, job) ->
            request(
                records,
                Verb.VERIFY,
                StepOptions.NONE,
                job,
                now -> {
                  requirePhase(now, Set.of(Phase.FOLLOWING, Phase.CUT_OVER), Set.of());
                  if (now.getPhase() == Phase.CUT_OVER && !now.getDatabaseFollows()) {
                    throw new Refusal(
                        "the database does not follow the store, so there is nothing to compare");
                  }
                }));
  }

  public CompletionStage<AdminResult<Migration>> cutOver(
      Set<Option> chosen, Set<String> leftWorkers, Consumer<Progress> progress) {
    StepOptions options = StepOptions.of(chosen, leftWorkers);
    return run(
        "cutover",
        "cut over",
        options,
        progress,
        (records, job) ->
            request(
                records,
                Verb.CUTOVER,
                options,
                job,
                now -> {
                  requirePhase(
                      now, Set.of(Phase.FOLLOWING), Set.of(Phase.CUT_OVER, Phase.COMPLETE));
                  MigrationStatus.requireNone(
                      MigrationStatus.verificationObstacle(now.build(), options));
                }));
  }

  public CompletionStage<AdminResult<Migration>> rollBack(
      Set<Option> chosen, Set<String> leftWorkers, Consumer<Progress> progress) {
    StepOptions options = StepOptions.of(chosen, leftWorkers);
    Set<Phase> fitting = Set.of(Phase.COPYING, Phase.FOLLOWING, Phase.CUT_OVER, Phase.ROLLING_BACK);
    return run(
        "rollback",
        "roll back",
        options,
        progress,
        (records, job) ->
            request(
                records,
                Verb.ROLLBACK,
                options,
                job,
                now -> requirePhase(now, fitting, Set.of(Phase.ROLLED_BACK))));
  }

  /** Needs no worker, as that may wait for a database that is gone. */
  public CompletionStage<AdminResult<Migration>> complete(Set<Option> chosen) {
    StepOptions options = StepOptions.of(chosen, Set.of());
    return run(
        "complete",
        "complete the migration",
        options,
        _ -> {},
        (records, job) -> {
          MigrationRecord before = records.read();
          long revision =
              records
                  .update(now -> {
                    requirePhase(now, Set.of(Phase.CUT_OVER), Set.of(Phase.COMPLETE));
                    requireNoRequest(now);
                    MigrationStatus.requireNone(
                        MigrationStatus.refusedObstacle(now.build(), options));
                    job.beginChanges();
                    now.clear()
                        .setStore(gate.store())
                        .setPhase(Phase.COMPLETE)
                        .addAllReplaced(before.getReplacedList());
                  })
                  .revision();
          if (before.getMarksCount() > 0) {
            markAsComplete(before, revision);
          }
        });
  }

  /**
   * The cutover has left the fence and a mark, so a database that is away loses nothing by that.
   */
  private void markAsComplete(MigrationRecord before, long revision) {
    try (OldDatabase database = OldDatabase.of(system, before.getSource())) {
      database.tables().changeLogs().forEach(log -> log.complete(before.getStore(), revision));
    } catch (IllegalStateException | Refusal failure) {
      LOG.warn(
          "The migration is complete, but the database keeps the mark of its cutover: {}",
          Job.reasonOf(failure));
    }
  }

  /** Returns whether {@link #init} must be used, as only its word opens the store. */
  public boolean keepsStoreClosed() {
    return gate.isClosed() && !store.shards().restoreGate().isEnabled();
  }

  /** Opens a store without data, unless it has any, or its migration has begun. */
  public CompletionStage<AdminResult<Placement>> init() {
    return runner.runBlocking(
        JobKind.MEMBERS,
        Order.of("init", "bootstrap an empty store"),
        progress -> {},
        job -> beginStoreIfAwaited(job, () -> true),
        (job, shards) -> {
          MigrationStore records = new MigrationStore(gate, shards, store.run());
          boolean isEmpty = isEmpty(records);
          records.update(now -> {
            if (now.getPhase() != Phase.WAITING || !isEmpty) {
              throw refusalIn(now.getPhase() == Phase.WAITING ? Phase.NONE : now.getPhase());
            }
            job.beginChanges();
            now.setPhase(Phase.NONE);
          });
          return store.ring().placement().orElseThrow();
        });
  }

  /**
   * @param check may block, and throws if no store shall begin
   */
  private CompletionStage<?> beginStoreIfAwaited(Job job, Callable<?> check) {
    return gate.isEnabled() && store.bootstrap().awaitsCommand()
        ? Steps.of(system)
            .blocking(check)
            .thenCompose(fits -> runner.beginStore(job, /* isForRestore= */ false))
        : CompletableFuture.completedStage(true);
  }

  private CompletionStage<AdminResult<Migration>> run(
      String verb, String action, StepOptions options, Consumer<Progress> progress, Work work) {
    return run(
        verb, action, options, progress, job -> CompletableFuture.completedStage(true), work);
  }

  private CompletionStage<AdminResult<Migration>> run(
      String verb,
      String action,
      StepOptions options,
      Consumer<Progress> progress,
      JobRunner.FirstStep first,
      Work work) {
    Order order = Order.of("migrate-" + verb, action);
    List<String> given =
        Stream.concat(
                options.request().getOptionsList().stream(),
                options.request().getLeftWorkersList().stream())
            .toList();
    return runner.runBlocking(
        JobKind.MIGRATION,
        given.isEmpty() ? order : order.with("options", given),
        progress,
        first,
        (job, shards) -> {
          if (!gate.isEnabled()) {
            throw new Refusal("this node replaces no plugins: name them in " + ReplacedPlugins.KEY);
          } else if (!store.shards().restoreGate().problems().isEmpty()) {
            throw new Refusal("this store waits for a restore, and takes no migration");
          }

          MigrationStore records = new MigrationStore(gate, shards, store.run());
          try {
            work.run(records, job);
          } catch (DoneBefore repeated) {
            // The status says so.
          }
          return statusOf(records.read());
        });
  }

  /**
   * Makes a request, unless the same one is open, and waits for its answer.
   *
   * @param check throws if the record does not allow the request
   */
  private void request(
      MigrationStore records,
      Verb verb,
      StepOptions options,
      Job job,
      Consumer<MigrationRecord.Builder> check)
      throws InterruptedException {
    MigrationRequest own =
        options.request().toBuilder()
            .setVerb(verb)
            .setNumber(store.run().newRequest())
            .setIsOpen(true)
            .build();
    MigrationRecord now =
        records
            .update(next -> {
              check.accept(next);
              MigrationRequest last = next.getRequest();
              if (!last.getIsOpen() || last.getVerb() != verb) {
                if (verb != Verb.ROLLBACK || last.getVerb() != Verb.START) {
                  requireNoRequest(next);
                }
                next.setRequest(own);
              }
              job.beginChanges();
            })
            .record();
    long number = now.getRequest().getNumber();
    for (;
        now.getRequest().getNumber() == number && now.getRequest().getIsOpen();
        now = records.read()) {
      job.report(
          statusOf(now)
              .progress()
              .orElse(
                  new Progress(
                      now.getProblem().isEmpty()
                          ? "node " + now.getWorker() + " works on it"
                          : "trying again, as " + now.getProblem(),
                      0,
                      0)));
      Thread.sleep(POLL.toMillis());
    }
    String failure = now.getRequest().getFailure();
    if (now.getRequest().getNumber() != number) {
      throw new IllegalStateException("another step has followed it");
    } else if (!failure.isEmpty()) {
      // A copy that has begun goes on by itself.
      throw verb == Verb.START && !now.getRequest().getIsRefused()
          ? new IllegalStateException(failure)
          : new Refusal(failure);
    }
  }

  /** A verification may take hours, so any other step ends it. */
  private static void requireNoRequest(MigrationRecord.Builder now) {
    if (now.getRequest().getIsOpen() && now.getRequest().getVerb() != Verb.VERIFY) {
      throw new Refusal(
          "the step %s is running: wait for its end"
              .formatted(now.getRequest().getVerb().name().toLowerCase(Locale.ROOT)));
    }
  }

  private static void requirePhase(
      MigrationRecord.Builder now, Set<Phase> fitting, Set<Phase> later) {
    if (later.contains(now.getPhase())) {
      throw new DoneBefore();
    } else if (!fitting.contains(now.getPhase())) {
      throw refusalIn(now.getPhase());
    }
  }

  private static Refusal refusalIn(Phase phase) {
    String anew = ". A new migration needs nodes with empty data directories";
    return new Refusal(
        switch (phase) {
          case NONE, UNRECOGNIZED ->
              "this cluster was bootstrapped without a migration, or from a backup" + anew;
          case WAITING -> "no migration has begun: run `troupe migrate start`";
          case COPYING -> "the migration still copies: `troupe migrate start` shows its progress";
          case FOLLOWING -> "the migration waits for its cutover: see `troupe migrate status`";
          case CUT_OVER -> "the migration is cut over: see `troupe migrate status`";
          case ROLLING_BACK -> "the migration is being rolled back: see `troupe migrate status`";
          case ROLLED_BACK -> "the migration is rolled back" + anew;
          case COMPLETE ->
              "the migration is complete, and the database has not followed the store any more";
        });
  }
}
