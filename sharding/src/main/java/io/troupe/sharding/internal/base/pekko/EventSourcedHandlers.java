package io.troupe.sharding.internal.base.pekko;

import io.troupe.sharding.internal.base.pekko.CommandEffect.Kind;
import io.troupe.sharding.internal.base.pekko.WrappedHandlers.Found;
import io.troupe.sharding.internal.base.pekko.WrappedHandlers.Wrapper;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.EventAdapter;
import org.apache.pekko.persistence.typed.EventSeq;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.internal.Callback;
import org.apache.pekko.persistence.typed.internal.CompositeEffect;
import org.apache.pekko.persistence.typed.internal.EffectImpl;
import org.apache.pekko.persistence.typed.internal.EventSourcedBehaviorImpl;
import org.apache.pekko.persistence.typed.internal.Persist;
import org.apache.pekko.persistence.typed.internal.PersistAll;
import org.apache.pekko.persistence.typed.internal.PersistNothing$;
import org.apache.pekko.persistence.typed.internal.Stash$;
import org.apache.pekko.persistence.typed.internal.Unhandled$;
import org.apache.pekko.persistence.typed.scaladsl.EventSourcedBehavior$;
import scala.Function1;
import scala.Function2;
import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;
import scala.runtime.BoxedUnit;

/** The part of {@link WrappedHandlers} for an {@code EventSourcedBehavior}. */
@SuppressWarnings({"unchecked", "rawtypes"}) // Java cannot write Scala's variance
final class EventSourcedHandlers implements CommandEffect.Classes {
  private static final EventSourcedHandlers CLASSES = new EventSourcedHandlers();

  private EventSourcedHandlers() {}

  static boolean fits(Object behavior) {
    return behavior instanceof EventSourcedBehaviorImpl;
  }

  static Object wrap(Object found, Function<Found, Wrapper> wrappers) {
    EventSourcedBehaviorImpl<Object, Object, Object> behavior = (EventSourcedBehaviorImpl) found;
    Wrapper wrapper =
        wrappers.apply(
            new Found(
                true,
                behavior.persistenceId().id(),
                behavior.journalPluginId().getOrElse(() -> ""),
                behavior.replication().isDefined(),
                WrappedHandlers.stashCapacityOf(found)));
    Function2<Object, Object, Object> eventHandler = behavior.eventHandler();
    Function2<Object, Object, Object> events =
        (state, event) ->
            WrappedHandlers.reported(
                wrapper,
                () -> {
                  Object next = eventHandler.apply(state, event);
                  wrapper.applied(next, event);
                  return next;
                });
    Object commands =
        new WrappedHandlers.CommandHandler(CLASSES, behavior.commandHandler(), wrapper) {};
    return ((EventSourcedBehaviorImpl) WrappedHandlers.copy(behavior, commands, events))
        .eventAdapter(new Adapting(behavior.eventAdapter(), wrapper));
  }

  /** Throws if this version of Pekko does not fit. */
  @SuppressWarnings("ReferenceEquality")
  static void check(ActorRef<Object> any) {
    Function2 commands = (state, command) -> PersistNothing$.MODULE$;
    Function2 events = (state, event) -> state;
    EventSourcedBehaviorImpl behavior =
        (EventSourcedBehaviorImpl)
            EventSourcedBehavior$.MODULE$.apply(
                PersistenceId.ofUniqueId("id"), "", events, commands);
    EventSourcedBehaviorImpl copy =
        (EventSourcedBehaviorImpl) WrappedHandlers.copy(behavior, commands, events);
    if (copy.commandHandler() != commands || copy.eventHandler() != events) {
      throw new IllegalStateException("EventSourcedBehavior has its handlers in other places");
    }
    EffectImpl none = PersistNothing$.MODULE$;
    WrappedHandlers.checkReply(CLASSES, JavaReplies.thenReplyWithState(none, any), any);
    WrappedHandlers.checkReply(CLASSES, none.thenReply(any, (Function1) state -> state), any);
  }

  @Override
  public Object takeApart(Object effect, List<Object> sideEffects) {
    Object inner = effect;
    while (inner instanceof CompositeEffect composite) {
      sideEffects.addAll(0, CollectionConverters.asJava((Seq<Object>) composite._sideEffects()));
      inner = composite.persistingEffect();
    }
    return inner;
  }

  @Override
  public Optional<Kind> kindOf(Object effect) {
    return switch (effect) {
      case Persist<?, ?> _, PersistAll<?, ?> _ ->
          Optional.of(((EffectImpl) effect).events().isEmpty() ? Kind.NONE : Kind.PERSIST);
      case PersistNothing$ _ -> Optional.of(Kind.NONE);
      case Stash$ _ -> Optional.of(Kind.STASH);
      case Unhandled$ _ -> Optional.of(Kind.UNHANDLED);
      case null, default -> Optional.empty();
    };
  }

  @Override
  public List<?> persisted(Object effect) {
    return CollectionConverters.asJava((Seq<Object>) ((EffectImpl) effect).events());
  }

  @Override
  public Optional<Object> functionOf(Object sideEffect) {
    return sideEffect instanceof Callback callback
        ? Optional.of(callback.sideEffect())
        : Optional.empty();
  }

  @Override
  public Object sideEffect(Function1<Object, BoxedUnit> function) {
    return new Callback<>(function);
  }

  @Override
  public Object compose(Object effect, Seq<Object> sideEffects) {
    return new CompositeEffect((EffectImpl) effect, (Seq) sideEffects);
  }

  @Override
  public Object none() {
    return PersistNothing$.MODULE$;
  }

  private static final class Adapting extends EventAdapter<Object, Object> {
    private final EventAdapter<Object, Object> adapter;
    private final Wrapper wrapper;

    private Adapting(EventAdapter<Object, Object> adapter, Wrapper wrapper) {
      this.adapter = adapter;
      this.wrapper = wrapper;
    }

    @Override
    public Object toJournal(Object event) {
      return WrappedHandlers.reported(wrapper, () -> wrapper.toPlugin(adapter.toJournal(event)));
    }

    @Override
    public String manifest(Object event) {
      return WrappedHandlers.reported(wrapper, () -> adapter.manifest(event));
    }

    @Override
    public EventSeq<Object> fromJournal(Object stored, String manifest) {
      return adapter.fromJournal(stored, manifest);
    }
  }
}
