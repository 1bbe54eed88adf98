package io.troupe.sharding.internal.migration;

import io.troupe.sharding.internal.migration.copy.store.StoreRecords;
import io.troupe.sharding.internal.migration.tables.OffsetTable.Worker;
import io.troupe.sharding.internal.migration.tables.SliceOffsetTable;
import io.troupe.sharding.internal.proto.migration.WorkerLag;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.proto.store.Slices;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The workers of R2DBC projections, whose offsets a cutover and a rollback replace. Methods block.
 */
record SliceWorkers(SliceOffsetTable table, StoreRecords store) {
  List<WorkerLag> behindDatabase() {
    List<Worker> workers = table.workers();
    return workers.stream().map(worker -> lagOf(worker, workers)).toList();
  }

  private WorkerLag lagOf(Worker worker, List<Worker> all) {
    if (!table.takesOtherOffsets()) {
      return ProjectionOffsets.lag(
          worker,
          0,
          "the database lacks the offset-table of R2DBC, which must take Troupe's offsets. Create"
              + " it");
    } else if (SliceOffsetTable.rangeOf(worker).isEmpty()
        && all.stream().filter(it -> it.projection().equals(worker.projection())).count() > 1) {
      return ProjectionOffsets.lag(
          worker, 0, "its key does not end with its slices, as in carts-0-255");
    }
    long[] count = {0};
    feedsOf(worker)
        .forEach(feed ->
            table.listUnhandled(
                worker.projection(), feed, ProjectionOffsets.MAX_LAG, (_, _, _) -> count[0]++));
    return ProjectionOffsets.lag(
        worker, count[0], count[0] == 0 ? "" : "it has not handled all events of its slices");
  }

  private List<Slices> feedsOf(Worker worker) {
    return SliceOffsetTable.feedsOf(worker, table.typesOf(worker.projection()));
  }

  /**
   * A worker whose slices have no event, such as one that reads durable states, begins at the
   * beginning.
   */
  void moveIn(Collection<String> left, long here) {
    table.workers().stream()
        .filter(worker -> !left.contains(worker.name()))
        .forEach(worker -> table.moveIn(worker, hasEvent(feedsOf(worker), 0, here) ? here : 0));
  }

  void undoMoveIn() {
    table.workersAside().forEach(worker -> table.moveBack(worker, List.of()));
  }

  List<ProjectionOffsets.WayBack> waysBack() {
    Map<String, Worker> workers = new TreeMap<>();
    Stream.concat(table.workersAside().stream(), table.workersOnTroupe().stream())
        .forEach(it -> workers.put(it.name(), it));
    return workers.values().stream().map(this::wayBack).toList();
  }

  /** A projection that has begun on Troupe has the type of the event at its offset. */
  private ProjectionOffsets.WayBack wayBack(Worker worker) {
    long offset = worker.offset();
    List<Slices> known = feedsOf(worker);
    List<Slices> feeds =
        known.isEmpty()
            ? SliceOffsetTable.feedsOf(worker, table.types()).stream()
                .filter(it -> hasEvent(List.of(it), offset - 1, offset))
                .toList()
            : known;
    boolean hasCaughtUp = !feeds.isEmpty() && !hasEvent(feeds, offset, Long.MAX_VALUE);
    return new ProjectionOffsets.WayBack(
        worker, hasCaughtUp ? Optional.of(() -> table.moveBack(worker, feeds)) : Optional.empty());
  }

  private boolean hasEvent(List<Slices> feeds, long after, long to) {
    return feeds.stream()
        .anyMatch(it ->
            store.anyEvent(ReadByOffset.newBuilder().setSlices(it).build(), after, to, _ -> true));
  }
}
