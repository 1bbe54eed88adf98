package io.troupe.sharding.internal.migration.copy.store;

import io.troupe.sharding.internal.migration.copy.core.Entity;
import io.troupe.sharding.internal.migration.copy.core.Refusals;
import io.troupe.sharding.internal.migration.export.JsonLine;
import io.troupe.sharding.internal.proto.store.Done;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the ids of a copy or an import that this store has erased, and of which it has nothing now
 * (I112). Blocks. Thread-safe.
 */
public final class ErasedEntities {

  private static final Logger LOG = LoggerFactory.getLogger(ErasedEntities.class);
  private static final int MAX_NAMED = 20;

  private final StoreRecords store;
  private final Refusals refusals;
  private final boolean leavesOut;

  /** The shards that have never erased an id, which need no question for each. */
  private final Set<Integer> withoutErasures = ConcurrentHashMap.newKeySet();

  /** At most one for each erasure that an operator has asked for. */
  private final Set<String> found = new ConcurrentSkipListSet<>();

  public ErasedEntities(StoreRecords store, Refusals refusals, boolean leavesOut) {
    this.store = store;
    this.refusals = refusals;
    this.leavesOut = leavesOut;
  }

  /** Notes that the source has data of an id, and returns whether that is to be left out. */
  public boolean leavesOut(String id) {
    int shard = store.shards().of(id).number();
    if (!withoutErasures.contains(shard) && !found.contains(id)) {
      Done here = store.describe(id);
      if (here.getHasNoErasedIds()) {
        withoutErasures.add(shard);
      } else if (here.getWasErased() && here.getNewest() == 0 && store.state(id).isEmpty()) {
        found.add(id);
      }
    }
    if (leavesOut && found.contains(id)) {
      refusals.leaveOut(id);
      return true;
    }
    return false;
  }

  boolean leavesOut(Entity source) {
    boolean hasData =
        source.history().getHighest() > 0
            || source.newestSnapshot() >= 0
            || source.staged().getOthersCount() > 0;
    return hasData && leavesOut(source.id());
  }

  /** Returns a sentence if there were any. Logs their number, as not every result has warnings. */
  public List<String> warnings() {
    List<String> ids = found.stream().filter(id -> leavesOut || !refusals.has(id)).toList();
    if (ids.isEmpty()) {
      return List.of();
    }
    String what =
        "ids that were erased in this store %s: %d"
            .formatted(leavesOut ? "are left out" : "are back", ids.size());
    LOG.warn("After a copy or an import, {}", what);
    return List.of(
        leavesOut
            ? what + ". Remove them from the source, too"
            : "%s, such as %s. Erase them again, and remove them from the source or give --without-erased"
                .formatted(
                    what,
                    ids.stream()
                        .limit(MAX_NAMED)
                        .map(JsonLine::shown)
                        .collect(Collectors.joining(", "))));
  }
}
