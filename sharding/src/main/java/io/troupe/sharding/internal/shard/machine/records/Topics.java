package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.proto.store.Slices;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import java.util.stream.IntStream;

/**
 * Names what live queries wait for by hashes. Two topics with the same hash only cause a needless
 * read. Nodes exchange these hashes, so they must stay as they are.
 */
public final class Topics {
  /** The first event of a persistence id. */
  public static final int NEW_ID = 0;

  private static final int MULTIPLIER = 0x9E3779B1;

  private Topics() {}

  /** Returns the topic of the events of a persistence id. */
  public static int ofId(String persistenceId) {
    return hash(1, persistenceId, 0);
  }

  /** Returns the topics of all that a query by offset finds. */
  public static int[] of(ReadByOffset query) {
    if (!query.hasSlices()) {
      return new int[] {ofTag(query.getOfStates(), query.getTag())};
    }
    Slices slices = query.getSlices();
    return IntStream.rangeClosed(
            Math.max(0, slices.getMin()), Math.min(slices.getMax(), EntityTypes.SLICES - 1))
        .map(slice -> ofSlice(query.getOfStates(), slices.getEntityType(), slice))
        .toArray();
  }

  public static int ofTag(boolean ofStates, String tag) {
    return hash(ofStates ? 2 : 3, tag, 0);
  }

  public static int ofSlice(boolean ofStates, String persistenceId) {
    return ofSlice(ofStates, EntityTypes.of(persistenceId), EntityTypes.sliceOf(persistenceId));
  }

  private static int ofSlice(boolean ofStates, String entityType, int slice) {
    return hash(ofStates ? 4 : 5, entityType, slice);
  }

  private static int hash(int kind, String text, int slice) {
    return (kind * MULTIPLIER + text.hashCode()) * MULTIPLIER + slice;
  }
}
