package io.troupe.actors.spi;

import com.typesafe.config.Config;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * A library of Troupe's that takes part in the start of every ActorSystem that has it on its class
 * path. Its {@code reference.conf} names the class in {@code troupe.modules}. The class needs a
 * public constructor without parameters.
 */
public interface NodeModule {
  /**
   * Checks the module's settings, before the node writes a file or binds a port.
   *
   * @param config of the ActorSystem, which may not exist yet
   * @return the warnings to log when the node starts
   * @throws io.troupe.actors.TroupeConfigurationException naming the key and the fix
   */
  List<String> check(Config config);

  /**
   * Checks what only a node needs, before the node writes a file. An ActorSystem that runs no node
   * is not checked.
   *
   * @throws io.troupe.actors.TroupeConfigurationException naming the key and the fix
   */
  default void checkNode(Config config) {}

  /** Writes the module's files into the data directory, which is open, before the node runs. */
  default void prepare(Config config, Path directory) throws IOException {}

  /**
   * Returns what the settings leave unprotected, each with its fix, for the one notice at start.
   *
   * @param isServer as {@link NodeKind} says
   */
  default List<String> unprotected(Config config, boolean isServer) {
    return List.of();
  }

  /** Returns whether the module's settings have a laptop wait for a command, as a server does. */
  default boolean waitsForCommand(Config config) {
    return false;
  }

  /** Returns the options of the module's groups, so that the sections they name are checked. */
  default List<GroupOptions> groupOptions() {
    return List.of();
  }

  /** Called once, before the node runs. {@link ReplicaHost#get} must not be called here. */
  default void attach(ActorSystem<?> system, ReplicaHost host) {}
}
