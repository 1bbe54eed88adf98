package io.troupe.sharding.internal.mover.copy.store;

import io.troupe.sharding.internal.mover.copy.core.TypeFilter;
import io.troupe.sharding.internal.proto.copy.CopiedJournal;
import io.troupe.sharding.internal.proto.copy.CopiedSlices;
import io.troupe.sharding.internal.proto.copy.SliceEnd;
import io.troupe.sharding.internal.shard.machine.records.EntityTypes;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;

/** The last event of each slice of each entity type that a scan has found. Not thread-safe. */
final class SliceEnds {
  private static final int MAX_TYPES = 200;
  private static final BinaryOperator<SliceEnd> LATER =
      BinaryOperator.maxBy(
          Comparator.comparingLong(SliceEnd::getMicros).thenComparingLong(SliceEnd::getSequenceNr));

  private final Map<String, Map<Integer, SliceEnd>> byType = new HashMap<>();
  private boolean hasTooManyTypes;

  /** Takes events in any order. */
  void add(String id, long number, Instant time) {
    String type = EntityTypes.of(id);
    if (byType.size() == MAX_TYPES && !byType.containsKey(type)) {
      hasTooManyTypes = true;
      return;
    }
    SliceEnd end =
        SliceEnd.newBuilder()
            .setMicros(ChronoUnit.MICROS.between(Instant.EPOCH, time))
            .setIdHash(id.hashCode())
            .setSequenceNr(number)
            .build();
    byType
        .computeIfAbsent(type, same -> new HashMap<>())
        .merge(EntityTypes.sliceOf(id), end, LATER);
  }

  boolean isEmpty() {
    return byType.isEmpty();
  }

  /**
   * Adds the ends to the notes, and returns warnings. A copy that brings nothing new leaves the
   * offset here as it is, because entities may have written after it.
   */
  List<String> save(CopiedJournal.Builder notes, long here, boolean hasNewEvents, int level) {
    if (level < TypeFilter.LEVEL && !isEmpty()) {
      notes.clearCompleteTo(); // so that the first copy at that level scans all events
      return List.of(
          "projections by slices get no offsets below compatibility level %s: upgrade all nodes, and copy again"
              .formatted(TypeFilter.LEVEL));
    }
    byType.forEach(
        (type, ends) -> {
          Map<Integer, SliceEnd> before =
              notes.getSlicesOrDefault(type, CopiedSlices.getDefaultInstance()).getThereMap();
          Map<Integer, SliceEnd> now = new HashMap<>(before);
          ends.forEach((slice, end) -> now.merge(slice, end, LATER));
          if (before.isEmpty() && notes.getSlicesCount() >= MAX_TYPES) {
            hasTooManyTypes = true;
          } else if (hasNewEvents || !now.equals(before)) {
            notes.putSlices(type, CopiedSlices.newBuilder().putAllThere(now).setHere(here).build());
          }
        });
    return hasTooManyTypes
        ? List.of(
            "the offsets of only %s entity types are kept: projections by slices of the others must begin again"
                .formatted(MAX_TYPES))
        : List.of();
  }
}
