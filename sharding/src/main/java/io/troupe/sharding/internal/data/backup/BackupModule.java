package io.troupe.sharding.internal.data.backup;

import com.typesafe.config.Config;
import io.troupe.actors.spi.NodeModule;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.sharding.internal.data.backup.cut.CutSettings;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.StoreStart;
import io.troupe.sharding.internal.shard.client.Shards;
import java.util.List;
import java.util.Objects;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.jspecify.annotations.Nullable;

/**
 * Checks the settings of backups when an ActorSystem starts, and starts {@link NodeBackups} with
 * the store. Every node needs them, because another node may read a cut from its replicas.
 */
public final class BackupModule implements NodeModule {
  private static final ExtensionId<Slot> SLOT =
      new ExtensionId<>() {
        @Override
        public Slot createExtension(ActorSystem<?> system) {
          return new Slot();
        }
      };

  /** Holds the backups of one ActorSystem, once its store has started. */
  private static final class Slot implements Extension {
    volatile @Nullable NodeBackups backups;
  }

  /** Returns a node's part in backups, and starts the store if need be. */
  public static NodeBackups backupsOf(ActorSystem<?> system) {
    StoreNode.get(system);
    return Objects.requireNonNull(SLOT.apply(system).backups);
  }

  @Override
  public List<String> check(Config config) {
    BackupSettings.read(config);
    CutSettings.read(config);
    return List.of();
  }

  @Override
  public void attach(ActorSystem<?> system, ReplicaHost host) {
    StoreStart.add(system, store -> SLOT.apply(system).backups = start(system, store));
  }

  private static NodeBackups start(ActorSystem<?> system, StoreNode store) {
    NodeBackups backups =
        new NodeBackups(system, store.shards().largeItems(), store.run()::newRequest);
    store.health().problems().add("the backups", backups::problems);
    store.ring().watch(now -> backups.onRingState(store.ring().client(), now.isCurrent()));
    backups.start(store.ring()::client, store.shards().open().thenApply(Shards::all));
    return backups;
  }
}
