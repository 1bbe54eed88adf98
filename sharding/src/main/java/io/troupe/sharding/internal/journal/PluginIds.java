package io.troupe.sharding.internal.journal;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses a second id for a plugin. All ids that are configured from one section reach the same
 * data, whereas an application expects two journals to be separate. An id that says {@code
 * shares-data = on} is let in. Thread-safe.
 */
final class PluginIds {
  private static final Logger LOG = LoggerFactory.getLogger(PluginIds.class);
  private static final String SHARES_DATA = "shares-data";

  private final Config system;

  /** The id that has the data, by the plugin's class. */
  private final Map<String, String> owners = new ConcurrentHashMap<>();

  PluginIds(Config system) {
    this.system = system;
  }

  /** A plugin under one id. */
  final class Admission {
    private final Config config;
    private final String id;
    private final String defaultKey;
    private final AtomicBoolean isLogged = new AtomicBoolean();
    private volatile boolean isAdmitted;

    private Admission(Config config, String id, String defaultKey) {
      this.config = config;
      this.id = id;
      this.defaultKey = defaultKey;
      this.isAdmitted = sharesData(config);
    }

    /**
     * Admits the ActorSystem's default plugin, or else the first id that is used.
     *
     * @throws TroupeConfigurationException if another id has the data
     */
    void require() {
      if (isAdmitted) {
        return;
      }
      String owner =
          owners.computeIfAbsent(
              config.getString("class"), plugin -> defaultIdOf(plugin, defaultKey).orElse(id));
      if (!owner.equals(id)) {
        String why =
            ("the plugin ids %s and %s would reach the same data, as a cluster has one store. Use"
                    + " one id, with persistence ids that differ; or set %s.%s = on if they are"
                    + " meant to share their data")
                .formatted(owner, id, id, SHARES_DATA);
        if (!isLogged.getAndSet(true)) {
          LOG.error("{}", why);
        }
        throw new TroupeConfigurationException(why);
      }
      isAdmitted = true;
    }
  }

  /**
   * Returns the admission of an id, which is decided at its first request.
   *
   * @param config the section of that id
   * @param defaultKey names the default plugin of this kind
   */
  Admission of(Config config, String id, String defaultKey) {
    return new Admission(config, id, defaultKey);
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
