package io.troupe.sharding.internal.migration;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.base.ConfiguredPlugins;
import io.troupe.sharding.internal.base.PluginKind;
import io.troupe.sharding.internal.base.SwitchSettings;
import io.troupe.sharding.internal.migration.source.OtherPlugins;
import io.troupe.sharding.internal.node.MigrationGate;
import io.troupe.sharding.internal.node.plugins.DerivedPlugins;
import io.troupe.sharding.internal.node.plugins.RelatedSections;
import io.troupe.sharding.internal.node.plugins.journal.StandIns;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
  static final String REAL = OtherPlugins.REPLACED;

  private static final String SOURCES = MigrationGate.SOURCES;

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
    Set<String> ids = new LinkedHashSet<>();
    for (String name : settings.replaced()) {
      if (FAMILIES.containsKey(name)) {
        ids.addAll(new TreeSet<>(FAMILIES.get(name).keySet()));
      } else if (isLocalPlugin(name)) {
        throw wrong(
            "%1$s cannot be replaced, as the node's own journal has the settings of Troupe's LevelDB plugins. Write -%1$s, and bring its data with `troupe copy`"
                .formatted(Printable.of(name)));
      } else if (name.matches("[\\w-]+([.][\\w-]+)*")
          && !name.startsWith("troupe.sharding.")
          && config.hasPath(name + ".class")) {
        ids.add(name);
      } else {
        throw wrong(
            "%s is not the id of another plugin in this configuration. Write jdbc, r2dbc, cassandra, plugin ids such as [my-journal, my-snapshots], or nothing. %s"
                .formatted(
                    Printable.of(name), StandIns.WITHOUT_ARTIFACT.formatted(Printable.of(name))));
      }
    }
    for (String id : leftIn(settings)) {
      if (ids.contains(id)) {
        throw wrong(
            "it both replaces and leaves %s. To replace only some plugins of a database, name each by its id"
                .formatted(id));
      }
    }
    return ids;
  }

  private static boolean isLocalPlugin(String id) {
    return id.startsWith("troupe.persistence.");
  }

  /** A name that is no plugin leaves nothing, so the key can stay when the plugin goes. */
  private static List<String> leftIn(SwitchSettings settings) {
    return settings.left().stream()
        .flatMap(name ->
            FAMILIES.containsKey(name) ? FAMILIES.get(name).keySet().stream() : Stream.of(name))
        .sorted()
        .toList();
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
    Map<String, Kind> named = kindsOf(config, loader);
    Map<String, Kind> plugins = new LinkedHashMap<>(named);
    copiesIn(config).forEach((id, origin) -> plugins.put(id, requireNonNull(named.get(origin))));
    Config next = config.withValue(SOURCES, ConfigValueFactory.fromMap(sourcesOf(config, named)));
    for (Map.Entry<String, Kind> plugin : plugins.entrySet()) {
      String id = plugin.getKey();
      next = withRealPlugin(next, config, id, plugins.keySet());
      next = next.withValue(id, standIn(config, id, plugin.getValue(), plugins).root());
    }
    Config applied =
        next.withValue(StandIns.IDS, ConfigValueFactory.fromIterable(plugins.keySet()));
    Map<String, String> defaults = new HashMap<>();
    named.forEach((id, kind) -> {
      if (sourceOf(applied, kind).map((REAL + id)::equals).orElseGet(() -> config.hasPath(id))) {
        defaults.putIfAbsent(kind.ownId, id);
      }
    });
    return RelatedSections.withDefaults(applied, defaults);
  }

  /** Returns the ids of the real plugins of a kind that may have data, in the order of the key. */
  static List<String> sourcesOf(Config applied, Kind kind) {
    String key = SOURCES + "." + kind.name();
    return applied.hasPath(key) ? applied.getStringList(key) : List.of();
  }

  /** Returns the first of them, which the actors have used that name no plugin. */
  static Optional<String> sourceOf(Config applied, Kind kind) {
    return sourcesOf(applied, kind).stream().findFirst();
  }

  private static Map<String, Kind> kindsOf(Config config, ClassLoader loader) {
    Map<String, Kind> plugins = new LinkedHashMap<>();
    for (String id : namedIn(config)) {
      plugins.put(
          id,
          FAMILIES.values().stream()
              .flatMap(family -> Stream.ofNullable(family.get(id)))
              .findFirst()
              .or(() -> kindOf(config, id, loader))
              .orElseThrow(() ->
                  wrong(
                      "the class of %1$s is missing, or is no journal, snapshot store, state store or read journal: %2$s. %3$s"
                          .formatted(
                              id,
                              config.getAnyRef(id + ".class"),
                              StandIns.WITHOUT_ARTIFACT.formatted(id)))));
    }
    SwitchSettings settings = SwitchSettings.read(config);
    Set<String> replaced = new TreeSet<>(plugins.keySet());
    replaced.addAll(copiesIn(config).keySet());
    for (String id : ConfiguredPlugins.sections(config).toList()) {
      if (!leftIn(settings).contains(id)
          && kindOf(config, id, loader).equals(Optional.of(Kind.READ_JOURNAL))
          && OtherPlugins.journalOf(config, id).filter(replaced::contains).isPresent()) {
        RelatedSections.requireSameTables(
            config, id, replaced, sign -> lineWith(settings, sign, List.of(id)));
        plugins.put(id, Kind.READ_JOURNAL);
      }
    }
    return plugins;
  }

  private static Map<String, String> copiesIn(Config config) {
    return RelatedSections.copiesOf(config, namedIn(config), leftIn(SwitchSettings.read(config)));
  }

  private static Optional<Kind> kindOf(Config config, String id, ClassLoader loader) {
    return ConfiguredPlugins.classOf(config, id, loader)
        .flatMap(plugin ->
            Stream.of(Kind.values())
                .filter(kind -> kind.type.isAssignableFrom(plugin))
                .findFirst());
  }

  private static Map<String, List<String>> sourcesOf(Config config, Map<String, Kind> plugins) {
    return plugins.entrySet().stream()
        .filter(it -> config.hasPath(it.getKey() + ".class"))
        .filter(it -> !DerivedPlugins.isReplicated(config, it.getKey()))
        .filter(it -> OtherPlugins.knowsItsDatabase(config, it.getKey()))
        .collect(
            groupingBy(it -> it.getValue().name(), mapping(it -> REAL + it.getKey(), toList())));
  }

  private static Config standIn(Config config, String id, Kind kind, Map<String, Kind> plugins) {
    Config section = StandIns.of(config, id, kind.ownId);
    return OtherPlugins.journalOf(config, id)
        .filter(journal -> kind == Kind.READ_JOURNAL && plugins.containsKey(journal))
        .map(journal -> section.withValue("write-plugin", ConfigValueFactory.fromAnyRef(journal)))
        .orElse(section);
  }

  private static Config withRealPlugin(
      Config next, Config config, String id, Set<String> replaced) {
    if (!config.hasPath(id + ".class") || DerivedPlugins.isReplicated(config, id)) {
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
   * Refuses the plugins of a switched application that may have data, unless the key names or
   * leaves them. A plugin is left behind only if the default plugin of its kind means Troupe.
   *
   * @throws TroupeConfigurationException naming the plugins, and the lines that mend it
   */
  public static void requireNoneLeftBehind(Config config, ClassLoader loader) {
    SwitchSettings settings = SwitchSettings.read(config);
    if (settings.replaces().contains(SwitchSettings.NOTHING) || hasJournalForTests(config)) {
      return;
    }
    Set<String> replaced = namedIn(config);
    Set<String> named = new TreeSet<>(replaced);
    named.addAll(leftIn(settings));
    named.addAll(copiesIn(config).keySet());
    List<String> behind =
        Stream.of(PluginKind.values())
            .filter(kind ->
                replaced.contains(kind.defaultId(config))
                    || DerivedPlugins.isReplicated(config, kind.defaultId(config)))
            .flatMap(kind -> ConfiguredPlugins.withData(config, loader, kind).stream())
            .filter(id -> !id.startsWith(REAL) && !named.contains(id))
            .filter(id -> !isOtherWriterOfR2dbc(config, id))
            .toList();
    if (behind.isEmpty()) {
      return;
    }
    List<String> names = behind.stream().map(id -> nameOf(id, named)).distinct().toList();
    String toReplace =
        settings.onPekko().isEmpty() && names.stream().noneMatch(ReplacedPlugins::isLocalPlugin)
            ? " To bring the data into a new store with `troupe migrate`, set %s."
                .formatted(lineWith(settings, "", names))
            : "";
    throw wrong(
        "the switch would leave the data of %s behind, as actors that name no plugin recover from Troupe.%s To leave the data where it is, set %s"
            .formatted(
                String.join(", ", behind),
                toReplace,
                lineWith(settings, SwitchSettings.LEAVE, names)));
  }

  /** Version 2 of R2DBC's plugin has a second journal, by default on the table of the first. */
  private static boolean isOtherWriterOfR2dbc(Config config, String id) {
    String first = "pekko.persistence.r2dbc.journal";
    return id.equals("pekko.persistence.r2dbc.batched-journal")
        && Stream.of(".table", ".schema", ".use-connection-factory")
            .allMatch(key ->
                config.hasPath(first + key)
                    && config.getValue(first + key).equals(config.getValue(id + key)));
  }

  /** Returns whether the default journal is that of a test, which has no data to keep. */
  public static boolean hasJournalForTests(Config config) {
    String journal = PluginKind.JOURNAL.defaultId(config);
    return journal.startsWith("pekko.persistence.testkit.") || journal.endsWith(".inmem");
  }

  /** Returns the family of a plugin, unless the key has single plugins of that family. */
  private static String nameOf(String id, Set<String> named) {
    return FAMILIES.entrySet().stream()
        .filter(family -> family.getValue().containsKey(id))
        .filter(family -> Collections.disjoint(family.getValue().keySet(), named))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(id);
  }

  private static String lineWith(SwitchSettings settings, String sign, List<String> names) {
    return KEY
        + " = "
        + Stream.concat(settings.replaces().stream(), names.stream().map(sign::concat)).toList();
  }

  private static TroupeConfigurationException wrong(String why) {
    return new TroupeConfigurationException(KEY + ": " + why);
  }
}
