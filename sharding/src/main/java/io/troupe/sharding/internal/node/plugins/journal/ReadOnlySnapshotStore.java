package io.troupe.sharding.internal.node.plugins.journal;

import com.typesafe.config.Config;
import io.troupe.persistence.plugin.PortableSnapshotStore;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import scala.concurrent.Future;

/** Loads the store's snapshots without taking a persistence id over, and fails every change. */
public sealed class ReadOnlySnapshotStore extends PortableSnapshotStore {
  /** Asks no shard. For an id that is known to have no snapshot. */
  public static final class Empty extends ReadOnlySnapshotStore {
    public Empty(Config config, String path) {
      super(config, path);
    }

    @Override
    protected Future<Optional<SelectedSnapshot>> loadSnapshot(
        String id, SnapshotSelectionCriteria criteria) {
      return Results.toScala(CompletableFuture.completedStage(Optional.empty()));
    }
  }

  private final SnapshotStorage snapshots;

  public ReadOnlySnapshotStore(Config config, String path) {
    this.snapshots = new SnapshotStorage(context().system(), config, path);
  }

  @Override
  protected Future<Optional<SelectedSnapshot>> loadSnapshot(
      String id, SnapshotSelectionCriteria criteria) {
    return Results.toScala(snapshots.load(id, criteria, () -> false));
  }

  @Override
  protected Future<Void> saveSnapshot(SnapshotMetadata metadata, Object state) {
    return ReadOnlyJournal.refused();
  }

  @Override
  protected Future<Void> deleteSnapshot(SnapshotMetadata metadata) {
    return ReadOnlyJournal.refused();
  }

  @Override
  protected Future<Void> deleteSnapshots(String id, SnapshotSelectionCriteria criteria) {
    return ReadOnlyJournal.refused();
  }
}
