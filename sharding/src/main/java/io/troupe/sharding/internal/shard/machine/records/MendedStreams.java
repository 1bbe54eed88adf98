package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Knows in memory which streams were mended, so that a projection's page need not read the record
 * of each stream. Those pages search the stored records, a few at a time. Not thread-safe.
 */
final class MendedStreams {
  private static final int RECORDS_IN_STEP = 512;
  private static final int MAX_STREAMS = 1_024;

  private final ShardKeys keys;
  private final StateDatabase database;
  private final Set<String> mended = new HashSet<>();

  /** The key at which the search goes on; null after its end. */
  private byte @Nullable [] next;

  MendedStreams(ShardKeys keys, StateDatabase database) {
    this.keys = keys;
    this.database = database;
    this.next = keys.allStreams();
  }

  /** Forgets everything, because the state is replaced. */
  void clear() {
    mended.clear();
    next = keys.allStreams();
  }

  /** Call it for each record that changes. */
  void note(String persistenceId, StreamRecord stream) {
    if (stream.getWasMended() && mended.size() < MAX_STREAMS) {
      mended.add(persistenceId);
    }
  }

  /** Takes a step of the search, unless that has ended. */
  void searchOn() {
    byte[] from = next;
    if (from != null) {
      int[] seen = {0};
      byte[][] rest = {null};
      database.scan(
          from,
          keys.allStreams(),
          (key, value) -> {
            if (seen[0]++ == RECORDS_IN_STEP) {
              rest[0] = key;
              return false;
            }
            note(ShardKeys.idInState(key), Overlay.parse(value, StreamRecord.parser()));
            return true;
          });
      next = rest[0];
    }
  }

  /** Returns false only if the id was never mended. */
  boolean mayInclude(String persistenceId) {
    return next != null || mended.size() == MAX_STREAMS || mended.contains(persistenceId);
  }
}
