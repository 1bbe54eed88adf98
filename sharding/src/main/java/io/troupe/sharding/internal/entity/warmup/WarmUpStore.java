package io.troupe.sharding.internal.entity.warmup;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.persistence.internal.settings.Defaults;
import io.troupe.protocols.ring.KeySpace;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.plugins.journal.EventCodec;
import io.troupe.sharding.internal.node.plugins.journal.Plugins;
import io.troupe.sharding.internal.proto.store.Event;
import java.util.List;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.PersistentRepr;

/**
 * A second store on this node, of real parts over a {@link WarmUpGroup}. It has its own shards,
 * plugins and measurements, so the application sees nothing of it. Immutable.
 */
public final class WarmUpStore {
  private final NodeRun run;
  private final ShardAccess shards;
  private final Plugins plugins;
  private final String section;
  private final Config config;

  /**
   * @param keys of the real store
   */
  public WarmUpStore(ActorSystem<?> system, KeySpace keys) {
    StoreNode real = StoreNode.get(system);
    this.run = new NodeRun(real.run().self(), ReplicaHost.get(system));
    Event event =
        new EventCodec(system.classicSystem())
            .encode(PersistentRepr.apply("event", 1, "", "", false, ActorRef.noSender(), ""));
    this.shards = real.shards().over(new WarmUpGroup(run, event), new KeySpace(keys.hash(), 2));
    // Random, so that no plugin of the application has such an id and loses its events.
    this.section = "troupe-warm-up-" + Long.toHexString(run.id());
    this.config =
        defaultsOf("journal", section).withFallback(defaultsOf("snapshot-store", section));
    this.plugins =
        Plugins.get(system.classicSystem())
            .divert(system, List.of(journalId(), snapshotStoreId()), run, shards);
  }

  /** Not the node's settings, which name the application's event adapters. */
  private static Config defaultsOf(String plugin, String section) {
    return Defaults.ofTroupe()
        .getConfig("troupe.sharding." + plugin)
        .withValue("shares-data", ConfigValueFactory.fromAnyRef(true))
        .atPath(section + "." + plugin);
  }

  public NodeRun run() {
    return run;
  }

  public ShardAccess shards() {
    return shards;
  }

  public Plugins plugins() {
    return plugins;
  }

  /** Returns the sections of its two plugins. */
  public Config config() {
    return config;
  }

  String journalId() {
    return section + ".journal";
  }

  String snapshotStoreId() {
    return section + ".snapshot-store";
  }
}
