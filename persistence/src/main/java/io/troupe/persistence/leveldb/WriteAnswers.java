package io.troupe.persistence.leveldb;

import io.troupe.persistence.internal.pekko.WriteRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.Scheduler;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.runtime.BoxedUnit;

/**
 * Answers all writes of one group commit in one task, and gives them one timeout. Pekko would take
 * a timer and several futures for each. Belongs to the journal's actor.
 */
final class WriteAnswers {
  private record Waiting(WriteRequest request, List<Optional<Exception>> rejections) {}

  private final Scheduler scheduler;
  private final ExecutionContext dispatcher;
  private final Duration timeout;
  private @Nullable Commit newest;

  WriteAnswers(Scheduler scheduler, ExecutionContext dispatcher, Duration timeout) {
    this.scheduler = scheduler;
    this.dispatcher = dispatcher;
    this.timeout = timeout;
  }

  /**
   * Answers a request when its commit has ended.
   *
   * @param rejections for each of its writes, why it was left out
   */
  void add(WriteRequest request, List<Optional<Exception>> rejections, Future<Boolean> durable) {
    Waiting waiting = new Waiting(request, rejections);
    if (newest != null && newest.durable.equals(durable) && newest.add(waiting)) {
      return;
    }
    Commit commit = new Commit(durable, waiting);
    newest = commit;
    Cancellable timer = scheduler.scheduleOnce(timeout, () -> commit.answer(late()), dispatcher);
    durable.onComplete(
        result -> {
          timer.cancel();
          commit.answer(result.isSuccess() ? null : result.failed().get());
          return BoxedUnit.UNIT;
        },
        dispatcher);
  }

  private TimeoutException late() {
    return new TimeoutException(
        "the disk has not confirmed a write within the journal's circuit-breaker.call-timeout ("
            + timeout.toMillis()
            + " ms); the write may be stored nevertheless");
  }

  /** The writes that become durable together. Thread-safe. */
  private static final class Commit {
    private final Future<Boolean> durable;
    private @Nullable List<Waiting> unanswered = new ArrayList<>();

    private Commit(Future<Boolean> durable, Waiting first) {
      this.durable = durable;
      add(first);
    }

    /** Returns false if the others have their answer already. */
    private synchronized boolean add(Waiting waiting) {
      return unanswered != null && unanswered.add(waiting);
    }

    private synchronized List<Waiting> takeAll() {
      List<Waiting> all = unanswered == null ? List.of() : unanswered;
      unanswered = null;
      return all;
    }

    private void answer(@Nullable Throwable failure) {
      for (Waiting each : takeAll()) {
        if (failure == null) {
          each.request().succeed(each.rejections());
        } else {
          each.request().fail(failure);
        }
      }
    }
  }
}
