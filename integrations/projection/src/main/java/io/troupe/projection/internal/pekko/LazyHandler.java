package io.troupe.projection.internal.pekko;

import java.util.Objects;
import org.apache.pekko.Done;
import org.apache.pekko.projection.internal.ActorHandlerInit;
import org.apache.pekko.projection.internal.GroupedHandlerStrategy;
import org.apache.pekko.projection.internal.HandlerStrategy;
import org.apache.pekko.projection.internal.SingleHandlerStrategy;
import org.apache.pekko.projection.scaladsl.Handler;
import org.jspecify.annotations.Nullable;
import scala.Function0;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;

/**
 * The application's handler in one attempt. It is made when the attempt starts it, so a constructor
 * that throws fails the attempt as any other failure does. Thread-safe.
 */
final class LazyHandler<E> implements Handler<E> {
  private static final Future<Done> DONE = Future.successful(Done.getInstance());

  private final Function0<Handler<E>> factory;
  private final HandlerActor actor;
  private final ExecutionContext executor;
  private volatile @Nullable Handler<E> handler;
  private boolean isStopped;

  private LazyHandler(
      Function0<Handler<E>> factory, HandlerActor actor, ExecutionContext executor) {
    this.factory = factory;
    this.actor = actor;
    this.executor = executor;
  }

  /** Returns a strategy whose handlers are lazy. A flow has no handler. */
  @SuppressWarnings("unchecked") // the envelopes are only passed on
  static HandlerStrategy around(
      HandlerStrategy own, HandlerActor actor, ExecutionContext executor) {
    return switch (own) {
      case SingleHandlerStrategy<?> single ->
          new SingleHandlerStrategy<Object>(() ->
              new LazyHandler<>(
                  ((SingleHandlerStrategy<Object>) single).handlerFactory(), actor, executor));
      case GroupedHandlerStrategy<?> grouped ->
          new GroupedHandlerStrategy<Object>(
              () ->
                  new LazyHandler<>(
                      ((GroupedHandlerStrategy<Object>) grouped).handlerFactory(), actor, executor),
              grouped.afterEnvelopes(),
              grouped.orAfterDuration());
      default -> own;
    };
  }

  @Override
  public synchronized Future<Done> start() {
    if (isStopped) {
      return DONE;
    }
    Handler<E> made = UsersCode.call(factory::apply);
    handler = made;
    Object inner = made instanceof JavaGroups<?> groups ? groups.handler() : made;
    return inner instanceof ActorHandlerInit<?> init ? startWithActor(init) : startHandler();
  }

  @SuppressWarnings("unchecked") // the actor has the handler's own behavior
  private Future<Done> startWithActor(ActorHandlerInit<?> own) {
    ActorHandlerInit<Object> init = (ActorHandlerInit<Object>) own;
    return Futures.toScala(actor.start(init.behavior()).thenAccept(init::setActor))
        .flatMap(started -> startHandler(), executor);
  }

  private synchronized Future<Done> startHandler() {
    return isStopped ? DONE : UsersCode.call(Objects.requireNonNull(handler)::start);
  }

  @Override
  public Future<Done> process(E envelope) {
    return UsersCode.call(() -> Objects.requireNonNull(handler).process(envelope));
  }

  @Override
  public synchronized Future<Done> stop() {
    isStopped = true;
    return handler == null ? DONE : UsersCode.call(handler::stop);
  }
}
