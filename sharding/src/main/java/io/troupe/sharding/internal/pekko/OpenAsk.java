package io.troupe.sharding.internal.pekko;

import org.apache.pekko.pattern.PromiseActorRef;

/** An ask of this node, for those who may end it before its timeout. Thread-safe. */
public final class OpenAsk {
  private final PromiseActorRef promise;

  OpenAsk(PromiseActorRef promise) {
    this.promise = promise;
  }

  /** Returns whether it has an answer, has failed or has timed out. */
  public boolean isOver() {
    return promise.result().isCompleted();
  }

  public void fail(Throwable why) {
    promise.result().tryFailure(why);
  }
}
