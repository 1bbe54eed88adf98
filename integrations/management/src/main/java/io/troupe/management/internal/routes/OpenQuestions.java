package io.troupe.management.internal.routes;

import io.troupe.management.internal.server.Timeouts;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The questions to other nodes that wait for an answer of one kind. Whoever asks bounds their
 * number. Thread-safe.
 */
public final class OpenQuestions<A> {

  private final ActorSystem<?> system;

  /** Random, so that an answer to an earlier run fits no question. */
  private final AtomicLong lastNumber = new AtomicLong(ThreadLocalRandom.current().nextLong());

  private final Map<Long, CompletableFuture<A>> waiting = new ConcurrentHashMap<>();

  public OpenQuestions(ActorSystem<?> system) {
    this.system = system;
  }

  /**
   * Returns the answer to a question; empty if the question could not be sent. Fails after a time.
   *
   * @param send sends the question with a number, and returns whether it could
   */
  public CompletionStage<Optional<A>> ask(Duration timeout, LongPredicate send) {
    long number = lastNumber.incrementAndGet();
    CompletableFuture<A> answer = new CompletableFuture<>();
    waiting.put(number, answer);
    CompletionStage<Optional<A>> result =
        send.test(number)
            ? Timeouts.within(system, timeout, answer).thenApply(Optional::of)
            : CompletableFuture.completedStage(Optional.empty());
    return result.whenComplete((ended, late) -> waiting.remove(number));
  }

  public void onAnswer(long number, A answer) {
    Optional.ofNullable(waiting.get(number)).ifPresent(it -> it.complete(answer));
  }
}
