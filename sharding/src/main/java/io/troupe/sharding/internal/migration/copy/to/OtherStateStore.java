package io.troupe.sharding.internal.migration.copy.to;

import io.troupe.sharding.internal.migration.copy.core.StoredObjects;
import io.troupe.sharding.internal.migration.source.OtherPlugins;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.RefusedIdException;
import io.troupe.sharding.internal.proto.store.StateRecord;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.state.javadsl.DurableStateStore;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;

/** The durable state store of another plugin. A state with a lower revision there is replaced. */
final class OtherStateStore implements Targets.States {
  private final String pluginId;
  private final DurableStateUpdateStore<Object> store;
  private final StoredObjects objects;

  OtherStateStore(ActorSystem system, String pluginId, StoredObjects objects) {
    DurableStateStore<Object> plugin = OtherPlugins.stateStore(system, pluginId);
    if (!(plugin instanceof DurableStateUpdateStore<Object> writable)) {
      throw new IllegalArgumentException(pluginId + " cannot store durable states");
    }
    this.pluginId = pluginId;
    this.store = writable;
    this.objects = objects;
  }

  @Override
  public boolean has(String id) {
    return await(store.getObject(id)).value().isPresent();
  }

  @Override
  public void check(String id, StateRecord state) {
    GetObjectResult<Object> stored = await(store.getObject(id));
    if (!isBehind(stored, state)) {
      requireSame(stored, state);
    } else if (state.hasState()) {
      objects.payload("state", state.getState());
    }
  }

  @Override
  public boolean save(String id, StateRecord state) {
    GetObjectResult<Object> stored = await(store.getObject(id));
    boolean isBehind = isBehind(stored, state);
    if (isBehind) {
      write(id, state, stored.revision());
      stored = await(store.getObject(id));
    }
    requireSame(stored, state);
    return isBehind;
  }

  private static boolean isBehind(GetObjectResult<Object> stored, StateRecord state) {
    return stored.revision() < state.getRevision()
        && (state.hasState() || stored.value().isPresent());
  }

  private void requireSame(GetObjectResult<Object> stored, StateRecord state) {
    Predicate<Object> isOurs =
        it -> objects.areSame(it, objects.payload("state", state.getState()));
    boolean isSame =
        state.hasState()
            ? stored.revision() == state.getRevision() && stored.value().filter(isOurs).isPresent()
            : stored.value().isEmpty();
    if (!isSame) {
      throw new RefusedIdException(
          pluginId + " has another state, at revision " + stored.revision());
    }
  }

  /** Plugins disagree on the revision that a deletion names; all know the call without one. */
  @SuppressWarnings("deprecation")
  private void write(String id, StateRecord state, long stored) {
    if (!state.hasState()) {
      await(store.deleteObject(id));
      return;
    }
    Object value = objects.payload("state", state.getState());
    if (stored + 1 < state.getRevision() && jumps(id, state, value)) {
      return;
    }
    for (long revision = stored + 1; revision <= state.getRevision(); revision++) {
      await(store.upsertObject(id, revision, value, state.getTag()));
    }
  }

  /** Returns false if the store takes each revision only after the one before it. */
  private boolean jumps(String id, StateRecord state, Object value) {
    await(
        store
            .upsertObject(id, state.getRevision(), value, state.getTag())
            .handle((done, failure) -> true));
    return await(store.getObject(id)).revision() == state.getRevision();
  }

  private <T> T await(CompletionStage<T> stage) {
    return Blocking.await(stage, OtherPlugins.TIMEOUT, pluginId + " does not answer");
  }
}
