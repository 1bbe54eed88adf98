package io.troupe.actors.internal.node;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.NodeModule;
import java.util.List;

/** Loads the classes that {@code troupe.modules} names. */
final class NodeModules {
  private static final String KEY = "troupe.modules";

  private NodeModules() {}

  static List<NodeModule> load(Config system) {
    return system.getObject(KEY).keySet().stream()
        .sorted()
        .map(name -> load(system, KEY + "." + name))
        .toList();
  }

  private static NodeModule load(Config system, String key) {
    String name = system.getString(key);
    try {
      return Class.forName(name).asSubclass(NodeModule.class).getConstructor().newInstance();
    } catch (ReflectiveOperationException | ClassCastException wrong) {
      throw new TroupeConfigurationException(
          "%s = %s cannot be loaded. Leave that key at its default, and use one version of all of Troupe's jars"
              .formatted(key, name),
          wrong);
    }
  }
}
