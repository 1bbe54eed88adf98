package io.troupe.sharding.internal.base.pekko;

import io.troupe.persistence.internal.pekko.PekkoFeature;
import io.troupe.sharding.AskInterruptedException;
import java.lang.reflect.Field;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.pattern.PromiseActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.concurrent.Promise;
import scala.runtime.BoxedUnit;
import scala.util.Try;

/**
 * Stands between the {@code replyTo} of an ask that Pekko has made and its promise, and marks a
 * {@linkplain RepliedErrors replied error} before the asker can see it. A callback would be too
 * late, as Scala may run the asker's callback first. Thread-safe.
 */
final class MarkingPromise implements Promise<Object> {
  private static final Logger LOG = LoggerFactory.getLogger(MarkingPromise.class);
  private static final Field RESULT = resultField();
  private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

  private final Promise<Object> promise;

  private MarkingPromise(Promise<Object> promise) {
    this.promise = promise;
  }

  private static Field resultField() {
    try {
      Field field = PromiseActorRef.class.getDeclaredField("result");
      field.setAccessible(true);
      return field;
    } catch (NoSuchFieldException e) {
      throw new LinkageError("the replyTo of an ask has no field result", e);
    }
  }

  /** Throws if this version of Pekko does not fit. */
  static void check() {
    PekkoFeature.expect(RESULT.getType() == Promise.class, "the result of an ask is no promise");
  }

  /** Call it before the entity gets the {@code replyTo}. */
  static void putInto(PromiseActorRef replyTo) {
    Promise<Object> promise = replyTo.result();
    if (promise instanceof MarkingPromise) {
      return;
    }
    try {
      RESULT.set(replyTo, new MarkingPromise(promise));
    } catch (IllegalAccessException refused) {
      if (!HAS_WARNED.getAndSet(true)) {
        LOG.warn(
            "Java lets Troupe set no final field, so AskFailure may take an exception that an"
                + " entity has replied with for a failure of AskPattern or ActorContext.ask itself:"
                + " start Java with --enable-final-field-mutation=ALL-UNNAMED");
      }
      promise.future().onComplete(MarkingPromise::mark, ExecutionContext.parasitic$.MODULE$);
    }
  }

  /** Troupe only ever interrupts such an ask, so any other exception of Troupe is a reply. */
  private static BoxedUnit mark(Try<Object> outcome) {
    if (outcome.isSuccess() || !(outcome.failed().get() instanceof AskInterruptedException)) {
      RepliedErrors.markReply(outcome);
    }
    return BoxedUnit.UNIT;
  }

  @Override
  public boolean tryComplete(Try<Object> outcome) {
    if (!promise.isCompleted()) {
      mark(outcome);
    }
    return promise.tryComplete(outcome);
  }

  @Override
  public Future<Object> future() {
    return promise.future();
  }

  @Override
  public boolean isCompleted() {
    return promise.isCompleted();
  }
}
