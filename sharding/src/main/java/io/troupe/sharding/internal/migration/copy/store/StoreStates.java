package io.troupe.sharding.internal.migration.copy.store;

import io.troupe.sharding.internal.migration.copy.core.Entity;
import io.troupe.sharding.internal.migration.copy.core.StoredObjects;
import io.troupe.sharding.internal.node.job.RefusedIdException;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.machine.backup.LoadChecksum;
import io.troupe.sharding.internal.shard.machine.storage.IdHashes;
import java.util.Optional;

/**
 * Copies durable states into the running store. An entity's change of a state has a random number.
 * That of a copy has a hash of the source and the state, by which a later copy from that source
 * knows that it may replace or delete the state.
 *
 * @param source the plugin id of the state store; empty for files, which replace nothing
 */
record StoreStates(StoreRecords store, StoredObjects objects, String source) {
  /**
   * The hash leaves out serializer and manifest, and the store takes an equal number for a repeat.
   */
  private static final long SPARE_BIT = 2;

  void check(Entity entity) {
    changeOf(entity);
  }

  /** Returns whether the store was changed. */
  boolean write(Entity entity) {
    Optional<ChangeState.Builder> change = changeOf(entity);
    change.ifPresent(it -> store.change(entity.id(), Command.newBuilder().setChangeState(it)));
    return change.isPresent();
  }

  private Optional<ChangeState.Builder> changeOf(Entity entity) {
    String id = entity.id();
    Optional<StateRecord> theirs = entity.state();
    if (theirs.isEmpty() && !entity.staged().getIsStateStoreRead()) {
      return Optional.empty();
    }
    StateRecord ours = store.state(id).orElse(null);
    if (ours == null) {
      return theirs.map(state -> change(id, state));
    }
    boolean isCopied =
        entity.staged().getIsStateStoreRead()
            && (store.isMirror() || (ours.getChange() | SPARE_BIT) == (hash(id, ours) | SPARE_BIT));
    if (theirs.isEmpty()) {
      StateRecord deleted =
          ours.toBuilder().clearState().setRevision(ours.getRevision() + 1).build();
      return Optional.of(change(id, deleted).setReplaces(ours.getChange()))
          .filter(deletion -> isCopied && ours.hasState());
    } else if (areSame(
            ours, theirs.get(), source.isEmpty() || (isCopied && entity.staged().getIsStateExact()))
        && (!isCopied || ours.getTag().equals(theirs.get().getTag()))) {
      return Optional.empty();
    } else if (!isCopied) {
      throw new RefusedIdException(
          "the store has another state, at revision " + ours.getRevision());
    }
    ChangeState.Builder change = change(id, theirs.get()).setReplaces(ours.getChange());
    return Optional.of(
        change.getChange() == ours.getChange()
            ? change.setChange(ours.getChange() ^ SPARE_BIT)
            : change);
  }

  private boolean areSame(StateRecord one, StateRecord other, boolean comparesBytes) {
    return one.getRevision() == other.getRevision()
        && one.hasState() == other.hasState()
        && (comparesBytes
            ? one.getState().equals(other.getState())
            : objects.areSameSerialized(one.getState(), other.getState()));
  }

  private ChangeState.Builder change(String id, StateRecord state) {
    ChangeState.Builder change =
        ChangeState.newBuilder()
            .setPersistenceId(id)
            .setIsStart(true)
            .setRevision(state.getRevision())
            .setChange(hash(id, state))
            .setTimestamp(state.getTimestamp())
            .setTag(state.getTag());
    return state.hasState() ? change.setState(state.getState()) : change;
  }

  private long hash(String id, StateRecord state) {
    String content =
        String.join(
            "\0",
            source,
            id,
            state.getTag(),
            Long.toString(state.getRevision()),
            Long.toString(LoadChecksum.add(0, state.getState().getPayload())));
    return IdHashes.of(content).asReadOnlyByteBuffer().getLong() | 1;
  }
}
