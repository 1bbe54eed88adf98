package io.troupe.bench.events;

import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.sharding.AskRefusedException;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;

/** Checks the answers that the callers of one JVM get, and counts the bad ones. Thread-safe. */
final class Answers {

  /** So many of each kind are described. */
  private static final int MAX_SHOWN = 2;

  private static final int MAX_SHOWN_CHARS = 300;

  private final AtomicLong wrong = new AtomicLong();
  private final AtomicLong missing = new AtomicLong();
  private final LongAdder events = new LongAdder();
  private final Queue<String> firstProblems = new ConcurrentLinkedQueue<>();

  /**
   * Returns the answer, or fails if it is wrong or missing. An ask that is refused at once in an
   * overload fails too, but is neither.
   *
   * @param events that the request stores
   */
  <T> CompletionStage<T> check(CompletionStage<T> request, int events, Predicate<T> isRight) {
    return request.handleAsync(
        (answer, failure) -> {
          if (failure != null) {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (!(cause instanceof AskRefusedException)) {
              count(missing, "an answer is missing: " + cause);
            }
            throw new CompletionException(cause);
          } else if (!isRight.test(answer)) {
            String what = "an answer is wrong: " + answer;
            count(wrong, what);
            throw new IllegalStateException(what);
          }
          noteStored(events);
          return answer;
        },
        Runnable::run);
  }

  private void count(AtomicLong kind, String what) {
    if (kind.incrementAndGet() <= MAX_SHOWN) {
      firstProblems.add(
          what.substring(0, Math.min(what.length(), MAX_SHOWN_CHARS)).replace('\n', ' '));
    }
  }

  void noteStored(int count) {
    events.add(count);
  }

  /** Returns the counts since the start, with the first bad answers as its text. */
  MeasuredRun counts() {
    return new MeasuredRun(Map.of(), String.join("; ", firstProblems))
        .with(Figure.WRONG, wrong.get())
        .with(Figure.MISSING, missing.get())
        .with(Figure.STORED, events.sum());
  }
}
