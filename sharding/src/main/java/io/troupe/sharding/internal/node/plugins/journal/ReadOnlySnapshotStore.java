package io.troupe.sharding.internal.node.plugins.journal;

import com.typesafe.config.Config;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.snapshot.japi.SnapshotStore;
import scala.concurrent.Future;

/** Loads the store's snapshots without taking a persistence id over, and fails every change. */
public sealed class ReadOnlySnapshotStore extends SnapshotStore {
  /** Asks no shard. For an id that is known to have no snapshot. */
  public static final class Empty extends ReadOnlySnapshotStore {
    public Empty(Config config, String path) {
      super(config, path);
    }

    @Override
    public Future<Optional<SelectedSnapshot>> doLoadAsync(
        String id, SnapshotSelectionCriteria criteria) {
      return Results.toScala(CompletableFuture.completedStage(Optional.empty()));
    }
  }

  private final SnapshotStorage snapshots;

  public ReadOnlySnapshotStore(Config config, String path) {
    this.snapshots = new SnapshotStorage(context().system(), config, path);
  }

  @Override
  public Future<Optional<SelectedSnapshot>> doLoadAsync(
      String id, SnapshotSelectionCriteria criteria) {
    return Results.toScala(snapshots.load(id, criteria, () -> false));
  }

  @Override
  public Future<Void> doSaveAsync(SnapshotMetadata metadata, Object state) {
    return ReadOnlyJournal.refused();
  }

  @Override
  public Future<Void> doDeleteAsync(SnapshotMetadata metadata) {
    return ReadOnlyJournal.refused();
  }

  @Override
  public Future<Void> doDeleteAsync(String id, SnapshotSelectionCriteria criteria) {
    return ReadOnlyJournal.refused();
  }
}
