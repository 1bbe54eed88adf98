package io.troupe.projection;

import io.troupe.sharding.plugin.ReplicatedStateStore;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.DeletedDurableState;
import org.apache.pekko.persistence.query.DurableStateChange;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.UpdatedDurableState;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.projection.javadsl.SourceProvider;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;
import scala.Function0;
import scala.Option;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;

/**
 * The changes of Troupe's durable states, as the source of a projection in Java or Scala. A
 * projection gets the last change of each state, and may never see the ones before it.
 *
 * @param <S> the class of the states
 */
public final class StateChanges<S> extends SourceProvider<Offset, DurableStateChange<S>>
    implements org.apache.pekko.projection.scaladsl.SourceProvider<Offset, DurableStateChange<S>> {
  // The fields have the names of those in Pekko's providers, by which Feeds finds them.
  private final ReplicatedStateStore store;
  private final @Nullable String tag;
  private final String entityType;
  private final int minSlice;
  private final int maxSlice;

  private StateChanges(
      ActorSystem<?> system, @Nullable String tag, String entityType, int minSlice, int maxSlice) {
    this.store =
        DurableStateStoreRegistry.get(system)
            .getDurableStateStoreFor(ReplicatedStateStore.class, ReplicatedStateStore.IDENTIFIER);
    this.tag = tag;
    this.entityType = entityType;
    this.minSlice = minSlice;
    this.maxSlice = maxSlice;
  }

  /** Returns the changes of the states with a tag. */
  public static <S> StateChanges<S> byTag(ActorSystem<?> system, String tag) {
    return new StateChanges<>(system, tag, "", 0, 0);
  }

  /** Returns the changes of an entity type in some slices. Both bounds are inclusive. */
  public static <S> StateChanges<S> bySlices(
      ActorSystem<?> system, String entityType, int minSlice, int maxSlice) {
    return new StateChanges<>(system, null, entityType, minSlice, maxSlice);
  }

  @Override
  public CompletionStage<Source<DurableStateChange<S>, NotUsed>> source(
      Supplier<CompletionStage<Optional<Offset>>> offset) {
    Executor sameThread = Runnable::run; // a stage that comes from Scala would take another
    return offset.get().thenApplyAsync(it -> after(it.orElse(Offset.noOffset())), sameThread);
  }

  @Override
  public Future<org.apache.pekko.stream.scaladsl.Source<DurableStateChange<S>, NotUsed>> source(
      Function0<Future<Option<Offset>>> offset) {
    return offset
        .apply()
        .map(
            it -> after(it.isEmpty() ? Offset.noOffset() : it.get()).asScala(),
            ExecutionContext.parasitic$.MODULE$);
  }

  @SuppressWarnings("unchecked") // the store gives what its caller has stored
  private Source<DurableStateChange<S>, NotUsed> after(Offset offset) {
    Source<DurableStateChange<Object>, NotUsed> changes =
        tag == null
            ? store.changesBySlices(entityType, minSlice, maxSlice, offset)
            : store.changes(tag, offset);
    return changes.map(change -> (DurableStateChange<S>) change);
  }

  @Override
  public Offset extractOffset(DurableStateChange<S> change) {
    return change.offset();
  }

  @Override
  public long extractCreationTime(DurableStateChange<S> change) {
    return change instanceof UpdatedDurableState<S> updated
        ? updated.timestamp()
        : ((DeletedDurableState<S>) change).timestamp();
  }
}
