package io.troupe.sharding.internal.backup;

import com.typesafe.config.Config;
import io.troupe.actors.spi.NodeModule;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.sharding.internal.backup.cut.CutSettings;
import io.troupe.sharding.internal.backup.restore.ClusterReplicas;
import io.troupe.sharding.internal.backup.restore.ClusterShards;
import io.troupe.sharding.internal.backup.restore.Destination;
import io.troupe.sharding.internal.backup.restore.Replicas;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.StoreParts;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Checks the settings of backups when an ActorSystem starts, and starts {@link NodeBackups} with
 * the store. Every node needs them, because another node may read a cut from its replicas, or load
 * them.
 */
public final class BackupModule implements NodeModule {
  /** Returns a node's part in backups, and starts the store if need be. */
  public static NodeBackups backupsOf(ActorSystem<?> system) {
    return StoreParts.get(system, NodeBackups.class);
  }

  /** Returns the way to stop the entities whose data a job changes. */
  public static EntityStops stopsOf(ActorSystem<?> system) {
    return backupsOf(system).stopsOf(StoreNode.get(system).shards());
  }

  /** Returns the shards of a node's cluster, which are placed, as the destination of a restore. */
  public static Destination destinationOf(ActorSystem<?> system, Shards shards) {
    StoreNode store = StoreNode.get(system);
    ReplicaHost host = ReplicaHost.get(system);
    Replicas replicas =
        new ClusterReplicas(
            backupsOf(system).loadsOf(shards.all()),
            () -> store.ring().placement().orElseThrow(),
            node -> host.self().equals(Optional.of(node)) || host.isReachable(node),
            Steps.of(system));
    return new ClusterShards(
        shards, replicas, store.ring().client(), store.shards().maxObjectBytes());
  }

  /** Opens a target with the keys of a configuration. Blocks. The caller closes the target. */
  public static BackupTarget open(URI target, Config config) throws IOException {
    return BackupSettings.read(config).open(target);
  }

  /** Does the same for long work, which waits while the target is unavailable. */
  public static BackupTarget openRetrying(URI target, ActorSystem<?> system) throws IOException {
    return BackupSettings.read(system.settings().config()).openRetrying(target, Steps.of(system));
  }

  /** Does the same, but also reads backups that are not encrypted. */
  public static BackupTarget openTrustingClear(URI target, Config config) throws IOException {
    return BackupSettings.read(config).openTrustingClear(target);
  }

  @Override
  public List<String> check(Config config) {
    BackupSettings.read(config).checkKeyFile();
    CutSettings.read(config);
    return List.of();
  }

  @Override
  public List<String> unprotected(Config config, boolean isServer) {
    Config backup = config.getConfig("troupe.sharding.backup");
    boolean mayTakeBackups = isServer || !backup.getString("target").isEmpty();
    return mayTakeBackups && backup.getString("key-file").isEmpty()
        ? List.of(
            "Whoever can read a backup can read all data. Set troupe.sharding.backup.key-file")
        : List.of();
  }

  @Override
  public void attach(ActorSystem<?> system, ReplicaHost host) {
    StoreParts.add(system, NodeBackups.class, store -> start(system, store));
  }

  private static NodeBackups start(ActorSystem<?> system, StoreNode store) {
    NodeBackups backups =
        new NodeBackups(system, store.shards().largeItems(), store.run()::newRequest);
    store.health().problems().add("the backups", backups::problems);
    store.ring().watch(now -> backups.onRingState(store.ring().client(), now.isCurrent()));
    store.shards().placed().thenAccept(shards -> backups.loadsOf(shards.all()));
    store.shards().placed().thenRun(() -> backups.stopsOf(store.shards()));
    backups.start(store.ring()::client, store.shards().open().thenApply(Shards::all));
    return backups;
  }
}
