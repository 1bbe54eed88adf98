package io.troupe.sharding.internal.migration.copy.store;

import io.troupe.sharding.internal.migration.copy.core.Entity;
import io.troupe.sharding.internal.migration.copy.core.Refusals;
import io.troupe.sharding.internal.proto.store.Done;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the ids of a copy or an import that this store has erased, and of which it has nothing now
 * (I112). The shards refuse the writes for an id that is erased later. Blocks. Thread-safe.
 */
public final class ErasedEntities {

  private final StoreRecords store;
  private final Refusals refusals;

  /** The shards that have never erased an id, which need no question for each. */
  private final Set<Integer> withoutErasures = ConcurrentHashMap.newKeySet();

  public ErasedEntities(StoreRecords store, Refusals refusals) {
    this.store = store;
    this.refusals = refusals;
  }

  /** Notes that the source has data of an id, and returns whether that is to be left out. */
  public boolean leavesOut(String id) {
    int shard = store.shards().of(id).number();
    if (store.leavesOutErased() && !withoutErasures.contains(shard) && !refusals.isLeftOut(id)) {
      Done here = store.describe(id);
      if (here.getHasNoErasedIds()) {
        withoutErasures.add(shard);
      } else if (store.isErased(id, here)) {
        refusals.leaveOut(id);
      }
    }
    return refusals.isLeftOut(id);
  }

  boolean leavesOut(Entity source) {
    boolean hasData =
        source.history().getHighest() > 0
            || source.history().getSkippedTo() > 0
            || source.newestSnapshot() >= 0
            || source.staged().getOthersCount() > 0;
    return hasData && leavesOut(source.id());
  }

  /** Returns a sentence if any were left out. */
  public List<String> warnings() {
    int count = refusals.leftOutCount();
    return count == 0
        ? List.of()
        : List.of(
            "ids that were erased in this store are left out: %d. Remove them from the source, too"
                .formatted(count));
  }
}
