package io.troupe.sharding.internal.migration.copy.file;

import io.troupe.actors.spi.Feature;
import io.troupe.actors.spi.Stages;
import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.migration.copy.core.Copy;
import io.troupe.sharding.internal.migration.copy.store.StoreRecords;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.node.plugins.projection.Backlog;
import io.troupe.sharding.internal.node.plugins.projection.Layouts;
import io.troupe.sharding.internal.node.plugins.projection.Positions;
import io.troupe.sharding.internal.node.plugins.projection.ProjectionStates;
import io.troupe.sharding.internal.node.plugins.projection.Slot;
import io.troupe.sharding.internal.node.plugins.projection.StoredOffsets;
import io.troupe.sharding.internal.node.plugins.query.CopiedOffsets;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.projection.Import;
import io.troupe.sharding.internal.proto.projection.Layout;
import io.troupe.sharding.internal.proto.projection.Position;
import io.troupe.sharding.internal.proto.store.StateRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.persistence.query.Offset;

/**
 * Imports the offsets of projections, around the {@link Copy} of all else, which gives events new
 * offsets. The projections are held meanwhile. When the copy has written just the events up to a
 * projection's old offset, the store's newest offset becomes the projection's. That is stored
 * before the next event, so a repeated import skips none. All methods block.
 */
public final class ProjectionImport implements Copy.Marks {
  private static final int MAX_STATES = 10_000;

  /** A position of the file, and its place in the store. */
  private record Arrival(Slot slot, Position position) {
    private long mark() {
      return position.getSequence() >= CopiedOffsets.LEAST_OWN_OFFSET ? position.getSequence() : 0;
    }
  }

  private final StoreRecords store;
  private final Positions positions;
  private final Layouts layouts;
  private final Map<String, Layout> layoutsOfFile = new TreeMap<>();
  private final Map<String, List<Arrival>> byName = new TreeMap<>();
  private final List<Arrival> held = new ArrayList<>();
  private final Queue<Arrival> untranslated =
      new PriorityQueue<>(Comparator.comparingLong(Arrival::mark));
  private final List<String> leftOut = new ArrayList<>();
  private int states;
  private boolean hasKeptEvents;

  public ProjectionImport(StoreRecords store, Positions positions) {
    this.store = store;
    this.positions = positions;
    this.layouts = new Layouts(positions);
  }

  /** Takes a record of the file if it is a projection's, and returns whether it is. */
  public boolean takes(BackupRecord record) {
    hasKeptEvents |= record.getHistory().hasKeptAfter();
    String id = record.getState().getPersistenceId();
    if (!id.startsWith(OwnStates.PROJECTIONS)) {
      return false;
    } else if (++states > MAX_STATES) {
      throw new Refusal(
          "the file has more than %d states of the type troupe-projection: remove those of no use"
              .formatted(MAX_STATES));
    }
    StateRecord state = record.getState().getState();
    Optional<Slot> slot = Slot.ofId(id);
    if (state.hasState() && slot.isPresent()) {
      byName
          .computeIfAbsent(slot.get().name(), name -> new ArrayList<>())
          .add(new Arrival(slot.get(), ProjectionStates.positionIn(id, state)));
    } else if (state.hasState()) {
      Layout layout = ProjectionStates.layoutIn(id, state);
      Layouts.requireRanges(layout.getRanges());
      layoutsOfFile.put(id.substring(OwnStates.PROJECTIONS.length()), layout);
    }
    return true;
  }

  /** Halts the projections that take their offsets from the file. */
  public void hold() {
    byName.forEach((name, arrivals) -> {
      if (isInUse(name, arrivals)) {
        leftOut.add(name);
        if (hasKeptEvents) {
          makeKnown(name, arrivals);
        }
      } else {
        Layout layout = layoutsOfFile.get(name);
        held.addAll(layout == null ? arrivals : inRanges(name, layout, arrivals));
      }
    });
    List<Positions.Read> halted = Blocking.await(Stages.all(held.stream().map(this::halt)));
    for (int index = 0; index < held.size(); index++) {
      if (halted.get(index).position().getImportStep() == Import.HELD) {
        untranslated.add(held.get(index));
      }
    }
  }

  /** Has the store keep the file's deleted events for a projection that has not started here. */
  private void makeKnown(String name, List<Arrival> arrivals) {
    Layout layout = layoutsOfFile.get(name);
    if (layout != null) {
      Blocking.await(layouts.readOrCreate(name, layout.getRanges()));
    } else if (Blocking.await(positions.list(Optional.of(name))).isEmpty()) {
      Blocking.await(
          Stages.all(arrivals.stream().map(it -> positions.update(it.slot(), same -> same))));
    }
  }

  /** A position that has got an offset in the meantime keeps it. */
  private CompletionStage<Positions.Read> halt(Arrival arrival) {
    return positions.halt(
        arrival.slot(),
        it -> it.getIsBegun() ? it : it.toBuilder().setImportStep(Import.HELD).build());
  }

  /** Returns whether an offset from the file would skip events that this store has of its own. */
  private boolean isInUse(String name, List<Arrival> arrivals) {
    List<Position> here =
        Blocking.await(positions.list(Optional.of(name))).stream()
            .map(Positions.Read::position)
            .toList();
    if (here.stream().anyMatch(it -> it.getImportStep() != Import.NO_IMPORT)) {
      return false; // an earlier run of this import has decided
    }
    return here.stream().anyMatch(Position::getIsBegun)
        // An application's own source does not show its query, and may read any record.
        || (arrivals.stream().anyMatch(it -> !it.position().hasFeed() && it.mark() > 0)
            && store.hasAnyId())
        || arrivals.stream()
            .filter(it -> it.position().hasFeed())
            .map(it -> Position.newBuilder().setFeed(it.position().getFeed()).build())
            .anyMatch(first -> Blocking.await(Backlog.read(store.shards(), first)).count() > 0);
  }

  /** Gives the store the ranges of the file, and returns their positions. */
  private List<Arrival> inRanges(String name, Layout ofFile, List<Arrival> arrivals) {
    Layout here = Blocking.await(layouts.readOrCreate(name, ofFile.getRanges()));
    if (here.getRanges() != ofFile.getRanges() || here.getNextRanges() != 0) {
      here = Blocking.await(layouts.change(name, ofFile.getRanges()));
    }
    List<Arrival> ranges = new ArrayList<>();
    for (int range = 0; range < ofFile.getRanges(); range++) {
      Slot there = Layouts.slot(name, ofFile, range);
      Position position =
          arrivals.stream()
              .filter(it -> it.slot().key().equals(there.key()))
              .map(Arrival::position)
              .filter(it -> it.getGeneration() == ofFile.getGeneration())
              .findAny()
              .or(there::first)
              .orElseThrow();
      ranges.add(new Arrival(Layouts.slot(name, here, range), position));
    }
    return ranges;
  }

  @Override
  public boolean hasBefore(long offset) {
    return !untranslated.isEmpty() && untranslated.element().mark() < offset;
  }

  @Override
  public void reach(long offset) {
    Offset now = Offset.sequence(store.passAll());
    while (hasBefore(offset)) {
      Arrival arrival = untranslated.remove();
      Object translated =
          arrival.mark() > 0 ? now : StoredOffsets.of(arrival.position()).orElse(Offset.noOffset());
      Blocking.await(positions.update(arrival.slot(), it -> placed(it, arrival, translated)));
    }
  }

  private Position placed(Position here, Arrival arrival, Object offset) {
    Position.Builder placed =
        StoredOffsets.movedTo(here, offset)
            .setImportStep(Import.TRANSLATED)
            .setHasMovedIn(arrival.position().getHasMovedIn())
            .setIsPaused(here.getIsPaused() || arrival.position().getIsPaused());
    if (!here.hasFeed() && arrival.position().hasFeed()) {
      placed.setFeed(arrival.position().getFeed());
    }
    if (arrival.position().getUsesEventKeys()
        && store.shards().all().getFirst().supports(Feature.RETENTION_FOR_PROJECTIONS)) {
      placed.setUsesEventKeys(true);
    }
    return placed.build();
  }

  /**
   * Lets the projections run, and returns the warnings.
   *
   * @param hasWritten whether the import has written events or states
   */
  public List<String> release(boolean hasWritten) {
    for (Arrival arrival : held) {
      Blocking.await(
          positions.update(arrival.slot(), it -> it.toBuilder().clearImportStep().build()));
    }
    return leftOut.isEmpty() || !hasWritten
        ? List.of()
        : List.of(
            ("the file's offsets of the projections %s are left out, as this store has offsets or"
                    + " events of its own for them: they get the imported events as new ones")
                .formatted(leftOut));
  }
}
