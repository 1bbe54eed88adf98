package io.troupe.sharding.internal.node.job;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.cluster.bootstrap.LocalBootstrap;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.spi.AuditTrail;
import io.troupe.sharding.spi.JobList;
import io.troupe.sharding.spi.Order;
import io.troupe.sharding.spi.Requester;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Runs the jobs of one node, all by the rules that {@link io.troupe.sharding.ShardingAdmin} states.
 * A job is either a chain of stages, which also runs in the simulator, or code that blocks and gets
 * a thread of its own. Thread-safe.
 */
public final class JobRunner {
  private static final Duration MAX_PLACEMENT_WAIT = Duration.ofSeconds(30);

  private static final FirstStep NOTHING = job -> CompletableFuture.completedStage(true);

  /** A step that never blocks, before the shards are placed. It may throw, or fail its stage. */
  public interface FirstStep {
    CompletionStage<?> start(Job job);
  }

  /** Work that never blocks. It may throw, or fail its stage. */
  public interface Work<T> {
    CompletionStage<AdminResult<T>> start(Job job, Shards shards);
  }

  /** Work that blocks. Its thread is interrupted when the node stops. */
  public interface BlockingWork<T> {
    T run(Job job, Shards shards) throws IOException, InterruptedException;
  }

  private final NodeRun run;
  private final NodeId self;
  private final CompletableFuture<Shards> placed;
  private final Steps steps;
  private final AuditTrail audit;
  private final Executor usersCode;
  private final LocalBootstrap bootstrap;

  /** The calls that have no result yet, in their order. Guarded by this, as {@link #isStopped}. */
  private final Set<Job> running = new LinkedHashSet<>();

  private boolean isStopped;

  /**
   * @param placed completes when this node knows where the shards are
   */
  public JobRunner(ActorSystem<?> system, NodeRun run, CompletionStage<Shards> placed) {
    this.run = run;
    this.self = run.self();
    this.placed = placed.toCompletableFuture();
    this.audit = new AuditTrail(system, self::value, run::currentMillis);
    this.steps = Steps.of(system);
    this.bootstrap = LocalBootstrap.get(system.classicSystem());
    this.usersCode = system.dispatchers().lookup(ShardingDispatcher.USERS_CODE);
    try {
      system.classicSystem().registerOnTermination((Runnable) this::stop);
    } catch (RejectedExecutionException systemHasEnded) {
      stop();
    }
  }

  /** Returns the refusal of a job that has to wait for another, such as "a backup". */
  public static String busy(String other, NodeId node) {
    return "%s is running on node %s: wait for its end".formatted(other, node);
  }

  /**
   * Runs a job once this node knows where the shards are. The job is in the list of jobs, and the
   * audit trail has a line before it begins and before its caller gets the result.
   *
   * @return never fails
   */
  public <T> CompletionStage<AdminResult<T>> run(
      JobKind kind, Order order, Consumer<Progress> progress, Work<T> work) {
    return run(kind, order, progress, NOTHING, work);
  }

  /** Runs a job whose first step needs no shards, as it may begin the store. */
  public <T> CompletionStage<AdminResult<T>> run(
      JobKind kind, Order order, Consumer<Progress> progress, FirstStep first, Work<T> work) {
    JobList list = run.jobs();
    Requester requester = Requester.current();
    String id =
        requester
            .job()
            .orElseGet(() -> list.begin(order.name(), order.subject(), /* isPolled= */ false).id());
    list.describe(id, kind.withoutLocation(order.action()));
    Consumer<Progress> noted = now -> list.advance(id, now);
    Job job =
        new Job(kind, order.action(), noted.andThen(new GuardedProgress(progress)), usersCode);
    CompletableFuture<AdminResult<T>> result = new CompletableFuture<>();
    AtomicBoolean hasEnded = new AtomicBoolean();
    Consumer<AdminResult<T>> end =
        outcome -> {
          if (hasEnded.getAndSet(true)) {
            return;
          }
          leave(job); // first, so that the caller can start the next job on seeing this result
          ResultLine.of(order, outcome, job.isPartial())
              .forEach(line -> audit.write(requester.inJob(id), line.order(), line.result()));
          if (requester.job().isEmpty()) {
            list.end(id, outcome);
          }
          result.complete(outcome);
        };
    Optional<String> obstacle = enter(job);
    if (obstacle.isPresent()) {
      end.accept(job.refused(obstacle.get()));
      return result;
    }
    audit.write(requester.inJob(id), order, "begun");
    job.whenStopped().thenAccept(why -> end.accept(job.interrupted(why)));
    CompletableFuture.completedStage(job)
        .thenCompose(first::start)
        .thenCompose(done -> whenPlaced())
        .thenCompose(shards -> work.start(job, shards))
        .exceptionally(job::resultOf)
        .thenAccept(end);
    return result;
  }

  /** Runs a job as {@link #run} does, on a thread of its own. */
  public <T> CompletionStage<AdminResult<T>> runBlocking(
      JobKind kind, Order order, Consumer<Progress> progress, BlockingWork<T> work) {
    return runBlocking(kind, order, progress, NOTHING, work);
  }

  /** Runs a job with a first step as {@link #run} does, and the rest on a thread of its own. */
  public <T> CompletionStage<AdminResult<T>> runBlocking(
      JobKind kind,
      Order order,
      Consumer<Progress> progress,
      FirstStep first,
      BlockingWork<T> work) {
    return run(
        kind,
        order,
        progress,
        first,
        (job, shards) -> {
          CompletableFuture<AdminResult<T>> result = new CompletableFuture<>();
          Thread thread =
              Blocking.newThread(() -> result.complete(job.call(() -> work.run(job, shards))));
          thread.start();
          job.onStop(thread::interrupt);
          return result;
        });
  }

  /**
   * Has a job begin the store. Fails unless the job may go on.
   *
   * @param isForRestore whether the store stays closed until a backup is restored
   */
  public CompletionStage<?> beginStore(Job job, boolean isForRestore) {
    return bootstrap
        .begin(isForRestore)
        .thenCompose(result ->
            switch (result) {
              case AdminResult.Refused<?>(String message) -> throw new Refusal(message);
              case AdminResult.Unknown<?>(String message) -> {
                job.beginChanges();
                throw new IllegalStateException(message);
              }
              case AdminResult.Done<?> _ -> {
                job.beginChanges();
                yield steps.atMost(MAX_PLACEMENT_WAIT, placed);
              }
            })
        .thenRun(() -> {
          if (!placed.isDone()) {
            throw new IllegalStateException("node " + self + " has not started its shards");
          }
        });
  }

  /**
   * Writes the audit line of a call that is too short to be a job, before its caller gets the
   * answer.
   */
  public <T> CompletionStage<T> audited(
      Order order, CompletionStage<T> answer, Predicate<T> isDone) {
    Requester requester = Requester.current();
    CompletionStage<String> result =
        answer
            .thenApply(value -> isDone.test(value) ? "done" : "refused")
            .exceptionally(failure -> "unknown");
    return result
        .thenAccept(word -> audit.write(requester, order, word))
        .thenCompose(written -> answer);
  }

  private CompletionStage<Shards> whenPlaced() {
    return placed.isDone() || bootstrap.isIdle()
        ? CompletableFuture.completedStage(placedOrRefuse())
        : steps.atMost(MAX_PLACEMENT_WAIT, placed).thenApply(waited -> placedOrRefuse());
  }

  private Shards placedOrRefuse() {
    if (!placed.isDone()) {
      throw new Refusal(
          "node %s does not know where the shards are: %s"
              .formatted(
                  self,
                  bootstrap.waitsFor().stream()
                      .findFirst()
                      .orElse("start all bootstrap nodes, see its log, or ask another node")));
    }
    return placed.join();
  }

  /** Notes that a job runs, or returns why it must not. */
  private synchronized Optional<String> enter(Job job) {
    if (isStopped) {
      return Optional.of(hasStopped());
    } else if (job.kind().isExclusive()
        && running.stream().map(Job::kind).anyMatch(job.kind()::excludes)) {
      return Optional.of(busy(job.kind().oneAtATime(), self));
    }
    running.add(job);
    return Optional.empty();
  }

  private synchronized void leave(Job job) {
    running.remove(job);
  }

  private void stop() {
    List<Job> unfinished;
    synchronized (this) {
      isStopped = true;
      unfinished = List.copyOf(running);
    }
    unfinished.forEach(job -> job.stop(hasStopped()));
  }

  private String hasStopped() {
    return "node " + self + " has stopped";
  }
}
