package io.troupe.sharding.internal.entity.delivery;

import io.troupe.persistence.internal.tracing.Trace;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs users' code for one attempt of a call: first the function, and after its answer what makes a
 * command of that. The attempt ends once, by itself or by {@link #abort}, and has at most one
 * thread at a time. Thread-safe.
 */
final class CallAttempt {
  /** The code of an attempt. No method throws. */
  interface Steps {
    /** Has the answer completed, now or later. */
    void begin(CompletableFuture<@Nullable Object> answer);

    /** Returns the result for an answer that is complete. */
    CallResult finish(CompletableFuture<@Nullable Object> answer);

    /** Releases the function's stage, as this attempt does not want its answer any more. */
    void cancel();
  }

  private final Steps steps;
  private final Trace trace;
  private final Executor threads;
  private final Consumer<CallResult> onResult;
  private final Runnable onLateReturn;
  private final CompletableFuture<@Nullable Object> answer = new CompletableFuture<>();

  // Guarded by this.
  private @Nullable Thread thread;
  private boolean isOver;

  /**
   * @param onResult is called unless the attempt is aborted
   * @param onLateReturn is called after an abort, when the stage is released and users' code has
   *     returned
   */
  CallAttempt(
      Steps steps,
      Trace trace,
      Executor threads,
      Consumer<CallResult> onResult,
      Runnable onLateReturn) {
    this.steps = steps;
    this.trace = trace;
    this.threads = threads;
    this.onResult = onResult;
    this.onLateReturn = onLateReturn;
  }

  void start() {
    onThread(this::begin);
  }

  /** Returns whether there is a thread for the step. */
  private boolean onThread(Runnable step) {
    try {
      threads.execute(() -> trace.run(step));
      return true;
    } catch (RejectedExecutionException | OutOfMemoryError noThread) {
      // The node ends, or the system has no thread left. The timeout ends the attempt.
      return false;
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored")
  private void begin() {
    if (!enter()) {
      return;
    }
    steps.begin(answer);
    if (!leave(false)) {
      return;
    } else if (answer.isDone()) {
      finish();
    } else {
      answer.whenComplete((result, failure) -> onThread(this::finish));
    }
  }

  private void finish() {
    if (enter()) {
      CallResult result = steps.finish(answer);
      if (leave(true)) {
        onResult.accept(result);
      }
    }
  }

  private synchronized boolean enter() {
    thread = isOver ? null : Thread.currentThread();
    return !isOver;
  }

  /** Returns whether the step was in time. */
  private boolean leave(boolean isLast) {
    synchronized (this) {
      thread = null;
      if (!isOver) {
        isOver = isLast;
        return true;
      }
    }
    Thread.interrupted();
    cancel();
    return false;
  }

  private void cancel() {
    steps.cancel();
    onLateReturn.run();
  }

  /** The states in which an abort finds an attempt. */
  enum AtAbort {
    ENDED,
    WAITING,
    /** Users' code runs, and is interrupted. */
    BLOCKED
  }

  /**
   * Ends the attempt. An interrupt may close channels, and a cancellation runs users' code, so both
   * are left to another thread.
   */
  AtAbort abort() {
    boolean isBlocked;
    synchronized (this) {
      if (isOver) {
        return AtAbort.ENDED;
      }
      isOver = true;
      isBlocked = thread != null;
    }
    answer.cancel(false); // a stage that never completes then keeps nothing of the call
    if (isBlocked) {
      onThread(this::interrupt);
    } else if (!onThread(this::cancel)) {
      onLateReturn.run();
    }
    return isBlocked ? AtAbort.BLOCKED : AtAbort.WAITING;
  }

  private synchronized void interrupt() {
    if (thread != null) {
      thread.interrupt();
    }
  }
}
