package io.troupe.sharding.internal.entity.delivery;

import io.troupe.persistence.internal.tracing.Trace;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs users' code for one attempt of a call: first the function, and after its answer what makes a
 * command of that. The attempt ends once, by itself or by {@link #timeOut}, and has at most one
 * thread at a time. Thread-safe.
 */
final class CallAttempt {
  /** The code of an attempt. Neither method throws. */
  interface Steps {
    /** Has the answer completed, now or later. */
    void begin(CompletableFuture<@Nullable Object> answer);

    /** Returns the result for an answer that is complete. */
    CallResult finish(CompletableFuture<@Nullable Object> answer);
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
   * @param onResult is called unless the attempt has timed out
   * @param onLateReturn is called when code returns that was running at the timeout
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

  private void onThread(Runnable step) {
    try {
      threads.execute(() -> trace.run(step));
    } catch (RejectedExecutionException | OutOfMemoryError noThread) {
      // The node ends, or the system has no thread left. The timeout ends the attempt.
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
    onLateReturn.run();
    return false;
  }

  /** The states in which a timeout finds an attempt. */
  enum AtTimeout {
    ENDED,
    WAITING,
    /** Users' code runs, and is interrupted. */
    BLOCKED
  }

  /** Ends the attempt. An interrupt may close channels, so it is left to another thread. */
  AtTimeout timeOut() {
    boolean isBlocked;
    synchronized (this) {
      if (isOver) {
        return AtTimeout.ENDED;
      }
      isOver = true;
      isBlocked = thread != null;
    }
    answer.cancel(false); // a stage that never completes then keeps nothing of the call
    if (isBlocked) {
      onThread(this::interrupt);
    }
    return isBlocked ? AtTimeout.BLOCKED : AtTimeout.WAITING;
  }

  private synchronized void interrupt() {
    if (thread != null) {
      thread.interrupt();
    }
  }
}
