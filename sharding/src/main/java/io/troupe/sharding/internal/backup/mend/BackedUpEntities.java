package io.troupe.sharding.internal.backup.mend;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.troupe.sharding.Backup;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.backup.format.BlockHistories;
import io.troupe.sharding.internal.backup.format.Catalog;
import io.troupe.sharding.internal.backup.format.Manifests;
import io.troupe.sharding.internal.backup.restore.BackupChoice;
import io.troupe.sharding.internal.backup.restore.ChainReader;
import io.troupe.sharding.internal.backup.saved.SavedEntity;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.Manifest;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/** Some entities as one backup has them. */
record BackedUpEntities(Backup backup, Map<String, SavedEntity> byId) {
  /** Durable states stay in memory; events and snapshots go into a file. */
  private static final long MAX_STATE_BYTES = Runtime.getRuntime().maxMemory() / 8;

  /**
   * Reads a chain, one piece in each step. Erasures in the chain are passed over, because no id
   * that was ever erased is mended from a backup.
   *
   * @param store when this store was founded, in milliseconds since 1970
   */
  static CompletionStage<BackedUpEntities> read(
      Catalog catalog,
      BackupChoice choice,
      long store,
      List<String> ids,
      TrialStates.Setup setup,
      Job job) {
    Map<String, SavedEntity> byId = new HashMap<>();
    ids.forEach(id -> byId.put(id, new SavedEntity(id, setup.overflow(), /* memoryBytes= */ 0)));
    Steps steps = setup.steps();
    return steps
        .blocking(() -> catalog.chainTo(ofStore(store, choice.in(catalog, Optional.empty()))))
        .thenCompose(chain -> {
          BackedUpEntities entities =
              new BackedUpEntities(Manifests.describe(chain.getLast()), byId);
          Queue<Callable<Boolean>> pieces = new ArrayDeque<>();
          for (Manifest manifest : chain) {
            IntStream.range(0, manifest.getPiecesCount())
                .forEach(index ->
                    pieces.add(() -> {
                      entities.add(
                          BlockHistories.of(catalog.records(manifest, index), byId::containsKey));
                      return true;
                    }));
          }
          long total = pieces.size();
          return steps
              .repeat(() ->
                  job.reportAsync(
                          new Progress(
                              "reading pieces of the backup", total - pieces.size(), total))
                      .thenCompose(reported ->
                          pieces.isEmpty()
                              ? completedStage(false)
                              : steps.blocking(pieces.remove())))
              .thenApply(all -> entities);
        });
  }

  private static Manifest ofStore(long store, Manifest backup) {
    if (backup.getStore() != store) {
      throw new Refusal(
          "backup %s is of another store: that one was bootstrapped at %s, and this one at %s. Choose a backup of this store"
              .formatted(
                  Manifests.describe(backup).id(),
                  Instant.ofEpochMilli(backup.getStore()),
                  Instant.ofEpochMilli(store)));
    }
    return backup;
  }

  private void add(List<BackupRecord> records) throws IOException {
    for (BackupRecord record : records) {
      boolean isNeeded =
          record.hasHistory()
              || record.hasSnapshot()
              || record.hasDeletedSnapshots()
              || record.hasState()
              || record.getDelivery().getId().hasTimer()
              || record.hasEndedDeliveries();
      SavedEntity entity = isNeeded ? byId.get(ChainReader.keyOf(record)) : null;
      if (entity != null) {
        entity.apply(record);
      }
    }
    if (byId.values().stream().mapToLong(it -> it.state().getSerializedSize()).sum()
        > MAX_STATE_BYTES) {
      throw new Refusal(
          "the states of these ids take more than an eighth of this node's heap: name fewer ids");
    }
  }
}
