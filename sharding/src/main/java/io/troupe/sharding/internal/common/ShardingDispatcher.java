package io.troupe.sharding.internal.common;

import org.apache.pekko.actor.typed.DispatcherSelector;

/** The dispatcher of this module's actors, but not of entities and plugins. Internal. */
public final class ShardingDispatcher {
  /** Selects it. */
  public static final DispatcherSelector SELECTOR =
      DispatcherSelector.fromConfig("troupe.sharding.dispatcher");

  /** Selects the one for actors that block on files. */
  public static final DispatcherSelector IO = DispatcherSelector.fromConfig("troupe.io-dispatcher");

  private ShardingDispatcher() {}
}
