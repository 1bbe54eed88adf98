package io.troupe.sharding.internal.node.plugins.journal;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.sharding.internal.base.PluginKind;
import java.util.List;
import java.util.Map;

/**
 * Refuses a second id for a plugin. All ids of one kind reach the same data, whereas an application
 * may expect two journals to be separate. Troupe's own id always counts as the first: Troupe uses
 * it, and the id that starts first differs from node to node.
 */
public final class PluginIds {
  private static final String SHARES_DATA = "shares-data";
  private static final String CLASS = ".class";

  private PluginIds() {}

  /** Refuses the second ids in a node's configuration, before any plugin starts. */
  public static void checkSections(Config system) {
    List<String> ids =
        system.entrySet().stream()
            .map(Map.Entry::getKey)
            .filter(key -> key.endsWith(CLASS))
            .map(key -> key.substring(0, key.length() - CLASS.length()))
            .sorted()
            .toList();
    for (PluginKind kind : PluginKind.values()) {
      for (String id : ids) {
        if (system.getAnyRef(id + CLASS).equals(system.getString(kind.ownId() + CLASS))) {
          check(system.getConfig(id), id, kind);
        }
      }
    }
  }

  /**
   * Checks a plugin that starts. Its section may come from code, and not from the configuration.
   *
   * @throws TroupeConfigurationException for a second id that does not say {@code shares-data = on}
   */
  static void check(Config section, String id, PluginKind kind) {
    if (!id.equals(kind.ownId())
        && !(section.hasPath(SHARES_DATA) && section.getBoolean(SHARES_DATA))) {
      throw new TroupeConfigurationException(
          ("the plugin ids %1$s and %2$s reach the same data, as a cluster has one store: use"
                  + " persistence ids that differ between them, and then set %2$s.%3$s = on")
              .formatted(kind.ownId(), id, SHARES_DATA));
    }
  }
}
