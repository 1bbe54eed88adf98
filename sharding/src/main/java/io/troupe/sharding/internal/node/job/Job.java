package io.troupe.sharding.internal.node.job;

import io.troupe.actors.MembersChangeException;
import io.troupe.actors.spi.Stages;
import io.troupe.persistence.JournalException;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Progress;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One call of long work, as that work sees it. The work reports its progress here, and says when it
 * begins to change anything. A failure before then is a refusal, and a later one an unknown result.
 * Thread-safe.
 */
public final class Job {
  private static final Logger LOG = LoggerFactory.getLogger(Job.class);

  private final JobKind kind;
  private final String action;
  private final Consumer<Progress> progress;
  private final Executor usersCode;

  /** Completes with the reason, if the node stops before the job has ended. */
  private final CompletableFuture<String> stopped = new CompletableFuture<>();

  private final AtomicReference<Runnable> firstChange = new AtomicReference<>(() -> {});
  private volatile boolean mayHaveChanged;
  private volatile boolean isPartial;

  /**
   * @param action completes the words "cannot" and "the attempt to", as "take a backup" does
   * @param usersCode runs the consumer for {@link #reportAsync}
   */
  public Job(JobKind kind, String action, Consumer<Progress> progress, Executor usersCode) {
    this.kind = kind;
    this.action = action;
    this.progress = progress;
    this.usersCode = usersCode;
  }

  /** Calls the consumer on the job's own thread. Throws if the node has stopped. */
  public void report(Progress now) {
    requireNotStopped();
    progress.accept(now);
    // The consumer may have made an interrupt, or swallowed one. Only the node's stop ends a job.
    Thread.interrupted();
    requireNotStopped();
  }

  private void requireNotStopped() {
    if (stopped.isDone()) {
      throw new CancellationException(stopped.join());
    }
  }

  /**
   * Runs a short task if the node stops before the job has ended. The node's end waits for that
   * task, but not for the job's thread.
   */
  public void onStop(Runnable task) {
    whenStopped().thenRun(task);
  }

  /** Reports for a job that has no thread. The job goes on when this has completed. */
  public CompletionStage<Void> reportAsync(Progress now) {
    return CompletableFuture.runAsync(() -> report(now), usersCode);
  }

  /** Call it before the first step that may change anything. */
  public void beginChanges() {
    Objects.requireNonNull(firstChange.getAndSet(() -> {})).run();
    mayHaveChanged = true;
  }

  /** Has {@link #beginChanges} run a step first, once, which may block or refuse the job. */
  public void beforeChanges(Runnable step) {
    firstChange.set(step);
  }

  /** Has the audit trail say that the job, if it is done, has left some of its work undone. */
  public void notePartial() {
    isPartial = true;
  }

  boolean isPartial() {
    return isPartial;
  }

  /** Runs work that blocks, on this thread, and returns its result. */
  public <T> AdminResult<T> call(Callable<T> work) {
    try {
      return new AdminResult.Done<>(work.call());
    } catch (Throwable failure) {
      return resultOf(failure);
    }
  }

  JobKind kind() {
    return kind;
  }

  void stop(String why) {
    stopped.complete(why);
  }

  CompletionStage<String> whenStopped() {
    return stopped;
  }

  <T> AdminResult<T> resultOf(Throwable failure) {
    Throwable cause = Stages.causeOf(failure);
    if (stopped.isDone()) {
      return interrupted(stopped.join());
    } else if (cause instanceof Refusal) {
      return new AdminResult.Refused<>(reasonOf(cause));
    } else if (!isExpected(cause)) {
      LOG.warn("The attempt to {} has failed", action, cause);
    }
    String why = isExpected(cause) ? reasonOf(cause) : cause.toString();
    return mayHaveChanged ? interrupted(why) : refused(why);
  }

  <T> AdminResult<T> refused(String why) {
    return new AdminResult.Refused<>("cannot " + action + ": " + why);
  }

  <T> AdminResult<T> interrupted(String why) {
    return new AdminResult.Unknown<>(
        "the attempt to %s was interrupted: %s. %s".formatted(action, why, kind.ifUnknown()));
  }

  /** These have messages for the operator. Any other failure may be a bug. */
  private static boolean isExpected(Throwable cause) {
    return cause instanceof IOException
        || cause instanceof IllegalArgumentException
        || cause instanceof IllegalStateException
        || cause instanceof JournalException
        || cause instanceof MembersChangeException;
  }

  /** Returns the reason of a failure, for the operator. */
  public static String reasonOf(Throwable failure) {
    Throwable cause = Stages.causeOf(failure);
    return switch (cause) {
      case AccessDeniedException denied -> "this node has no permission for " + denied.getFile();
      case NoSuchFileException missing -> missing.getFile() + " does not exist on this node";
      default -> Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    };
  }
}
