package io.troupe.testkit.multijvm;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Waits for a limited time, by polling on the caller's thread. Each method throws {@link
 * TrialFailure} when its time is over, or if the thread is interrupted.
 */
public final class Waiting {
  /** The limit of the methods that take no timeout: a minute, as machines may be busy. */
  public static final Duration PATIENCE = Duration.ofMinutes(1);

  /** Between these bounds, the pause between two polls is a quarter of the time waited so far. */
  private static final long MIN_PAUSE_NANOS = Duration.ofMillis(2).toNanos();

  private static final long MAX_PAUSE_NANOS = Duration.ofMillis(25).toNanos();

  private Waiting() {}

  /**
   * Polls until a condition holds.
   *
   * @param what is waited for, for the error
   */
  public static void until(String what, BooleanSupplier condition) {
    until(what, condition::getAsBoolean, holds -> holds);
  }

  /**
   * Asks until the answer is a wanted one, and returns that answer. The error shows the last one.
   *
   * @param what is waited for, for the error
   * @param isWanted may be called more than once for an answer
   */
  public static <T> T until(String what, Supplier<T> ask, Predicate<? super T> isWanted) {
    T last = poll(PATIENCE, ask, isWanted);
    if (!isWanted.test(last)) {
      throw new TrialFailure(notWithin(what, PATIENCE) + "; the last answer was " + last);
    }
    return last;
  }

  /**
   * Polls until there is a result.
   *
   * @param what is waited for, for the error
   * @throws TrialFailure if there is none within {@code timeout}
   */
  public static <T> T until(String what, Duration timeout, Supplier<Optional<T>> ask) {
    return poll(timeout, ask, Optional::isPresent)
        .orElseThrow(() -> new TrialFailure(notWithin(what, timeout)));
  }

  /**
   * Polls until there is a result.
   *
   * @param what is waited for, for the error
   */
  public static <T> T untilPresent(String what, Supplier<Optional<T>> ask) {
    return until(what, PATIENCE, ask);
  }

  /**
   * Repeats assertions until they throw neither an {@link AssertionError} nor an exception. The
   * error has their last failure as its cause.
   */
  public static void untilAsserted(Runnable assertions) {
    Optional<Throwable> last = poll(PATIENCE, () -> failureOf(assertions), Optional::isEmpty);
    if (last.isPresent()) {
      throw new TrialFailure(notWithin("the assertions", PATIENCE) + ": " + last.get(), last.get());
    }
  }

  /**
   * Returns the result of a stage.
   *
   * @throws TrialFailure also if the stage fails, with that failure as its cause
   */
  public static <T> T get(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException failed) {
      Throwable cause = Objects.requireNonNullElse(failed.getCause(), failed);
      throw new TrialFailure(cause.toString(), cause);
    } catch (TimeoutException late) {
      throw new TrialFailure(notWithin("the result", PATIENCE), late);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new TrialFailure("interrupted", interrupted);
    }
  }

  /** Returns the first answer that is wanted, or the last one when the time is over. */
  private static <T> T poll(Duration timeout, Supplier<T> ask, Predicate<? super T> isWanted) {
    long startNanos = System.nanoTime();
    while (true) {
      T answer = ask.get();
      long waitedNanos = System.nanoTime() - startNanos;
      if (isWanted.test(answer) || waitedNanos > timeout.toNanos()) {
        return answer;
      }
      pause(Math.min(MAX_PAUSE_NANOS, Math.max(MIN_PAUSE_NANOS, waitedNanos / 4)));
    }
  }

  private static Optional<Throwable> failureOf(Runnable assertions) {
    try {
      assertions.run();
      return Optional.empty();
    } catch (AssertionError | RuntimeException failure) {
      return Optional.of(failure);
    }
  }

  private static String notWithin(String what, Duration timeout) {
    return what + ": not within " + timeout.toSeconds() + " s";
  }

  /**
   * Sleeps for at least that long.
   *
   * @throws TrialFailure if this thread is interrupted
   */
  public static void pause(long nanos) {
    long end = System.nanoTime() + nanos;
    do {
      LockSupport.parkNanos(end - System.nanoTime()); // may return at once
      if (Thread.currentThread().isInterrupted()) {
        throw new TrialFailure("interrupted");
      }
    } while (System.nanoTime() - end < 0);
  }
}
