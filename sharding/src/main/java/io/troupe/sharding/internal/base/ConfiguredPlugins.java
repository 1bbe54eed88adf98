package io.troupe.sharding.internal.base;

import com.typesafe.config.Config;
import io.troupe.persistence.internal.settings.PluginSections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the persistence plugins in a configuration that are not the store's. */
public final class ConfiguredPlugins {
  /** Begins the names of the classes of Pekko Persistence JDBC. */
  public static final String JDBC = "org.apache.pekko.persistence.jdbc.";

  /** The keys of which a plugin of JDBC has one if it is told its database. */
  public static final List<String> DATABASE_KEYS =
      List.of(
          "use-shared-db",
          "slick.db.url",
          "slick.db.dataSourceClass",
          "slick.db.dataSourceClassName",
          "slick.jndiName",
          "slick.jndiDbName");

  private static final String JDBC_PROVIDER = "pekko-persistence-jdbc.database-provider-fqcn";

  private ConfiguredPlugins() {}

  /** Returns the ids of all sections that name a class, apart from the store's, sorted. */
  public static Stream<String> sections(Config config) {
    return config.entrySet().stream()
        .filter(entry -> entry.getKey().endsWith(".class"))
        .filter(entry ->
            entry.getValue().unwrapped() instanceof String name
                && !name.startsWith("io.troupe.sharding."))
        .map(entry -> entry.getKey().replaceFirst("[.]class$", ""))
        .sorted();
  }

  /** Returns the class of a plugin, unless it is missing. Does not initialize it. */
  public static Optional<Class<?>> classOf(Config config, String id, ClassLoader loader) {
    try {
      return Optional.of(Class.forName(config.getString(id + ".class"), false, loader));
    } catch (ClassNotFoundException | LinkageError missing) {
      return Optional.empty();
    }
  }

  /** Returns the ids of the plugins in which the application may have data, sorted. */
  public static List<String> withData(Config config, ClassLoader loader, PluginKind kind) {
    return sections(config)
        .filter(id -> !id.equals(config.getString("troupe.log.journal-plugin-id")))
        .filter(id -> isSetUp(config, id))
        .filter(id -> classOf(config, id, loader).filter(kind::includes).isPresent())
        .toList();
  }

  /**
   * Each application has the plugins of Pekko and of Troupe, and JDBC's artifact has plugins that
   * few use, so these count only with settings. Any other plugin is on the class path for a reason,
   * and may have its settings anywhere, as Cassandra's has in the section of its driver.
   */
  private static boolean isSetUp(Config config, String id) {
    Config plugin = config.getConfig(id);
    String name = plugin.getString("class");
    if (name.matches(".*[.]((inmem|testkit)[.].*|NoSnapshotStore)")) {
      return false;
    } else if (name.startsWith("io.troupe.")) { // the other keys also tune the log of a node
      return isSet(plugin, "dir");
    } else if (name.startsWith(JDBC)) {
      return isChanged(plugin)
          || DATABASE_KEYS.stream().anyMatch(plugin::hasPath)
          || isSet(config, JDBC_PROVIDER);
    }
    return !name.matches("org[.]apache[.]pekko[.]persistence[.](journal|snapshot)[.].*")
        || isChanged(plugin);
  }

  private static boolean isSet(Config config, String key) {
    return config.hasPath(key) && !PluginSections.isDefault(config.getValue(key));
  }

  private static boolean isChanged(Config plugin) {
    return plugin.entrySet().stream()
        .anyMatch(entry -> !PluginSections.isDefault(entry.getValue()));
  }
}
