package io.troupe.management.internal.security;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.troupe.management.spi.Problem;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which plugins of Pekko Persistence a caller may name for a copy. Libraries configure some
 * plugins on every node, so it is not enough that a plugin is configured. An id that names no
 * plugin passes, and the copy refuses it. Thread-safe.
 */
public final class PluginRules {
  private static final String PEKKO = "org.apache.pekko.persistence.";
  private static final Set<String> KEEP_NOTHING =
      Set.of(
          PEKKO + "journal.inmem.InmemJournal",
          PEKKO + "snapshot.NoSnapshotStore",
          PEKKO + "testkit.PersistenceTestKitPlugin",
          PEKKO + "testkit.PersistenceTestKitSnapshotPlugin",
          PEKKO + "testkit.state.PersistenceTestKitDurableStateStoreProvider");

  private static final List<String> DIRECTORY_KEYS = List.of("dir", "store.dir");

  /** The keys by which a proxy, a state store or a read journal names the plugin with its data. */
  private static final List<String> PLUGIN_KEYS =
      List.of(
          "journal-plugin",
          "write-plugin",
          "target-journal-plugin",
          "target-snapshot-store-plugin");

  private final Config config;
  private final Locations locations;

  public PluginRules(Config config, Locations locations) {
    this.config = config;
    this.locations = locations;
  }

  /**
   * Checks a plugin that is read. Even that creates and locks its files.
   *
   * @throws Problem.Raised if it has files outside the locations
   */
  public void requireSource(String pluginId) {
    for (String id : withThoseBehind(pluginId)) {
      for (String key : DIRECTORY_KEYS) {
        text(id + "." + key).ifPresent(directory -> requireAllowed(id + "." + key, directory));
      }
    }
  }

  /**
   * Checks a plugin that is written.
   *
   * @throws Problem.Raised if it would lose the data, or has files outside the locations
   */
  public void requireTarget(String pluginId) {
    for (String id : withThoseBehind(pluginId)) {
      if (text(id + ".class").filter(KEEP_NOTHING::contains).isPresent()) {
        throw Problem.badRequest(
                id + " keeps nothing once this node stops: name a plugin that stores its data.")
            .raised();
      }
    }
    requireSource(pluginId);
  }

  private List<String> withThoseBehind(String pluginId) {
    List<String> ids = new ArrayList<>(List.of(pluginId));
    for (int at = 0; at < ids.size(); at++) {
      for (String key : PLUGIN_KEYS) {
        text(ids.get(at) + "." + key)
            .filter(id -> !id.isEmpty() && !ids.contains(id))
            .ifPresent(ids::add);
      }
    }
    return ids;
  }

  private void requireAllowed(String key, String directory) {
    try {
      locations.require(Path.of(directory).toAbsolutePath().toString());
    } catch (InvalidPathException e) {
      throw Problem.badRequest(key + " is no path: " + e.getMessage()).raised();
    } catch (Problem.Raised refused) {
      Problem why = refused.problem();
      String detail = "The plugin writes files into " + key + ", and " + why.detail();
      throw new Problem(why.status(), why.title(), detail).raised();
    }
  }

  private Optional<String> text(String path) {
    try {
      return Optional.of(config.getString(path));
    } catch (ConfigException absent) {
      return Optional.empty();
    }
  }
}
