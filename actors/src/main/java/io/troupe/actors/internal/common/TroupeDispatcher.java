package io.troupe.actors.internal.common;

import org.apache.pekko.actor.typed.DispatcherSelector;

/** The dispatchers of Troupe's own actors. None is shared with the application. */
public final class TroupeDispatcher {
  /** The path in the configuration of the one that runs consensus. */
  public static final String ID = "troupe.dispatcher";

  /** Selects it. */
  public static final DispatcherSelector SELECTOR = DispatcherSelector.fromConfig(ID);

  /** The path of the one that reads, writes and deletes snapshots and other files. */
  public static final String IO_ID = "troupe.io-dispatcher";

  /** Selects it. */
  public static final DispatcherSelector IO = DispatcherSelector.fromConfig(IO_ID);

  /** Selects the one that runs state machines whose state is on disk. */
  public static final DispatcherSelector DISK_MACHINES =
      DispatcherSelector.fromConfig("troupe.disk-machine-dispatcher");

  private TroupeDispatcher() {}
}
