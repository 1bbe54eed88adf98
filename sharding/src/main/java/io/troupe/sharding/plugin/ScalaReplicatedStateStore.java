package io.troupe.sharding.plugin;

import io.troupe.persistence.plugin.ScalaStateStore;
import io.troupe.sharding.internal.journal.Results;
import io.troupe.sharding.internal.journal.StateStorage;
import io.troupe.sharding.internal.pekko.RecoveringActor;
import org.apache.pekko.Done;
import org.apache.pekko.persistence.state.scaladsl.GetObjectResult;
import scala.concurrent.Future;

/**
 * Gives {@link ReplicatedStateStore} to Scala, and to {@code DurableStateBehavior}. A Scala
 * callback names its own executor, so results need not pass through the plugins' dispatcher.
 */
final class ScalaReplicatedStateStore extends ScalaStateStore {
  private final StateStorage states;

  ScalaReplicatedStateStore(ReplicatedStateStore store, StateStorage states) {
    super(store);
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
}
