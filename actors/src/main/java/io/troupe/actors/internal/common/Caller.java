package io.troupe.actors.internal.common;

import io.troupe.actors.Outcome.Reason;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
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

  private final Callers<?, O> callers;
  private final int sizeBytes;
  private final long askedNanos;
  private final Consumer<O> done;

  // Guarded by the WaitingCallers that it is in.
  @Nullable Caller<O> older;
  @Nullable Caller<O> newer;
  boolean hasLeft;
  boolean isTold;

  Caller(Callers<?, O> callers, int sizeBytes, long askedNanos, Consumer<O> done) {
    this.callers = callers;
    this.sizeBytes = sizeBytes;
    this.askedNanos = askedNanos;
    this.done = done;
  }

  int sizeBytes() {
    return sizeBytes;
  }

  /** Returns when the request was made, by the node's monotonic clock. */
  public long askedNanos() {
    return askedNanos;
  }

  /** Answers, unless that was done before. */
  public void answerWith(O outcome) {
    if (callers.leave(this)) {
      tell(outcome);
    }
  }

  /** Answers with what {@code outcome} returns, or with an unknown outcome if it throws. */
  public void answer(Supplier<? extends O> outcome) {
    if (callers.leave(this)) {
      tell(decoded(outcome));
    }
  }

  private O decoded(Supplier<? extends O> outcome) {
    try {
      return outcome.get();
    } catch (OutOfMemoryError memory) {
      throw memory;
    } catch (RuntimeException | Error malformed) {
      LOG.error("{}: an answer cannot be decoded", callers.id(), malformed);
      return callers.outcomes().unknown("the answer cannot be decoded: " + malformed);
    }
  }

  /** Runs the caller's code. */
  void tell(O outcome) {
    try {
      done.accept(outcome);
    } catch (OutOfMemoryError memory) {
      throw memory;
    } catch (RuntimeException | Error thrown) {
      LOG.error("{}: the callback of a request threw on {}", callers.id(), outcome, thrown);
    }
  }

  /** The request was not carried out, and will not be. */
  public void rejected(Reason reason, String message) {
    answerWith(callers.outcomes().rejected(reason, message));
  }

  /** Nobody here can tell whether the request was carried out. */
  public void unknown(String message) {
    answerWith(callers.outcomes().unknown(message));
  }
}
