package io.troupe.sharding.internal.pekko;

import java.lang.reflect.Field;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Function1;
import scala.Option;
import scala.concurrent.CanAwait;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.concurrent.duration.Duration;
import scala.util.Try;

/**
 * The {@code DurableStateBehavior} that reads its state. Pekko does not tell a state store which
 * actor calls it. But the behavior passes the store's future straight to {@code pipeToSelf}, whose
 * callback holds the actor's context. So the read begins when that callback is attached.
 */
public final class RecoveringActor {
  private static final Logger LOG = LoggerFactory.getLogger(RecoveringActor.class);
  private static final AtomicBoolean IS_LOGGED = new AtomicBoolean();
  private static final String BEHAVIOR = "org.apache.pekko.persistence.typed.state.internal.";

  /** Frames between this class and the behavior, with room for a store that wraps ours. */
  private static final int MAX_FRAMES = 8;

  private final ActorRef ref;

  private RecoveringActor(ActorRef ref) {
    this.ref = ref;
  }

  /**
   * Returns the result of a read.
   *
   * @param read begins it; gets the caller if that is a {@code DurableStateBehavior}
   */
  public static <T> Future<T> callerOf(Function<Optional<RecoveringActor>, Future<T>> read) {
    boolean isBehavior =
        StackWalker.getInstance()
            .walk(
                frames ->
                    frames
                        .limit(MAX_FRAMES)
                        .anyMatch(it -> it.getClassName().startsWith(BEHAVIOR)));
    return isBehavior ? new DeferredRead<>(read) : read.apply(Optional.empty());
  }

  public ActorRef ref() {
    return ref;
  }

  @SuppressWarnings("deprecation") // exact for a local actor, and needs no watcher
  public boolean isStopped() {
    return ref.isTerminated();
  }

  private static Optional<RecoveringActor> heldBy(Object callback) {
    try {
      for (Field field : callback.getClass().getDeclaredFields()) {
        if (field.trySetAccessible() && field.get(callback) instanceof ActorContext<?> context) {
          return Optional.of(new RecoveringActor(Adapter.toClassic(context.getSelf())));
        }
      }
      if (!IS_LOGGED.getAndSet(true)) {
        LOG.warn(
            "This version of Pekko does not show which actor reads a durable state. Only entities"
                + " whose persistence id is TYPE|id are kept from writing after their shard has"
                + " moved; the others are guarded by revisions. Use such ids, or a supported"
                + " version of Pekko");
      }
      return Optional.empty();
    } catch (IllegalAccessException e) {
      throw new AssertionError(
          "a field of Pekko cannot be read, although it was made accessible", e);
    }
  }

  /** Begins the read at its first use. */
  private static final class DeferredRead<T> implements Future<T> {
    private final Function<Optional<RecoveringActor>, Future<T>> read;
    private @Nullable Future<T> begun;

    private DeferredRead(Function<Optional<RecoveringActor>, Future<T>> read) {
      this.read = read;
    }

    private synchronized Future<T> begin(Optional<RecoveringActor> actor) {
      if (begun == null) {
        begun = read.apply(actor);
      }
      return begun;
    }

    @Override
    public <U> void onComplete(Function1<Try<T>, U> callback, ExecutionContext executor) {
      begin(heldBy(callback)).onComplete(callback, executor);
    }

    @Override
    public boolean isCompleted() {
      return begin(Optional.empty()).isCompleted();
    }

    @Override
    public Option<Try<T>> value() {
      return begin(Optional.empty()).value();
    }

    @Override
    public <S> Future<S> transform(Function1<Try<T>, Try<S>> next, ExecutionContext executor) {
      return begin(Optional.empty()).transform(next, executor);
    }

    @Override
    public <S> Future<S> transformWith(
        Function1<Try<T>, Future<S>> next, ExecutionContext executor) {
      return begin(Optional.empty()).transformWith(next, executor);
    }

    @Override
    public Future<T> ready(Duration atMost, CanAwait permit)
        throws InterruptedException, TimeoutException {
      begin(Optional.empty()).ready(atMost, permit);
      return this;
    }

    @Override
    public T result(Duration atMost, CanAwait permit)
        throws InterruptedException, TimeoutException {
      return begin(Optional.empty()).result(atMost, permit);
    }
  }
}
