package io.troupe.sharding.internal.migration;

import static java.util.Objects.requireNonNull;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.Printable;
import io.troupe.persistence.internal.settings.PluginSections;
import io.troupe.sharding.internal.base.SwitchSettings;
import io.troupe.sharding.internal.migration.source.OtherPlugins;
import io.troupe.sharding.internal.node.plugins.DerivedPlugins;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.pekko.persistence.journal.AsyncWriteJournal;
import org.apache.pekko.persistence.query.ReadJournalProvider;
import org.apache.pekko.persistence.snapshot.SnapshotStore;
import org.apache.pekko.persistence.state.DurableStateStoreProvider;

/**
 * Gives the ids of {@value #KEY} the settings of Troupe's plugins. The real plugins get their ids
 * with {@value #REAL} in front, under which only the migration reaches them.
 */
public final class ReplacedPlugins {
  static final String KEY = SwitchSettings.KEY + ".replaces";
  static final String REAL = "troupe-replaced.";

  /** Has the real plugin's id for each kind. */
  private static final String SOURCES = "troupe-replaced-sources";

  /** The migration needs few connections, and tells soon of a database that is down. */
  private static final Config SMALL_POOL =
      ConfigFactory.parseString(
          "slick.db { numThreads = 4, maxConnections = 4, minConnections = 0, connectionTimeout ="
              + " 15000, keepAliveConnection = off }");

  /** The kinds of plugin. */
  enum Kind {
    JOURNAL("journal", AsyncWriteJournal.class),
    SNAPSHOT_STORE("snapshot-store", SnapshotStore.class),
    STATE_STORE("durable-state", DurableStateStoreProvider.class),
    READ_JOURNAL("query", ReadJournalProvider.class);

    private final String ownId;
    private final Class<?> type;

    Kind(String name, Class<?> type) {
      this.ownId = "troupe.sharding." + name;
      this.type = type;
    }
  }

  /**
   * These need no classes, so the key can stay when the application drops the plugin's artifact.
   */
  private static final Map<String, Map<String, Kind>> FAMILIES =
      Map.of(
          "jdbc",
          Map.of(
              "jdbc-journal", Kind.JOURNAL,
              "jdbc-snapshot-store", Kind.SNAPSHOT_STORE,
              "jdbc-durable-state-store", Kind.STATE_STORE,
              "jdbc-read-journal", Kind.READ_JOURNAL),
          "r2dbc",
          Map.of(
              "pekko.persistence.r2dbc.journal", Kind.JOURNAL,
              "pekko.persistence.r2dbc.snapshot", Kind.SNAPSHOT_STORE,
              "pekko.persistence.r2dbc.state", Kind.STATE_STORE,
              "pekko.persistence.r2dbc.query", Kind.READ_JOURNAL),
          "cassandra",
          Map.of(
              "pekko.persistence.cassandra.journal", Kind.JOURNAL,
              "pekko.persistence.cassandra.snapshot", Kind.SNAPSHOT_STORE,
              "pekko.persistence.cassandra.query", Kind.READ_JOURNAL));

  private ReplacedPlugins() {}

  /**
   * Returns the plugin ids that the key names, directly or by a family. Loads no class.
   *
   * @throws TroupeConfigurationException if a name is neither
   */
  public static Set<String> namedIn(Config config) {
    SwitchSettings settings = SwitchSettings.read(config);
    Set<String> ids = new TreeSet<>();
    for (String name : settings.replacesPlugins() ? settings.replaces() : List.<String>of()) {
      if (FAMILIES.containsKey(name)) {
        ids.addAll(FAMILIES.get(name).keySet());
      } else if (name.matches("[\\w-]+([.][\\w-]+)*")
          && !name.startsWith("troupe.sharding.")
          && config.hasPath(name + ".class")) {
        ids.add(name);
      } else {
        throw wrong(
            "%s is not the id of another plugin in this configuration. Write jdbc, r2dbc, cassandra, plugin ids such as [my-journal, my-snapshots], or nothing"
                .formatted(Printable.of(name)));
      }
    }
    return ids;
  }

  /**
   * Returns the configuration in which the replaced ids mean Troupe.
   *
   * @throws TroupeConfigurationException naming the plugin and the fix
   */
  public static Config applyTo(Config config, ClassLoader loader) {
    if (config.hasPath(SOURCES)) { // that of another ActorSystem
      return config;
    }
    Map<String, Kind> plugins = kindsOf(config, loader);
    Config next = config.withValue(SOURCES, ConfigValueFactory.fromMap(sourcesOf(config, plugins)));
    for (Map.Entry<String, Kind> plugin : plugins.entrySet()) {
      String id = plugin.getKey();
      next = withRealPlugin(next, config, id, plugins.keySet());
      next = next.withValue(id, standIn(config, id, plugin.getValue(), plugins).root());
    }
    String journal = sourceOf(next, Kind.JOURNAL).orElse("");
    for (String key : List.of(".event-adapters", ".event-adapter-bindings")) {
      if (!journal.isEmpty() && next.hasPath(journal + key)) {
        next = next.withFallback(next.getValue(journal + key).atPath(Kind.JOURNAL.ownId + key));
      }
    }
    return next;
  }

  /** Returns the id of the real plugin of a kind, if that may have data. */
  static Optional<String> sourceOf(Config applied, Kind kind) {
    String key = SOURCES + "." + kind.name();
    return applied.hasPath(key) ? Optional.of(applied.getString(key)) : Optional.empty();
  }

  private static Map<String, Kind> kindsOf(Config config, ClassLoader loader) {
    Map<String, Kind> plugins = new TreeMap<>();
    for (String id : namedIn(config)) {
      plugins.put(
          id,
          FAMILIES.values().stream()
              .flatMap(family -> Stream.ofNullable(family.get(id)))
              .findFirst()
              .or(() -> kindOf(config, id, loader))
              .orElseThrow(() ->
                  wrong(
                      "the class of %s is missing, or is no journal, snapshot store, state store or read journal: %s"
                          .formatted(id, config.getAnyRef(id + ".class")))));
    }
    List<String> readJournals =
        sectionsWithClass(config)
            .filter(id -> kindOf(config, id, loader).equals(Optional.of(Kind.READ_JOURNAL)))
            .filter(
                id -> OtherPlugins.journalOf(config, id).filter(plugins::containsKey).isPresent())
            .toList();
    readJournals.forEach(id -> plugins.put(id, Kind.READ_JOURNAL));
    return plugins;
  }

  private static Stream<String> sectionsWithClass(Config config) {
    return config.entrySet().stream()
        .filter(entry -> entry.getKey().endsWith(".class"))
        .filter(entry ->
            entry.getValue().unwrapped() instanceof String name
                && !name.startsWith("io.troupe.sharding."))
        .map(entry -> entry.getKey().replaceFirst("[.]class$", ""))
        .sorted();
  }

  private static Optional<Kind> kindOf(Config config, String id, ClassLoader loader) {
    try {
      Class<?> plugin = Class.forName(config.getString(id + ".class"), false, loader);
      return Stream.of(Kind.values())
          .filter(kind -> kind.type.isAssignableFrom(plugin))
          .findFirst();
    } catch (ClassNotFoundException | LinkageError missing) {
      return Optional.empty();
    }
  }

  private static Map<String, String> sourcesOf(Config config, Map<String, Kind> plugins) {
    Map<String, String> sources = new HashMap<>();
    plugins.forEach((id, kind) -> {
      if (config.hasPath(id + ".class")
          && !DerivedPlugins.isReplicated(config, id)
          && OtherPlugins.knowsItsDatabase(config, id)) {
        String earlier = sources.putIfAbsent(kind.name(), REAL + id);
        if (earlier != null && kind != Kind.READ_JOURNAL) {
          throw wrong(
              "%s and %s are of one kind, and a cluster has one store. Name one of them, and bring the other's data with `troupe copy`"
                  .formatted(earlier.substring(REAL.length()), id));
        }
      }
    });
    return sources;
  }

  /**
   * The section keeps its other keys, as the application may read its database's settings there.
   */
  private static Config standIn(Config config, String id, Kind kind, Map<String, Kind> plugins) {
    Config old = config.hasPath(id) ? config.getConfig(id) : ConfigFactory.empty();
    Map<String, Object> marks = new HashMap<>(Map.of("shares-data", true));
    marks.put(PluginSections.REPLACED_CLASS, old.hasPath("class") ? old.getString("class") : "");
    if (kind == Kind.READ_JOURNAL) {
      OtherPlugins.journalOf(config, id)
          .filter(plugins::containsKey)
          .ifPresent(journal -> marks.put("write-plugin", journal));
    }
    Config own = config.getConfig(kind.ownId);
    return ConfigFactory.parseMap(marks).withFallback(own).withFallback(old);
  }

  private static Config withRealPlugin(
      Config next, Config config, String id, Set<String> replaced) {
    if (!config.hasPath(id + ".class")) {
      return next;
    }
    Config real = withOwnPool(config, config.getConfig(id));
    Optional<String> journal = OtherPlugins.journalOf(config, id).filter(replaced::contains);
    if (journal.isPresent()) {
      String key = real.hasPath("journal-plugin") ? "journal-plugin" : "write-plugin";
      real = real.withValue(key, ConfigValueFactory.fromAnyRef(REAL + journal.get()));
    }
    String shared = sharedSectionOf(id);
    return next.withFallback(config.getValue(shared).atPath(REAL + shared))
        .withValue(REAL + id, real.root());
  }

  /** Cassandra's and R2DBC's plugins take settings from the section above their own. */
  private static String sharedSectionOf(String id) {
    return id.replaceFirst("[.](journal|query|snapshot|state)$", "");
  }

  private static Config withOwnPool(Config config, Config plugin) {
    if (!plugin.hasPath("slick.db")) {
      return plugin;
    }
    Config own = plugin;
    String provider = "pekko-persistence-jdbc.database-provider-fqcn";
    if (plugin.hasPath("use-shared-db")
        && config.hasPath(provider)
        && config.getString(provider).endsWith(".DefaultSlickDatabaseProvider")) {
      String shared =
          "pekko-persistence-jdbc.shared-databases." + plugin.getString("use-shared-db");
      own =
          config.hasPath(shared)
              ? plugin.withoutPath("use-shared-db").withValue("slick", config.getValue(shared))
              : plugin;
    }
    return SMALL_POOL.withFallback(own);
  }

  /**
   * Returns a sentence for each journal that a switched application has configured, and has left.
   */
  public static List<String> leftBehind(Config config, ClassLoader loader) {
    SwitchSettings settings = SwitchSettings.read(config);
    if (!settings.isEnabled()
        || !settings.replaces().isEmpty()
        || !settings.onPekko().isEmpty()
        || !DerivedPlugins.isReplicated(
            config, config.getString("pekko.persistence.journal.plugin"))) {
      return List.of();
    }
    return otherPlugins(config, loader, Set.of(Kind.JOURNAL))
        .map(id ->
            ("The events in %1$s are left behind: entities recover from Troupe, without the"
                    + " event adapters of %1$s, and its read journal gets no new event. To keep"
                    + " them, set %2$s = %3$s, and run `troupe migrate start` on new nodes."
                    + " Otherwise set %2$s = nothing")
                .formatted(id, KEY, nameOf(id)))
        .toList();
  }

  /** Returns a sentence for each plugin that may have data, and that the key does not name. */
  static List<String> notReplaced(Config applied, ClassLoader loader) {
    return otherPlugins(
            applied, loader, Set.of(Kind.JOURNAL, Kind.SNAPSHOT_STORE, Kind.STATE_STORE))
        .map(id -> "the data of %s is not copied, as %s does not name it".formatted(id, KEY))
        .toList();
  }

  private static Stream<String> otherPlugins(Config config, ClassLoader loader, Set<Kind> kinds) {
    return sectionsWithClass(config)
        .filter(id -> !id.startsWith(REAL) && isSetUp(config, id))
        .filter(id -> kindOf(config, id, loader).filter(kinds::contains).isPresent());
  }

  /**
   * Cassandra's journal is set up in the section of its driver. Journals for tests hold nothing.
   */
  private static boolean isSetUp(Config config, String id) {
    return nameOf(id).equals("cassandra")
        || (!config.getString(id + ".class").matches(".*[.](inmem|testkit)[.].*|io[.]troupe[.].*")
            && config.getConfig(sharedSectionOf(id)).entrySet().stream()
                .anyMatch(entry -> !PluginSections.isDefault(entry.getValue())));
  }

  private static String nameOf(String id) {
    return FAMILIES.keySet().stream()
        .filter(name -> requireNonNull(FAMILIES.get(name)).containsKey(id))
        .findFirst()
        .orElse(id);
  }

  private static TroupeConfigurationException wrong(String why) {
    return new TroupeConfigurationException(KEY + ": " + why);
  }
}
