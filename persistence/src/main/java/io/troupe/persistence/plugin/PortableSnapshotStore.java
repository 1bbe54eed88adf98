package io.troupe.persistence.plugin;

import java.util.Optional;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.snapshot.japi.SnapshotStore;
import scala.concurrent.Future;

/**
 * A snapshot store for Pekko 1 and Pekko 2, as {@link PortableJournal} is a journal for both.
 * Applications do not need this class.
 */
public abstract class PortableSnapshotStore extends SnapshotStore implements SnapshotStoreOfPekko2 {
  protected PortableSnapshotStore() {}

  /** Does the work of {@link #doLoadAsync}. */
  protected abstract Future<Optional<SelectedSnapshot>> loadSnapshot(
      String persistenceId, SnapshotSelectionCriteria criteria);

  /** Does the work of {@link #doSaveAsync}. */
  protected abstract Future<Void> saveSnapshot(SnapshotMetadata metadata, Object state);

  /** Does the work of {@link #doDeleteAsync(SnapshotMetadata)}. */
  protected abstract Future<Void> deleteSnapshot(SnapshotMetadata metadata);

  /** Does the work of {@link #doDeleteAsync(String, SnapshotSelectionCriteria)}. */
  protected abstract Future<Void> deleteSnapshots(
      String persistenceId, SnapshotSelectionCriteria criteria);

  @Override
  public final PortableFuture<Optional<SelectedSnapshot>> doLoadAsync(
      String persistenceId, SnapshotSelectionCriteria criteria) {
    return new PortableFuture<>(loadSnapshot(persistenceId, criteria));
  }

  @Override
  public final PortableFuture<Void> doSaveAsync(SnapshotMetadata metadata, Object state) {
    return new PortableFuture<>(saveSnapshot(metadata, state));
  }

  @Override
  public final PortableFuture<Void> doDeleteAsync(SnapshotMetadata metadata) {
    return new PortableFuture<>(deleteSnapshot(metadata));
  }

  @Override
  public final PortableFuture<Void> doDeleteAsync(
      String persistenceId, SnapshotSelectionCriteria criteria) {
    return new PortableFuture<>(deleteSnapshots(persistenceId, criteria));
  }
}
