package io.troupe.sharding.internal.base.pekko;

import io.troupe.persistence.internal.pekko.ClassFile;
import io.troupe.persistence.internal.pekko.PekkoFeature;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.internal.ActorContextImpl;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.dispatch.Futures;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Function1;
import scala.Option;
import scala.concurrent.CanAwait;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.concurrent.Promise;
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

  private static final String RECOVERY = "internalGet";

  /** The frames of this class and of Troupe's store. */
  private static final int OWN_FRAMES = 2;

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
    List<StackWalker.StackFrame> callers =
        StackWalker.getInstance()
            .walk(frames -> frames.limit(MAX_FRAMES).skip(OWN_FRAMES).toList());
    if (callers.stream().noneMatch(it -> it.getClassName().startsWith(BEHAVIOR))) {
      return read.apply(Optional.empty());
    }
    return new DeferredRead<>(
        actor -> actor.isPresent() ? read.apply(actor) : withoutActor(callers, read));
  }

  /** A command handler may read any state, and another store may stand between the two. */
  private static <T> Future<T> withoutActor(
      List<StackWalker.StackFrame> callers, Function<Optional<RecoveringActor>, Future<T>> read) {
    if (isRecovery(callers.get(0))) {
      return Futures.failed(
          new IllegalStateException(
              "troupe.sharding.durable-state refuses a recovery, because Pekko does not show which"
                  + " actor recovers: use a supported version of Pekko, and no agent that changes"
                  + " pipeToSelf"));
    } else if (callers.stream().anyMatch(RecoveringActor::isRecovery)
        && !IS_LOGGED.getAndSet(true)) {
      LOG.warn(
          "{} hides which actor reads a durable state. Only entities whose persistence id is"
              + " TYPE|id are kept from writing after their shard has moved; the others are guarded"
              + " by revisions. Use such ids, or return the future of getObject unchanged",
          callers.get(0).getClassName());
    }
    return read.apply(Optional.empty());
  }

  private static boolean isRecovery(StackWalker.StackFrame frame) {
    return frame.getClassName().startsWith(BEHAVIOR) && frame.getMethodName().equals(RECOVERY);
  }

  /**
   * Runs Pekko's {@code pipeToSelf} on a context without an actor, and throws if it does not fit.
   */
  @SuppressWarnings("unchecked") // no message is sent
  static void check(ActorSystem system) throws ReflectiveOperationException {
    ClassLoader loader = RecoveringActor.class.getClassLoader();
    ClassFile.of(BEHAVIOR + "DurableStateStoreInteractions", loader)
        .requireNames(RECOVERY, "getObject", "pipeToSelf");
    InvocationHandler onlyPipes =
        (context, method, arguments) ->
            method.getName().equals("pipeToSelf")
                ? InvocationHandler.invokeDefault(context, method, arguments)
                : Adapter.toTyped(system.deadLetters());
    AtomicBoolean isFound = new AtomicBoolean();
    Future<Object> read =
        new DeferredRead<>(actor -> {
          isFound.set(actor.isPresent());
          return Promise.apply().future();
        });
    ((ActorContextImpl<Object>)
            Proxy.newProxyInstance(loader, new Class<?>[] {ActorContextImpl.class}, onlyPipes))
        .pipeToSelf(read, result -> result);
    PekkoFeature.expect(isFound.get(), "pipeToSelf does not show which actor reads a state");
  }

  public ActorRef ref() {
    return ref;
  }

  public boolean isStopped() {
    return isStopped(ref);
  }

  /** Returns whether an actor of this ActorSystem has stopped. */
  @SuppressWarnings("deprecation") // exact for a local actor, and needs no watcher
  public static boolean isStopped(ActorRef actor) {
    return actor.isTerminated();
  }

  private static Optional<RecoveringActor> heldBy(Object callback) {
    try {
      for (Field field : callback.getClass().getDeclaredFields()) {
        if (field.trySetAccessible() && field.get(callback) instanceof ActorContext<?> context) {
          return Optional.of(new RecoveringActor(Adapter.toClassic(context.getSelf())));
        }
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
