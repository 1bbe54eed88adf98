package io.troupe.sharding.internal.pekko;

import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.pattern.PromiseActorRef;
import org.jspecify.annotations.Nullable;
import scala.concurrent.Promise;

/** An ask of this node, for those who may end it before its timeout. Thread-safe. */
public final class OpenAsk {
  private final Promise<Object> answer;

  /** Null for an ask without a key. */
  private final @Nullable AtomicBoolean isRepeated;

  private volatile @Nullable Throwable failure;

  OpenAsk(PromiseActorRef promise, @Nullable AtomicBoolean isRepeated) {
    this.isRepeated = isRepeated;
    this.answer = promise.result();
  }

  /** Returns whether it has an answer, has failed or has timed out. */
  public boolean isOver() {
    return answer.isCompleted();
  }

  /** Notes that the command is sent again, so that a failure of one copy proves nothing. */
  public void noteRepeat() {
    if (isRepeated != null) {
      isRepeated.set(true);
    }
  }

  public void fail(Throwable why) {
    if (!isOver()) {
      failure = why;
      answer.tryFailure(why);
    }
  }

  /** Returns whether a failure has come from {@link #fail}, and not as the entity's reply. */
  boolean hasFailedWith(Throwable thrown) {
    return thrown.equals(failure);
  }
}
