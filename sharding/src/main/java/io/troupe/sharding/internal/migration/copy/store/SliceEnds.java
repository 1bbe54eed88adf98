package io.troupe.sharding.internal.migration.copy.store;

import io.troupe.sharding.internal.migration.export.JsonLine;
import io.troupe.sharding.internal.proto.copy.CopiedJournal;
import io.troupe.sharding.internal.proto.copy.CopiedSlices;
import io.troupe.sharding.internal.proto.copy.SliceEnd;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;

/** The last event of each slice of each entity type that a scan has found. Not thread-safe. */
final class SliceEnds {
  private static final int MAX_TYPES = 200;
  private static final int MAX_PROJECTIONS = 20;

  private static final BinaryOperator<SliceEnd> LATER =
      BinaryOperator.maxBy(
          Comparator.comparingLong(SliceEnd::getMicros).thenComparingLong(SliceEnd::getSequenceNr));

  private final Map<String, Map<Integer, SliceEnd>> byType = new HashMap<>();
  private final Map<String, Map<Integer, Long>> skippedByType = new HashMap<>();
  private final Set<String> skippingProjections = new TreeSet<>();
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

  /** Takes an event that a projection has not handled, although its offset is no earlier. */
  void addSkipped(String projection, String id, long reachedMicros) {
    String type = EntityTypes.of(id);
    if (skippedByType.size() < MAX_TYPES || skippedByType.containsKey(type)) {
      skippedByType
          .computeIfAbsent(type, same -> new HashMap<>())
          .merge(EntityTypes.sliceOf(id), reachedMicros, Math::max);
    }
    if (skippingProjections.size() < MAX_PROJECTIONS) {
      skippingProjections.add(projection);
    }
  }

  /**
   * Replaces the skipped events of the copied types, and returns warnings. Call it after {@link
   * #save}.
   */
  List<String> saveSkipped(CopiedJournal.Builder notes, Predicate<String> isCopied) {
    for (String type : List.copyOf(notes.getSlicesMap().keySet())) {
      if (isCopied.test(type)) {
        notes.putSlices(
            type,
            notes.getSlicesOrThrow(type).toBuilder()
                .clearSkipped()
                .putAllSkipped(skippedByType.getOrDefault(type, Map.of()))
                .build());
      }
    }
    return skippingProjections.stream()
        .map(name ->
            ("the projection %s has not handled some events before its offset: let it run until a"
                    + " copy job no longer says so")
                .formatted(JsonLine.shown(name)))
        .toList();
  }

  boolean isEmpty() {
    return byType.isEmpty();
  }

  /**
   * Adds the ends to the notes, and returns warnings. A copy that brings nothing new leaves the
   * offset here as it is, because entities may have written after it.
   */
  List<String> save(CopiedJournal.Builder notes, long here, boolean hasNewEvents) {

    byType.forEach((type, ends) -> {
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
