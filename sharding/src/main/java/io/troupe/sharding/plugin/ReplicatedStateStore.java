package io.troupe.sharding.plugin;

import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.node.plugins.journal.Plugins;
import io.troupe.sharding.internal.node.plugins.journal.StateStorage;
import io.troupe.sharding.internal.node.plugins.query.Selection;
import io.troupe.sharding.internal.node.plugins.query.StateQueries;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.query.DurableStateChange;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.javadsl.DurableStateStorePagedPersistenceIdsQuery;
import org.apache.pekko.persistence.query.javadsl.DurableStateStoreQuery;
import org.apache.pekko.persistence.query.typed.javadsl.DurableStateStoreBySliceQuery;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Replicated durable states: {@code
 * DurableStateStoreRegistry.get(system).getDurableStateStoreFor(ReplicatedStateStore.class,
 * ReplicatedStateStore.IDENTIFIER)}, or through {@code DurableStateBehavior}. A change that
 * completed is on the disks of a majority of its shard's replicas.
 *
 * <p>Revisions of a persistence id start at 1 and each change must carry the next: an update that
 * does not fails with {@link JournalException.NotContiguous}, a deletion with {@code
 * DeleteRevisionException}, and nothing is changed. A deletion uses up a revision, too.
 *
 * <p>Queries of changes give the last change of each state, deletions included, in the order of
 * their offsets. An offset is a {@code Sequence}; a query from it on, at any node, misses no later
 * change that is still the last of its state.
 *
 * <p>Threads: any; nothing blocks the caller.
 */
public final class ReplicatedStateStore
    implements DurableStateUpdateStore<Object>,
        DurableStateStoreQuery<Object>,
        DurableStateStoreBySliceQuery<Object>,
        DurableStateStorePagedPersistenceIdsQuery<Object> {
  /** The plugin's id, which is its path in the configuration. */
  public static final String IDENTIFIER = "troupe.sharding.durable-state";

  private final Plugins plugins;
  private final StateStorage states;
  private final StateQueries queries;
  private final Persistence persistence;

  ReplicatedStateStore(ExtendedActorSystem system, StateStorage states) {
    this.plugins = Plugins.get(system);
    this.states = states;
    this.queries = new StateQueries(system);
    this.persistence = Persistence.get(system);
  }

  /**
   * Returns the newest state, after all changes that were confirmed or that this ActorSystem has
   * under way; revision 0 if there never was one.
   */
  @Override
  public CompletionStage<GetObjectResult<Object>> getObject(String persistenceId) {
    return plugins.forCaller(states.get(persistenceId, Optional.empty()));
  }

  /**
   * Replaces the state. Fails if the revision is wrong, the write fails, or the serializer throws.
   *
   * @param revision one more than that of the state it follows
   * @param tag may be empty; at most 120 KiB
   */
  @Override
  public CompletionStage<Done> upsertObject(
      String persistenceId, long revision, Object value, String tag) {
    return plugins.forCaller(states.upsert(persistenceId, revision, value, tag));
  }

  /**
   * Deletes the newest state, whatever its revision; two writers that do so do not notice each
   * other.
   */
  @Override
  @SuppressWarnings("deprecation") // Pekko's interface requires it
  public CompletionStage<Done> deleteObject(String persistenceId) {
    return plugins.forCaller(states.delete(persistenceId));
  }

  @Override
  public CompletionStage<Done> deleteObject(String persistenceId, long revision) {
    return plugins.forCaller(states.delete(persistenceId, revision));
  }

  /**
   * Streams the states with a tag that were changed after an offset, and completes. A state that
   * changes while this runs may be left to a query from the last offset on.
   *
   * @param offset {@code NoOffset} or a {@code Sequence}
   */
  @Override
  public Source<DurableStateChange<Object>, NotUsed> currentChanges(String tag, Offset offset) {
    return queries.changes(Selection.tag(tag), offset, /* isLive= */ false);
  }

  /** Streams the same changes as the {@code current} query, then new ones, and never completes. */
  @Override
  public Source<DurableStateChange<Object>, NotUsed> changes(String tag, Offset offset) {
    return queries.changes(Selection.tag(tag), offset, /* isLive= */ true);
  }

  /**
   * As {@link #currentChanges}, for the entities of a type in some slices.
   *
   * @param entityType the text before the first {@code |} of their persistence ids
   */
  @Override
  public Source<DurableStateChange<Object>, NotUsed> currentChangesBySlices(
      String entityType, int minSlice, int maxSlice, Offset offset) {
    return queries.changes(
        Selection.slices(entityType, minSlice, maxSlice), offset, /* isLive= */ false);
  }

  /** Streams the same changes as the {@code current} query, then new ones, and never completes. */
  @Override
  public Source<DurableStateChange<Object>, NotUsed> changesBySlices(
      String entityType, int minSlice, int maxSlice, Offset offset) {
    return queries.changes(
        Selection.slices(entityType, minSlice, maxSlice), offset, /* isLive= */ true);
  }

  /**
   * Streams a page of the ids of states that are not deleted. They are not sorted, and their order
   * does not change.
   *
   * @param afterId the last id of the page before; empty for the first page
   * @throws IllegalArgumentException if the limit is below 1
   */
  @Override
  public Source<String, NotUsed> currentPersistenceIds(Optional<String> afterId, long limit) {
    return queries.pagedIds(afterId, limit);
  }

  @Override
  public int sliceForPersistenceId(String persistenceId) {
    return persistence.sliceForPersistenceId(persistenceId);
  }

  @Override
  public List<Pair<Integer, Integer>> sliceRanges(int numberOfRanges) {
    return persistence.getSliceRanges(numberOfRanges);
  }
}
