package io.troupe.persistence.plugin;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;

/** The methods of a snapshot store, as Pekko 2 calls them. */
interface SnapshotStoreOfPekko2 {
  CompletionStage<Optional<SelectedSnapshot>> doLoadAsync(
      String persistenceId, SnapshotSelectionCriteria criteria);

  CompletionStage<Void> doSaveAsync(SnapshotMetadata metadata, Object state);

  CompletionStage<Void> doDeleteAsync(SnapshotMetadata metadata);

  CompletionStage<Void> doDeleteAsync(String persistenceId, SnapshotSelectionCriteria criteria);
}
