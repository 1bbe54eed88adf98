package io.troupe.sharding.internal.node;

import io.troupe.actors.spi.NodeModule;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.sharding.internal.cluster.LocalStore;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/** The store's part in the start of an ActorSystem, before the application has asked for it. */
public final class StoreModule implements NodeModule {
  @Override
  public void attach(ActorSystem<?> system, ReplicaHost host) {
    LocalStore.get(Adapter.toClassic(system)).setHost(host);
  }
}
