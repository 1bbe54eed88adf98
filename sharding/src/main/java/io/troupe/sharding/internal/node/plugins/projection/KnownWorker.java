package io.troupe.sharding.internal.node.plugins.projection;

import io.troupe.actors.spi.Stages;
import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.node.plugins.query.CopiedOffsets;
import io.troupe.sharding.internal.proto.projection.Import;
import io.troupe.sharding.internal.proto.projection.Position;
import io.troupe.sharding.ring.Finding;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * A worker of a projection for which the store keeps events and keys. It need not run, nor have
 * started: a slice range is known by its layout.
 *
 * @param isStored false if only a layout tells of it
 */
record KnownWorker(Slot slot, Position position, boolean isStored) {
  /** Health names a worker that holds something and is so far behind. */
  static final Duration LONG_LAG = Duration.ofHours(1);

  /** Returns at least the workers that the store knew before this call. Each shard must answer. */
  static CompletionStage<List<KnownWorker>> all(Positions positions) {
    return positions
        .ids(OwnStates.PROJECTIONS, _ -> true, /* mayBeStale= */ false)
        .thenCompose(ids -> slotsOf(new Layouts(positions), ids))
        .thenCompose(slots -> Stages.all(slots.stream().map(positions::read)))
        .thenApply(all ->
            all.stream()
                // A retired range counts until its layout has the ranges that take its place.
                .filter(it -> it.slot().first().isPresent() || !it.position().getIsRetired())
                .map(KnownWorker::of)
                .toList());
  }

  private static CompletionStage<List<Slot>> slotsOf(Layouts layouts, List<String> ids) {
    Stream<CompletionStage<Stream<Slot>>> ranges =
        ids.stream()
            .filter(id -> Slot.ofId(id).isEmpty())
            .map(id -> id.substring(OwnStates.PROJECTIONS.length()))
            .map(name -> layouts.read(name).thenApply(layout -> Layouts.slots(name, layout)));
    return Stages.all(ranges)
        .thenApply(found -> {
          Map<String, Slot> byId = new LinkedHashMap<>();
          Stream.concat(
                  found.stream().flatMap(it -> it),
                  ids.stream().flatMap(id -> Slot.ofId(id).stream()))
              .forEach(slot -> byId.putIfAbsent(slot.id(), slot));
          return List.copyOf(byId.values());
        });
  }

  private static KnownWorker of(Positions.Read read) {
    Position.Builder position = read.position().toBuilder();
    if (position.getImportStep() == Import.HELD) { // its offset may be of another store
      position.clearOffset().clearAhead();
    }
    return new KnownWorker(read.slot(), position.build(), read.stored().getVersion() > 0);
  }

  /**
   * Returns whether a worker whose query is not known may read this store's events. Its offset is
   * the only sign, once it has run.
   */
  boolean mayReadAnyEvent() {
    return switch (position.getOffsetCase()) {
      case OFFSET_NOT_SET -> true;
      case SEQUENCE ->
          position.getSequence() >= CopiedOffsets.LEAST_OWN_OFFSET || position.getNode().isEmpty();
      case TIME_BASED_UUID -> position.getNode().isEmpty();
      case TEXT, LONG_VALUE, INT_VALUE -> false;
    };
  }

  Finding holdsDisk() {
    String id = Printable.of(isStored ? slot.name() + "|" + slot.key() : slot.name());
    return FindingCode.PROJECTION_HOLDS_DISK.of(
        "the %s is behind, so deleted events and expired keys stay on disk"
            .formatted(Printable.of(slot.toString())),
        ("let it catch up: `troupe projection list` shows its state. If you have removed it from"
                + " your code, run `troupe erase troupe-projection '%s' --yes`")
            .formatted(id));
  }
}
