package io.troupe.actors.internal.common;

import io.troupe.actors.Outcome.Reason;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Somebody on this node who waits for one outcome. The first answer counts. What the caller's own
 * code throws stays here: the actor that answers has others to serve.
 *
 * @param <O> the outcomes
 */
public final class Caller<O> {
  private static final Logger LOG = LoggerFactory.getLogger(Caller.class);

  private final String id;
  private final Callers.Outcomes<O> outcomes;
  private final int sizeBytes;
  private final long askedNanos;
  private final Consumer<O> done;
  private final Predicate<Caller<O>> leave;
  private final AtomicBoolean isTold = new AtomicBoolean();

  /**
   * @param leave ends the wait, and returns whether it had not ended before
   */
  Caller(
      String id,
      Callers.Outcomes<O> outcomes,
      int sizeBytes,
      long askedNanos,
      Consumer<O> done,
      Predicate<Caller<O>> leave) {
    this.id = id;
    this.outcomes = outcomes;
    this.sizeBytes = sizeBytes;
    this.askedNanos = askedNanos;
    this.done = done;
    this.leave = leave;
  }

  int sizeBytes() {
    return sizeBytes;
  }

  long askedNanos() {
    return askedNanos;
  }

  /** Answers with what {@code outcome} returns, or with an unknown outcome if it throws. */
  public void answer(Supplier<? extends O> outcome) {
    if (leave.test(this)) {
      tell(outcome);
    }
  }

  /** Answers, unless it was done before; the request stays where it is. */
  void tell(Supplier<? extends O> outcome) {
    if (!isTold.compareAndSet(false, true)) {
      return;
    }
    O answer;
    try {
      answer = outcome.get();
    } catch (OutOfMemoryError memory) {
      throw memory;
    } catch (RuntimeException | Error malformed) {
      LOG.error("{}: an answer cannot be decoded", id, malformed);
      answer = outcomes.unknown("the answer cannot be decoded: " + malformed);
    }
    try {
      done.accept(answer);
    } catch (OutOfMemoryError memory) {
      throw memory;
    } catch (RuntimeException | Error thrown) {
      LOG.error("{}: the callback of a request threw on {}", id, answer, thrown);
    }
  }

  /** The request was not carried out, and will not be. */
  public void rejected(Reason reason, String message) {
    answer(() -> outcomes.rejected(reason, message));
  }

  /** Nobody here can tell whether the request was carried out. */
  public void unknown(String message) {
    answer(() -> outcomes.unknown(message));
  }
}
