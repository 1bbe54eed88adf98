package io.troupe.sharding.internal.plugins.journal;

import com.typesafe.config.Config;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of a second id for a plugin. All ids that are configured from one section reach the same
 * data, whereas an application may expect two journals to be separate. Thread-safe.
 */
final class PluginIds {
  private static final Logger LOG = LoggerFactory.getLogger(PluginIds.class);
  private static final String SHARES_DATA = "shares-data";

  private final Config system;

  /** The default id, or else the first that started, by the plugin's class. */
  private final Map<String, String> owners = new ConcurrentHashMap<>();

  PluginIds(Config system) {
    this.system = system;
  }

  /**
   * Notes that a plugin starts, and warns unless it is the only id or says {@code shares-data =
   * on}.
   *
   * @param config the section of that id
   * @param defaultKey names the default plugin of this kind
   */
  void starts(Config config, String id, String defaultKey) {
    if (sharesData(config)) {
      return;
    }
    String first =
        owners.computeIfAbsent(
            config.getString("class"), plugin -> defaultIdOf(plugin, defaultKey).orElse(id));
    if (!first.equals(id)) {
      LOG.warn(
          "The plugin ids {} and {} reach the same data, as a cluster has one store. Use"
              + " persistence ids that differ between them, and set {}.{} = on to end this warning",
          first,
          id,
          id,
          SHARES_DATA);
    }
  }

  private Optional<String> defaultIdOf(String pluginClass, String defaultKey) {
    return Optional.of(system.getString(defaultKey))
        .filter(id -> !id.isEmpty() && system.hasPath(id + ".class"))
        .filter(id -> system.getString(id + ".class").equals(pluginClass))
        .filter(id -> !sharesData(system.getConfig(id)));
  }

  private static boolean sharesData(Config plugin) {
    return plugin.hasPath(SHARES_DATA) && plugin.getBoolean(SHARES_DATA);
  }
}
