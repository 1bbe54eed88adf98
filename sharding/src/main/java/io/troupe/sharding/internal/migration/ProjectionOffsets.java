package io.troupe.sharding.internal.migration;

import com.typesafe.config.Config;
import io.troupe.sharding.internal.migration.copy.store.StoreRecords;
import io.troupe.sharding.internal.migration.tables.OffsetTable;
import io.troupe.sharding.internal.migration.tables.OffsetTable.Worker;
import io.troupe.sharding.internal.node.plugins.query.CopiedOffsets;
import io.troupe.sharding.internal.node.plugins.query.SliceOffsets;
import io.troupe.sharding.internal.proto.migration.WorkerLag;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.query.Offset;

/** The offsets that projections keep in the journal's database, of all kinds. All methods block. */
record ProjectionOffsets(ActorSystem system, OldDatabase database, StoreRecords store) {
  /** The lag of a worker is counted no further. */
  static final int MAX_LAG = 1_000;

  /**
   * The work of a rollback for one worker.
   *
   * @param move gives it an offset of the database; empty while it has not handled all events
   */
  record WayBack(Worker worker, Optional<Runnable> move) {
    /** A worker that still has an offset of the database can go on from there. */
    boolean isStuck() {
      return move.isEmpty() && worker.offset() >= CopiedOffsets.LEAST_OWN_OFFSET;
    }
  }

  static WorkerLag lag(Worker worker, long events, String problem) {
    return WorkerLag.newBuilder()
        .setName(worker.name())
        .setLag(Math.min(events, MAX_LAG))
        .setProblem(problem)
        .build();
  }

  TagWorkers byTags() {
    return new TagWorkers(system, database, store);
  }

  Optional<SliceWorkers> bySlices() {
    return database.tables().sliceOffsets().map(table -> new SliceWorkers(table, store));
  }

  /** See {@link TagWorkers#behindDatabase}. */
  List<WorkerLag> behindDatabase(Map<String, Long> reached) {
    List<WorkerLag> all = new ArrayList<>(byTags().behindDatabase(reached));
    bySlices().ifPresent(workers -> all.addAll(workers.behindDatabase()));
    return all;
  }

  List<WayBack> waysBack(Map<String, Offset> ends) {
    List<WayBack> all = new ArrayList<>(byTags().waysBack(ends));
    bySlices().ifPresent(workers -> all.addAll(workers.waysBack()));
    return all;
  }

  boolean hasTables() {
    return !database.tables().offsets().isEmpty() || bySlices().isPresent();
  }

  /** Returns a warning if projections keep their offsets where they cannot be seen. */
  List<String> warnings() {
    Config config = system.settings().config();
    return (OffsetTable.isConfigured(config) || config.hasPath(SliceOffsets.R2DBC_STORE))
            && !hasTables()
        ? List.of(
            "the journal's database has no offsets of projections: see yourself that the"
                + " projections have caught up, and set their offsets after a rollback")
        : List.of();
  }
}
