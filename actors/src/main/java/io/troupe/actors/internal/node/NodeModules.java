package io.troupe.actors.internal.node;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.NodeModule;
import java.util.List;

/** Loads the classes that {@code troupe.modules} names. */
final class NodeModules {
  private static final String KEY = "troupe.modules";

  private NodeModules() {}

  static List<NodeModule> load(Config system, ClassLoader loader) {
    return system.getObject(KEY).keySet().stream()
        .sorted()
        .map(name -> load(system, KEY + "." + name, loader))
        .toList();
  }

  private static NodeModule load(Config system, String key, ClassLoader loader) {
    String name = system.getString(key);
    try {
      return classOf(name, loader).asSubclass(NodeModule.class).getConstructor().newInstance();
    } catch (ReflectiveOperationException | ClassCastException wrong) {
      throw new TroupeConfigurationException(
          "%s = %s cannot be loaded. Leave that key at its default, and use one version of all of Troupe's jars"
              .formatted(key, name),
          wrong);
    }
  }

  /** A module may be in a class loader below Troupe's own, with the application. */
  private static Class<?> classOf(String name, ClassLoader loader) throws ClassNotFoundException {
    try {
      return Class.forName(name);
    } catch (ClassNotFoundException notBesideTroupe) {
      return Class.forName(name, true, loader);
    }
  }
}
