package io.troupe.sharding.history;

import io.troupe.sharding.history.Message.Answer;
import io.troupe.testkit.multijvm.Waiting;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Asks many entities at once when it hurts.
 *
 * <ul>
 *   <li>Just before a fault it writes to half of them, so that writes are under way when the fault
 *       strikes, and may arrive when it is over. Until then these are only read.
 *   <li>During the fault each node reads some of the others, and writes to those that other nodes
 *       read: a node that is cut off, and does not know yet that others have taken over, is asked
 *       for what they change.
 *   <li>When the fault is over, or this JVM has stood still, it reads all.
 * </ul>
 */
final class Bursts {
  private static final long LOOK_NANOS = Duration.ofMillis(3).toNanos();
  private static final long STOOD_STILL_NANOS = Duration.ofMillis(300).toNanos();
  private static final long NEXT_NANOS = Duration.ofMillis(200).toNanos();

  /** In a row; more would only make queues. */
  private static final int MOST = 6;

  private final Questions questions;
  private final int node;
  private CompletableFuture<Void> newest = CompletableFuture.allOf();

  /**
   * @param node its number among the three
   */
  Bursts(Questions questions, int node) {
    this.questions = questions;
    this.node = node;
  }

  /**
   * Goes on until then.
   *
   * @param isComing whether a fault will be there soon, or is
   * @param isThere whether it is
   */
  void work(BooleanSupplier isComing, BooleanSupplier isThere, BooleanSupplier isOver) {
    boolean wasComing = isComing.getAsBoolean();
    boolean wasThere = isThere.getAsBoolean();
    int left = 0;
    long nextNanos = System.nanoTime();
    while (!isOver.getAsBoolean()) {
      long beforeNanos = System.nanoTime();
      Waiting.pause(LOOK_NANOS);
      long nowNanos = System.nanoTime();
      boolean comes = isComing.getAsBoolean();
      boolean there = isThere.getAsBoolean();
      if (comes && !wasComing) {
        ask(entity -> entity % 2 == 0, this::put);
      }
      if (there != wasThere || nowNanos - beforeNanos > STOOD_STILL_NANOS) {
        left = MOST;
        nextNanos = nowNanos;
      }
      if (left > 0 && nowNanos - nextNanos >= 0) {
        ask(entity -> true, there ? this::getOrPut : this::get);
        left--;
        nextNanos = nowNanos + NEXT_NANOS;
      }
      wasComing = comes;
      wasThere = there;
    }
    newest.join();
  }

  private CompletableFuture<Optional<Answer>> getOrPut(int entity) {
    return entity % 2 == 0 || entity % 3 == node ? get(entity) : put(entity);
  }

  private CompletableFuture<Optional<Answer>> get(int entity) {
    return questions.get(questions.newProcess(), entity, EntityClient.LONG);
  }

  private CompletableFuture<Optional<Answer>> put(int entity) {
    return questions.put(questions.newProcess(), entity, EntityClient.LONG);
  }

  private void ask(IntPredicate which, IntFunction<CompletableFuture<Optional<Answer>>> question) {
    newest =
        CompletableFuture.allOf(
            IntStream.range(0, Questions.ENTITIES)
                .filter(which)
                .mapToObj(question)
                .toArray(CompletableFuture<?>[]::new));
  }
}
