package io.troupe.sharding.internal.migration.copy.to;

import io.troupe.sharding.internal.migration.copy.core.StoredObjects;
import io.troupe.sharding.internal.migration.tables.StateTable;
import io.troupe.sharding.internal.migration.tables.TablesOfKind;
import io.troupe.sharding.internal.node.job.RefusedIdException;
import io.troupe.sharding.internal.proto.store.StateRecord;

/** The tables of durable state stores, which get the stored bytes. */
record TableStates(TablesOfKind<StateTable> tables, StoredObjects objects)
    implements Targets.States {
  @Override
  public boolean has(String id) {
    return tables.reading(id).has(id);
  }

  @Override
  public void check(String id, StateRecord state) {
    isBehind(id, state);
  }

  @Override
  public boolean save(String id, StateRecord state) {
    boolean isBehind = isBehind(id, state);
    if (isBehind) {
      tables.writing(id).save(id, state);
    }
    return isBehind;
  }

  /** Refuses the id if the table has a later state, or another one with the same revision. */
  private boolean isBehind(String id, StateRecord ours) {
    StateTable table = tables.reading(id);
    StateRecord theirs = table.read(id).orElse(null);
    if (theirs == null) {
      return ours.hasState();
    } else if (theirs.getRevision() < ours.getRevision()) {
      return true;
    } else if (theirs.getRevision() == ours.getRevision()
        && ours.hasState() == theirs.hasState()
        && objects.areSameSerialized(ours.getState(), theirs.getState())) {
      return false;
    }
    throw new RefusedIdException(
        table.pluginId() + " has another state, at revision " + theirs.getRevision());
  }
}
