package io.troupe.sharding.internal.migration.export;

import com.typesafe.config.Config;
import io.troupe.actors.spi.BackgroundWork;
import io.troupe.actors.spi.Pace;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.Stages;
import io.troupe.persistence.FileAccess;
import io.troupe.sharding.ExportedTables;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.backup.saved.SavedEntities;
import io.troupe.sharding.internal.backup.saved.SavedEntity;
import io.troupe.sharding.internal.backup.saved.SavedRecoveries;
import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.base.ScratchSpace;
import io.troupe.sharding.internal.base.pekko.TrialRecovery.Recovered;
import io.troupe.sharding.internal.base.sort.SampleOrder;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;

/**
 * One export of tables. A cut has an entity's events and its snapshot far apart, so the job first
 * sorts the cut on disk. It then recovers the entities from there, a few in each turn. All methods
 * block.
 */
public final class TableExport {
  /** The application's own recoveries need Pekko's permits, too. */
  private static final int ENTITIES_IN_TURN = 24;

  private static final int BYTES_IN_TURN = 256 << 10;

  private final ActorSystem<?> system;
  private final Job job;
  private final Function<String, Optional<Function<String, Behavior<?>>>> behaviors;
  private final Pace pace;
  private final List<SavedEntity> batch = new ArrayList<>();
  private long batchBytes;
  private long writtenRecords;
  private Runnable endTurn = () -> {};

  /**
   * @param behaviors finds the behaviors of a type's entities
   */
  public TableExport(
      ActorSystem<?> system,
      Job job,
      Function<String, Optional<Function<String, Behavior<?>>>> behaviors) {
    this.system = system;
    this.job = job;
    this.behaviors = behaviors;
    this.pace = ReplicaHost.get(system).pace();
  }

  /** Writes a new directory. May be called again if its cut is lost. */
  public ExportedTables write(StoreReader reader, Path directory, Scope scope) throws IOException {
    Config config = system.settings().config();
    batch.clear();
    batchBytes = 0;
    writtenRecords = 0;
    try (TableFiles files = new TableFiles(directory, FileAccess.read(config));
        SavedEntities entities = new SavedEntities(ScratchSpace.read(config), new SampleOrder(0))) {
      job.onStop(files::abandon);
      ErasureWatch erasures = reader.watchErasures();
      reader.read(
          scope,
          record -> {
            erasures.requireNoneKnown();
            if (!record.hasDelivery() && !OwnStates.include(Scope.idOf(record))) {
              entities.add(record);
            }
          },
          job::report);
      if (entities.records() == 0) {
        scope.refuseIfNamed();
      }
      TableLines lines = new TableLines(system, files);
      entities.drain(entity -> {
        erasures.requireNoneKnown();
        batch.add(entity);
        batchBytes += entity.bytes();
        if (batch.size() == ENTITIES_IN_TURN || batchBytes >= BYTES_IN_TURN) {
          writeBatch(lines, entities.records());
        }
      });
      writeBatch(lines, entities.records());
      files.complete(erasures::requireNone);
      if (lines.counts().gaps() > 0) {
        job.notePartial();
      }
      return lines.counts();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /**
   * The turn is for the recoveries. As in a plain export, this thread writes their lines in the
   * pause after it.
   */
  private void writeBatch(TableLines lines, long allRecords) {
    List<SavedEntity> present =
        batch.stream().filter(it -> it.hasHistory() || it.state().hasState()).toList();
    try {
      nextTurn();
      List<Optional<CompletableFuture<Recovered>>> recoveries =
          present.stream().map(this::recover).toList();
      Blocking.await(
          Stages.all(recoveries.stream().flatMap(Optional::stream))
              .handle((states, failure) -> true));
      endTurn.run();
      for (SavedEntity entity : batch) {
        noteMissingEvents(entity, lines);
      }
      for (int at = 0; at < present.size(); at++) {
        writeEvents(present.get(at), lines);
        lines.addState(present.get(at), recoveries.get(at));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      endTurn.run();
    }
    writtenRecords += batch.stream().mapToLong(SavedEntity::records).sum();
    batch.clear();
    batchBytes = 0;
    job.report(new Progress("writing tables", writtenRecords, allRecords));
  }

  private void nextTurn() {
    endTurn.run();
    endTurn = Blocking.await(pace.turn(BackgroundWork.BACKUPS));
  }

  private Optional<CompletableFuture<Recovered>> recover(SavedEntity entity) {
    return behaviors
        .apply(EntityTypes.of(entity.id()))
        .map(of ->
            SavedRecoveries.get(system)
                .recover(entity, () -> of.apply(TableLines.entityIdOf(entity.id()))));
  }

  private static void noteMissingEvents(SavedEntity entity, TableLines lines) throws IOException {
    List<EventRecord> first = entity.eventsAfter(0);
    long missing =
        first.isEmpty()
            ? Math.max(entity.highest(), entity.snapshotNumber())
            : first.getFirst().getEvent().getSequenceNr() - 1;
    if (missing > 0) {
      lines.addMissingEvents(entity.id(), missing);
    }
  }

  private void writeEvents(SavedEntity entity, TableLines lines) throws IOException {
    Snapshot newest =
        entity.snapshot(SnapshotSelectionCriteria.latest()).orElse(Snapshot.getDefaultInstance());
    long last = 0;
    for (List<EventRecord> page = entity.eventsAfter(0);
        !page.isEmpty();
        page = entity.eventsAfter(last)) {
      if (last > 0 && entity.bytes() > BYTES_IN_TURN) {
        nextTurn();
      }
      for (EventRecord record : page) {
        lines.addEvent(entity.id(), record.getEvent(), newest);
        last = record.getEvent().getSequenceNr();
      }
    }
  }
}
