package io.troupe.sharding.internal.entity.testclock;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Ends one look at the store, because something has work left. The message names that. */
final class Restless extends Exception {
  private static final long serialVersionUID = 1L;

  /** A node that does not answer within this time may be cut off, so the next look chooses anew. */
  private static final long ANSWER_SECONDS = 5;

  private final boolean isLasting;

  private Restless(String what, boolean isLasting) {
    super(what, null, false, false);
    this.isLasting = isLasting;
  }

  /** Returns a reason to look again. */
  static Restless forNow(String what) {
    return new Restless(what, false);
  }

  /** Returns a reason to give up. */
  static Restless forGood(String what) {
    return new Restless(what, true);
  }

  boolean isLasting() {
    return isLasting;
  }

  /** Waits for an answer of the store. */
  static <T> T await(CompletionStage<T> answer) throws Restless {
    try {
      return answer.toCompletableFuture().get(ANSWER_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException failed) {
      throw forNow("the store cannot be read: " + failed.getCause());
    } catch (TimeoutException late) {
      throw forNow("the store does not answer");
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw forGood("this thread is interrupted");
    }
  }
}
