package io.troupe.traces;

import java.util.Optional;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.snapshot.japi.SnapshotStore;
import scala.concurrent.Future;
import scala.concurrent.Promise;

/**
 * An empty snapshot store that does not answer in the trace of the request. Each plugin does that
 * with the requests that come while its actor starts.
 */
public final class UntracedSnapshots extends SnapshotStore {
  @Override
  public Future<Optional<SelectedSnapshot>> doLoadAsync(
      String persistenceId, SnapshotSelectionCriteria criteria) {
    Promise<Optional<SelectedSnapshot>> answer = Promise.apply();
    new Thread(() -> answer.success(Optional.empty())).start();
    return answer.future();
  }

  @Override
  public Future<Void> doSaveAsync(SnapshotMetadata metadata, Object snapshot) {
    return Promise.<Void>failed(new UnsupportedOperationException("it stays empty")).future();
  }

  @Override
  public Future<Void> doDeleteAsync(SnapshotMetadata metadata) {
    return Future.successful(null);
  }

  @Override
  public Future<Void> doDeleteAsync(String persistenceId, SnapshotSelectionCriteria criteria) {
    return Future.successful(null);
  }
}
