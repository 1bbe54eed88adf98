package io.troupe.sharding.internal.base.pekko;

import io.troupe.persistence.internal.pekko.PekkoFeature;
import io.troupe.sharding.AskInterruptedException;
import java.lang.reflect.Field;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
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
 * late, as Scala may run the asker's callback first.
 *
 * <p>The promise is a final field. Where Java denies setting it, the ask gets a callback all the
 * same, and whoever looks for a mark first {@linkplain #markCompleted does the work} of the
 * callbacks that are due. That takes a look at each open ask. Thread-safe.
 */
final class MarkingPromise implements Promise<Object> {
  private static final Logger LOG = LoggerFactory.getLogger(MarkingPromise.class);
  private static final Field RESULT = resultField();
  private static final AtomicBoolean IS_DENIED = new AtomicBoolean();

  /** The asks whose callback has not run yet. Empty unless Java denies setting the field. */
  private static final Set<Future<Object>> UNMARKED = ConcurrentHashMap.newKeySet();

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
    if (IS_DENIED.get() || !tryToSet(replyTo, new MarkingPromise(promise))) {
      markLater(promise.future());
    }
  }

  private static boolean tryToSet(PromiseActorRef replyTo, MarkingPromise promise) {
    try {
      RESULT.set(replyTo, promise);
      return true;
    } catch (IllegalAccessException denied) {
      if (!IS_DENIED.getAndSet(true)) {
        LOG.warn(
            "Java lets Troupe set no final field of Pekko, so AskFailure.of looks at each open"
                + " ask of AskPattern and ActorContext.ask, which is slow in an overload: {}",
            PekkoFeature.ALLOW_FINAL_FIELDS);
      }
      return false;
    }
  }

  private static void markLater(Future<Object> answer) {
    if (UNMARKED.add(answer)) {
      answer.onComplete(
          outcome -> {
            mark(outcome);
            return UNMARKED.remove(answer);
          },
          ExecutionContext.parasitic$.MODULE$);
    }
  }

  /** Marks the replies that an asker can see, and whose callback may not have run yet. */
  static void markCompleted() {
    UNMARKED.forEach(answer -> answer.value().foreach(MarkingPromise::mark));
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
