package io.troupe.sharding.internal.base;

import org.apache.pekko.actor.typed.DispatcherSelector;

/** The dispatcher of this module's actors, but not of entities and plugins. Internal. */
public final class ShardingDispatcher {
  /** Names it, for classic actors. */
  public static final String ID = "troupe.sharding.dispatcher";

  /** Selects it. */
  public static final DispatcherSelector SELECTOR = DispatcherSelector.fromConfig(ID);

  /** Selects the one for actors that block on files. */
  public static final DispatcherSelector IO = DispatcherSelector.fromConfig("troupe.io-dispatcher");

  /** Selects the one for the plugins, and for users' code that may block. */
  public static final DispatcherSelector USERS_CODE =
      DispatcherSelector.fromConfig("troupe.sharding.plugin-dispatcher");

  private ShardingDispatcher() {}
}
