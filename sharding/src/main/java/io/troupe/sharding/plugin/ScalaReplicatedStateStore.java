package io.troupe.sharding.plugin;

import io.troupe.persistence.plugin.ScalaStateStore;
import io.troupe.sharding.internal.base.pekko.RecoveringActor;
import io.troupe.sharding.internal.node.plugins.journal.Results;
import io.troupe.sharding.internal.node.plugins.journal.StateStorage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.query.DurableStateChange;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.scaladsl.DurableStateStorePagedPersistenceIdsQuery;
import org.apache.pekko.persistence.query.scaladsl.DurableStateStoreQuery;
import org.apache.pekko.persistence.query.typed.scaladsl.DurableStateStoreBySliceQuery;
import org.apache.pekko.persistence.state.scaladsl.GetObjectResult;
import org.apache.pekko.stream.scaladsl.Source;
import scala.Option;
import scala.collection.immutable.Range;
import scala.collection.immutable.Seq;
import scala.concurrent.Future;
import scala.jdk.javaapi.OptionConverters;

/**
 * Gives {@link ReplicatedStateStore} to Scala, and to {@code DurableStateBehavior}. A Scala
 * callback names its own executor, so results need not pass through the plugins' dispatcher.
 */
final class ScalaReplicatedStateStore extends ScalaStateStore
    implements DurableStateStoreQuery<Object>,
        DurableStateStoreBySliceQuery<Object>,
        DurableStateStorePagedPersistenceIdsQuery<Object> {
  private final ReplicatedStateStore store;
  private final Persistence persistence;
  private final StateStorage states;

  ScalaReplicatedStateStore(
      ReplicatedStateStore store, StateStorage states, Persistence persistence) {
    super(store);
    this.store = store;
    this.persistence = persistence;
    this.states = states;
  }

  @Override
  public Future<GetObjectResult<Object>> getObject(String persistenceId) {
    return RecoveringActor.callerOf(
        actor -> Results.toScala(states.get(persistenceId, actor).thenApply(it -> it.toScala())));
  }

  @Override
  public Future<Done> upsertObject(String persistenceId, long revision, Object value, String tag) {
    return Results.toScala(states.upsert(persistenceId, revision, value, tag));
  }

  @Override
  public Future<Done> deleteObject(String persistenceId, long revision) {
    return Results.toScala(states.delete(persistenceId, revision));
  }

  @Override
  public Source<DurableStateChange<Object>, NotUsed> currentChanges(String tag, Offset offset) {
    return store.currentChanges(tag, offset).asScala();
  }

  @Override
  public Source<DurableStateChange<Object>, NotUsed> currentChangesBySlices(
      String entityType, int minSlice, int maxSlice, Offset offset) {
    return store.currentChangesBySlices(entityType, minSlice, maxSlice, offset).asScala();
  }

  @Override
  public Source<DurableStateChange<Object>, NotUsed> changes(String tag, Offset offset) {
    return store.changes(tag, offset).asScala();
  }

  @Override
  public Source<DurableStateChange<Object>, NotUsed> changesBySlices(
      String entityType, int minSlice, int maxSlice, Offset offset) {
    return store.changesBySlices(entityType, minSlice, maxSlice, offset).asScala();
  }

  @Override
  public Source<String, NotUsed> currentPersistenceIds(Option<String> afterId, long limit) {
    return store.currentPersistenceIds(OptionConverters.toJava(afterId), limit).asScala();
  }

  @Override
  public int sliceForPersistenceId(String persistenceId) {
    return persistence.sliceForPersistenceId(persistenceId);
  }

  @Override
  public Seq<Range> sliceRanges(int numberOfRanges) {
    return persistence.sliceRanges(numberOfRanges);
  }
}
