package io.troupe.sharding.internal.migration.copy.to;

import io.troupe.sharding.internal.migration.copy.core.RefusedIdException;
import io.troupe.sharding.internal.migration.copy.core.StoredObjects;
import io.troupe.sharding.internal.migration.tables.StateTable;
import io.troupe.sharding.internal.proto.store.StateRecord;

/** The table of JDBC's durable state store, which gets the stored bytes. */
record TableStates(String pluginId, StateTable table, StoredObjects objects)
    implements Targets.States {
  @Override
  public boolean has(String id) {
    return table.read(id).isPresent();
  }

  @Override
  public void check(String id, StateRecord state) {
    isBehind(id, state);
  }

  @Override
  public boolean save(String id, StateRecord state) {
    return save(id, state, Long.MAX_VALUE);
  }

  @Override
  public void saveUnlessChanged(String id, StateRecord state, long offset) {
    save(id, state, offset);
  }

  private boolean save(String id, StateRecord state, long offset) {
    boolean isBehind = isBehind(id, state);
    if (isBehind && !table.save(id, state, offset)) {
      throw new RefusedIdException("another writer has just stored its state in " + pluginId);
    }
    return isBehind;
  }

  /** Refuses the id if the table has a later state, or another one with the same revision. */
  private boolean isBehind(String id, StateRecord ours) {
    StateRecord theirs = table.read(id).orElse(null);
    if (theirs == null) {
      return ours.hasState();
    } else if (theirs.getRevision() < ours.getRevision()) {
      return true;
    } else if (theirs.getRevision() == ours.getRevision()
        && ours.hasState()
        && objects.areSameSerialized(ours.getState(), theirs.getState())) {
      return false;
    }
    throw new RefusedIdException(
        pluginId + " has another state, at revision " + theirs.getRevision());
  }
}
