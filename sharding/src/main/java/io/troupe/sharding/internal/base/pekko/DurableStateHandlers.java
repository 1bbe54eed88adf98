package io.troupe.sharding.internal.base.pekko;

import io.troupe.sharding.internal.base.pekko.CommandEffect.Kind;
import io.troupe.sharding.internal.base.pekko.WrappedHandlers.Found;
import io.troupe.sharding.internal.base.pekko.WrappedHandlers.Wrapper;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.state.internal.Callback;
import org.apache.pekko.persistence.typed.state.internal.CompositeEffect;
import org.apache.pekko.persistence.typed.state.internal.Delete;
import org.apache.pekko.persistence.typed.state.internal.DurableStateBehaviorImpl;
import org.apache.pekko.persistence.typed.state.internal.EffectImpl;
import org.apache.pekko.persistence.typed.state.internal.Persist;
import org.apache.pekko.persistence.typed.state.internal.PersistNothing$;
import org.apache.pekko.persistence.typed.state.internal.Stash$;
import org.apache.pekko.persistence.typed.state.internal.Unhandled$;
import org.apache.pekko.persistence.typed.state.scaladsl.DurableStateBehavior$;
import scala.Function1;
import scala.Function2;
import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;
import scala.runtime.BoxedUnit;

/** The part of {@link WrappedHandlers} for a {@code DurableStateBehavior}. */
@SuppressWarnings({"unchecked", "rawtypes"}) // Java cannot write Scala's variance
final class DurableStateHandlers implements CommandEffect.Classes {
  private static final DurableStateHandlers CLASSES = new DurableStateHandlers();

  private DurableStateHandlers() {}

  static boolean fits(Object behavior) {
    return behavior instanceof DurableStateBehaviorImpl;
  }

  static Object wrap(Object found, Function<Found, Wrapper> wrappers) {
    DurableStateBehaviorImpl<Object, Object> behavior = (DurableStateBehaviorImpl) found;
    Wrapper wrapper =
        wrappers.apply(
            new Found(
                false,
                behavior.persistenceId().id(),
                behavior.durableStateStorePluginId().getOrElse(() -> ""),
                false,
                WrappedHandlers.stashCapacityOf(found)));
    Handler handler = new Handler(behavior, wrapper);
    return ((DurableStateBehaviorImpl) WrappedHandlers.copy(behavior, handler))
        .snapshotAdapter(handler);
  }

  /** Throws if this version of Pekko does not fit. */
  @SuppressWarnings("ReferenceEquality")
  static void check(ActorRef<Object> any) {
    Function2 first = (state, command) -> PersistNothing$.MODULE$;
    Function2 other = (state, command) -> Stash$.MODULE$;
    DurableStateBehaviorImpl behavior =
        (DurableStateBehaviorImpl)
            DurableStateBehavior$.MODULE$.apply(PersistenceId.ofUniqueId("id"), "", first);
    if (((DurableStateBehaviorImpl) WrappedHandlers.copy(behavior, other)).commandHandler()
        != other) {
      throw new IllegalStateException("DurableStateBehavior has its handler in another place");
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
      case Persist<?> _ -> Optional.of(Kind.PERSIST);
      case Delete<?> _ -> Optional.of(Kind.DELETE);
      case PersistNothing$ _ -> Optional.of(Kind.NONE);
      case Stash$ _ -> Optional.of(Kind.STASH);
      case Unhandled$ _ -> Optional.of(Kind.UNHANDLED);
      case null, default -> Optional.empty();
    };
  }

  @Override
  public List<?> persisted(Object effect) {
    return effect instanceof Persist persist
        ? Collections.singletonList(persist.newState())
        : List.of();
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

  /**
   * Pekko gives a store nothing with a deletion, and does not wait for it. So a deletion becomes a
   * write of the empty state, for which the adapter gives the store {@link Wrapper#deletion}.
   */
  private static final class Handler extends WrappedHandlers.CommandHandler
      implements SnapshotAdapter<Object> {
    private final DurableStateBehaviorImpl<Object, Object> behavior;
    private final Wrapper wrapper;
    private boolean isDeleting;

    private Handler(DurableStateBehaviorImpl<Object, Object> behavior, Wrapper wrapper) {
      super(CLASSES, behavior.commandHandler(), wrapper);
      this.behavior = behavior;
      this.wrapper = wrapper;
    }

    @Override
    void afterDecision(Object command, CommandEffect effect) {
      if (effect.kind() == Kind.PERSIST) {
        wrapper.applied(effect.persisted().get(0), command);
      } else if (effect.kind() == Kind.DELETE) {
        wrapper.applied(behavior.emptyState(), command);
        effect.replaceCore(new Persist<>(behavior.emptyState()));
        isDeleting = true;
      }
    }

    @Override
    public Object toJournal(Object state) {
      if (isDeleting) {
        isDeleting = false;
        return wrapper.deletion();
      }
      return WrappedHandlers.reported(
          wrapper, () -> wrapper.toPlugin(behavior.snapshotAdapter().toJournal(state)));
    }

    @Override
    public Object fromJournal(Object stored) {
      return behavior.snapshotAdapter().fromJournal(stored);
    }
  }
}
