package io.troupe.sharding.plugin;

import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.journal.Plugins;
import io.troupe.sharding.internal.journal.StateStorage;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;

/**
 * Replicated durable states: {@code
 * DurableStateStoreRegistry.get(system).getDurableStateStoreFor(ReplicatedStateStore.class,
 * ReplicatedStateStore.IDENTIFIER)}, or through {@code DurableStateBehavior}. A change that
 * completed is on the disks of a majority of its shard's replicas.
 *
 * <p>Revisions of a persistence id start at 1 and each change must carry the next: an update that
 * does not fails with {@link JournalException.NotContiguous}, a deletion with {@code
 * DeleteRevisionException}, and nothing is changed. A deletion takes a revision too and keeps it.
 *
 * <p>A tag is stored; there is no query by it. Threads: any; nothing blocks the caller.
 */
public final class ReplicatedStateStore implements DurableStateUpdateStore<Object> {
  /** The plugin's place in the configuration. */
  public static final String IDENTIFIER = "troupe.sharding.durable-state";

  private final Plugins plugins;
  private final StateStorage states;

  ReplicatedStateStore(ExtendedActorSystem system, StateStorage states) {
    this.plugins = Plugins.get(system);
    this.states = states;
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
   * Replaces the state; fails with what its serializer throws, or as the class says.
   *
   * @param revision one more than that of the state it follows
   * @param tag may be empty
   */
  @Override
  public CompletionStage<Done> upsertObject(
      String persistenceId, long revision, Object value, String tag) {
    return plugins.forCaller(states.upsert(persistenceId, revision, value, tag));
  }

  /** Deletes whatever is newest; two writers that do so do not notice each other. */
  @Override
  @Deprecated
  public CompletionStage<Done> deleteObject(String persistenceId) {
    return plugins.forCaller(states.delete(persistenceId));
  }

  @Override
  public CompletionStage<Done> deleteObject(String persistenceId, long revision) {
    return plugins.forCaller(states.delete(persistenceId, revision));
  }
}
