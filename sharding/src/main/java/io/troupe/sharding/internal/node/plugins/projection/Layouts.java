package io.troupe.sharding.internal.node.plugins.projection;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.proto.projection.Handled;
import io.troupe.sharding.internal.proto.projection.Import;
import io.troupe.sharding.internal.proto.projection.Layout;
import io.troupe.sharding.internal.proto.projection.Position;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The slice ranges of projections. A change has three steps, and anybody can complete it: the
 * layout notes the new number, the old ranges are retired, and the next generation of the layout
 * notes where they have ended. So old and new ranges never store offsets at the same time.
 * Thread-safe.
 */
public record Layouts(Positions positions) {
  private static final int SLICES = 1024;
  private static final int MAX_RANGES = 256;

  public static int requireRanges(int ranges) {
    if (ranges < 1 || ranges > MAX_RANGES) {
      throw new IllegalArgumentException(
          "the number of slice ranges is %d: give 1 to %d".formatted(ranges, MAX_RANGES));
    }
    return ranges;
  }

  /** Returns the first slice of a range. For powers of two, ranges are the same as Pekko's. */
  public static int firstSlice(Layout layout, int range) {
    return range * SLICES / layout.getRanges();
  }

  /** Returns the slot of a range, which begins where the generation before has ended. */
  public static Slot slot(String name, Layout layout, int range) {
    int min = firstSlice(layout, range);
    int end = firstSlice(layout, range + 1);
    long[] handled = new long[SLICES];
    layout.getHandledList().forEach(run -> raise(handled, run));
    long lowest = Arrays.stream(handled, min, end).min().orElseThrow();
    Position.Builder first =
        Position.newBuilder()
            .setGeneration(layout.getGeneration())
            .setIsPaused(layout.getIsPaused())
            .setUsesEventKeys(layout.getUsesEventKeys())
            .addAllAhead(runsAbove(lowest, handled, min, end));
    if (lowest > 0) {
      first.setSequence(lowest);
    }
    first.setIsBegun(lowest > 0 || first.getAheadCount() > 0);
    return new Slot(name, min + "-" + (end - 1), Optional.of(first.build()));
  }

  public static Stream<Slot> slots(String name, Layout layout) {
    return IntStream.range(0, layout.getRanges()).mapToObj(range -> slot(name, layout, range));
  }

  private static void raise(long[] handled, Handled run) {
    for (int slice = run.getMinSlice(); slice <= run.getMaxSlice(); slice++) {
      handled[slice] = Math.max(handled[slice], run.getOffset());
    }
  }

  private static List<Handled> runsAbove(long offset, long[] handled, int min, int end) {
    List<Handled> runs = new ArrayList<>();
    int start = min;
    for (int slice = min + 1; slice <= end; slice++) {
      if (slice == end || handled[slice] != handled[start]) {
        if (handled[start] > offset) {
          runs.add(run(start, slice - 1, handled[start]));
        }
        start = slice;
      }
    }
    return runs;
  }

  private static Handled run(int min, int max, long offset) {
    return Handled.newBuilder().setMinSlice(min).setMaxSlice(max).setOffset(offset).build();
  }

  /** Returns the layout; one without ranges if the projection has none. */
  public CompletionStage<Layout> read(String name) {
    return update(name, UnaryOperator.identity(), 1);
  }

  /** Returns the layout, after storing one with so many ranges if there is none. */
  public CompletionStage<Layout> readOrCreate(String name, int ranges) {
    requireRanges(ranges);
    return read(name)
        .thenCompose(layout ->
            layout.getRanges() > 0
                ? CompletableFuture.completedStage(layout)
                : positions.listWithRetired(name).thenCompose(left -> create(name, ranges, left)));
  }

  /** A layout that was erased may have left retired ranges, which must halt no new range. */
  private CompletionStage<Layout> create(String name, int ranges, List<Positions.Read> left) {
    long generation =
        left.stream()
            .map(Positions.Read::stored)
            .mapToLong(it -> it.getGeneration() + (it.getIsRetired() ? 1 : 0))
            .max()
            .orElse(0);
    Layout first =
        Layout.newBuilder()
            .setVersion(ProjectionStates.VERSION)
            .setRanges(ranges)
            .setGeneration(generation)
            .build();
    return update(name, it -> it.getRanges() == 0 ? first : it, Positions.MAX_ATTEMPTS);
  }

  /** Returns the layout, after completing a change that is under way. */
  public CompletionStage<Layout> readSettled(String name) {
    return read(name).thenCompose(layout -> complete(name, layout));
  }

  /** Changes the number of ranges, after completing a change that is under way. */
  public CompletionStage<Layout> change(String name, int ranges) {
    requireRanges(ranges);
    return readSettled(name)
        .thenCompose(layout ->
            Stages.all(slots(name, layout).map(positions::read))
                .thenAccept(all -> all.forEach(Layouts::requireDivisible)))
        .thenCompose(checked -> update(name, it -> begin(name, it, ranges), Positions.MAX_ATTEMPTS))
        .thenCompose(layout -> complete(name, layout));
  }

  private static void requireDivisible(Positions.Read read) {
    Position position = read.position();
    if (position.getImportStep() != Import.NO_IMPORT) {
      throw new UnsupportedOperationException(
          "an import holds the " + read.slot() + ": let it end first");
    } else if (!position.hasSequence() && StoredOffsets.of(position).isPresent()) {
      throw new UnsupportedOperationException(
          "the %s has an offset that is no Sequence, so its slices cannot be divided anew"
              .formatted(read.slot()));
    }
  }

  private static Layout begin(String name, Layout layout, int ranges) {
    if (layout.getRanges() == 0) {
      throw new UnsupportedOperationException(
          "no projection %s was started with initBySlices, so it has no ranges".formatted(name));
    } else if (layout.getNextRanges() != 0 && layout.getNextRanges() != ranges) {
      throw new UnsupportedOperationException(
          "somebody else changes the ranges of the projection " + name + ": try again");
    }
    return layout.getRanges() == ranges ? layout : layout.toBuilder().setNextRanges(ranges).build();
  }

  /** Completes the change that a layout has begun, if any, and returns the layout after it. */
  public CompletionStage<Layout> complete(String name, Layout old) {
    if (old.getNextRanges() == 0) {
      return CompletableFuture.completedStage(old);
    }
    UnaryOperator<Position> retire = it -> it.toBuilder().setIsRetired(true).build();
    return Stages.all(slots(name, old).map(slot -> positions.halt(slot, retire)))
        .thenCompose(ends ->
            update(name, it -> it.equals(old) ? next(old, ends) : it, Positions.MAX_ATTEMPTS))
        .thenCompose(next ->
            Stages.all(slots(name, next).map(slot -> positions.update(slot, it -> it)))
                .thenApply(stored -> next));
  }

  private static Layout next(Layout old, List<Positions.Read> ends) {
    long[] handled = new long[SLICES];
    for (int range = 0; range < ends.size(); range++) {
      Position end = ends.get(range).position();
      raise(
          handled, run(firstSlice(old, range), firstSlice(old, range + 1) - 1, end.getSequence()));
      end.getAheadList().forEach(run -> raise(handled, run));
    }
    return Layout.newBuilder()
        .setVersion(ProjectionStates.VERSION)
        .setRanges(old.getNextRanges())
        .setGeneration(old.getGeneration() + 1)
        .addAllHandled(runsAbove(0, handled, 0, SLICES))
        .setIsPaused(ends.stream().anyMatch(end -> end.position().getIsPaused()))
        .setUsesEventKeys(ends.stream().anyMatch(end -> end.position().getUsesEventKeys()))
        .build();
  }

  private CompletionStage<Layout> update(String name, UnaryOperator<Layout> change, int attempts) {
    if (attempts == 0) {
      throw new IllegalStateException("others keep changing the ranges of " + name + ": try again");
    }
    String id = OwnStates.PROJECTIONS + Slot.requireName(name);
    ProjectionStates states = positions.states();
    return states
        .read(id)
        .thenCompose(state -> {
          Layout stored = ProjectionStates.layoutIn(id, state);
          Layout next = change.apply(stored);
          return next.equals(stored)
              ? CompletableFuture.completedStage(stored)
              : states
                  .replace(id, state.getRevision(), next)
                  .thenCompose(isDone ->
                      isDone
                          ? CompletableFuture.completedStage(next)
                          : update(name, change, attempts - 1));
        });
  }
}
