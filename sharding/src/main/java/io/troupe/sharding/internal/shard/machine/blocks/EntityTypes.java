package io.troupe.sharding.internal.shard.machine.blocks;

import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.proto.store.Slices;

/** Groups persistence ids as Pekko does: by the type of their entity, and within it by slices. */
public final class EntityTypes {
  public static final int SLICES = 1_024;

  private EntityTypes() {}

  /** Returns what stands before the first {@code |} of a persistence id; empty if there is none. */
  public static String of(String persistenceId) {
    return persistenceId.substring(0, Math.max(0, persistenceId.indexOf('|')));
  }

  /** Returns the slice of a persistence id, as Pekko does. */
  public static int sliceOf(String persistenceId) {
    return Math.abs(persistenceId.hashCode() % SLICES);
  }

  /** Returns how many slices a query reads, from 1 to all. */
  public static int slicesOf(ReadByOffset query) {
    long slices = (long) query.getSlices().getMax() - query.getSlices().getMin() + 1;
    return query.hasSlices() ? (int) Math.max(1, Math.min(SLICES, slices)) : SLICES;
  }

  /** Returns whether a persistence id, whose type is the right one, falls into some slices. */
  public static boolean isIn(Slices slices, String persistenceId) {
    int slice = sliceOf(persistenceId);
    return slice >= slices.getMin() && slice <= slices.getMax();
  }
}
