package io.troupe.sharding.plugin;

import com.typesafe.config.Config;
import io.troupe.persistence.internal.pekko.RecoveryMessages;
import io.troupe.persistence.internal.settings.PluginSections;
import io.troupe.persistence.plugin.Interception;
import io.troupe.persistence.plugin.PortableSnapshotStore;
import io.troupe.sharding.internal.node.plugins.journal.Claimant;
import io.troupe.sharding.internal.node.plugins.journal.Results;
import io.troupe.sharding.internal.node.plugins.journal.SnapshotStorage;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import scala.concurrent.Future;

/**
 * The plugin {@code troupe.sharding.snapshot-store}; Pekko creates it. A confirmed snapshot is on
 * the disks of a majority of its shard's replicas.
 */
public final class ReplicatedSnapshotStore extends PortableSnapshotStore {
  private static final String PATH = "troupe.sharding.snapshot-store";

  private final SnapshotStorage snapshots;

  public ReplicatedSnapshotStore(Config config, String path) {
    PluginSections.check(config, path, PATH);
    this.snapshots = new SnapshotStorage(context().system(), config, path);
    Interception.installInSnapshotStore(this, this::onMessage);
  }

  private void onMessage(Object message, Consumer<Object> pekko) {
    RecoveryMessages.asLoad(message)
        .ifPresentOrElse(load -> snapshots.recover(load, sender()), () -> pekko.accept(message));
  }

  @Override
  protected Future<Optional<SelectedSnapshot>> loadSnapshot(
      String persistenceId, SnapshotSelectionCriteria criteria) {
    return Results.toScala(snapshots.load(persistenceId, criteria, () -> false));
  }

  @Override
  protected Future<Void> saveSnapshot(SnapshotMetadata metadata, Object state) {
    return Results.toScalaVoid(snapshots.save(metadata, state, Claimant.of(sender())));
  }

  @Override
  protected Future<Void> deleteSnapshot(SnapshotMetadata metadata) {
    return Results.toScalaVoid(snapshots.delete(metadata, Claimant.of(sender())));
  }

  @Override
  protected Future<Void> deleteSnapshots(String persistenceId, SnapshotSelectionCriteria criteria) {
    return Results.toScalaVoid(snapshots.delete(persistenceId, criteria, Claimant.of(sender())));
  }
}
