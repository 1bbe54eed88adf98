package io.troupe.sharding.internal.migration.source;

import static io.troupe.sharding.internal.base.ConfiguredPlugins.DATABASE_KEYS;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.troupe.persistence.internal.settings.PluginSections;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.base.pekko.JournalClient;
import io.troupe.sharding.internal.migration.export.JsonLine;
import io.troupe.sharding.internal.migration.tables.Tables;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.journal.AsyncWriteJournal;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.ReadJournalProvider;
import org.apache.pekko.persistence.query.javadsl.ReadJournal;
import org.apache.pekko.persistence.snapshot.SnapshotStore;
import org.apache.pekko.persistence.state.DurableStateStoreProvider;
import org.apache.pekko.persistence.state.DurableStateStoreRegistry;
import org.apache.pekko.persistence.state.javadsl.DurableStateStore;

/** Checks and finds the ids of other plugins in this node's configuration. */
public final class OtherPlugins {
  /** The longest wait for one answer. Journals and snapshot stores give up earlier. */
  public static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Begins the id under which a migration reaches a plugin whose own id means Troupe. */
  public static final String REPLACED = "troupe-replaced.";

  private static final String OWN_PLUGINS = "io.troupe.sharding.plugin.";
  private static final String PEKKOS_LEVELDB = "pekko.persistence.journal.leveldb";
  private static final String PEKKOS_LEVELDB_QUERY = "pekko.persistence.query.journal.leveldb";

  private OtherPlugins() {}

  /**
   * Pekko would start a plugin of the wrong kind, which then never answers.
   *
   * @throws IllegalArgumentException if an id is wrong
   */
  public static void check(ActorSystem system, CopySource plugins) {
    check(system, plugins, (id, kind) -> false);
  }

  /**
   * Does the same for a copy that reads or writes some tables itself.
   *
   * @param needsNoClass gets the id and the kind of a plugin
   */
  public static void check(
      ActorSystem system, CopySource plugins, BiPredicate<String, String> needsNoClass) {
    List<Wanted> all =
        List.of(
            new Wanted(plugins.journal(), "journal", AsyncWriteJournal.class),
            new Wanted(plugins.snapshotStore(), "snapshot store", SnapshotStore.class),
            new Wanted(plugins.stateStore(), "state store", DurableStateStoreProvider.class),
            new Wanted(plugins.readJournal(), "read journal", ReadJournalProvider.class));
    all.forEach(it -> it.id.ifPresent(id -> check(system, id, it.kind, it.type, needsNoClass)));
  }

  private record Wanted(Optional<String> id, String kind, Class<?> type) {}

  private static void check(
      ActorSystem system,
      String id,
      String kind,
      Class<?> wanted,
      BiPredicate<String, String> needsNoClass) {
    String className;
    try {
      className = system.settings().config().getString(id + ".class");
    } catch (ConfigException e) {
      throw new IllegalArgumentException(
          "this node's configuration has no plugin %s: add the %s's artifact and its settings"
              .formatted(JsonLine.shown(id), kind),
          e);
    }
    if (system.settings().config().hasPath(id + "." + PluginSections.REPLACED_CLASS)) {
      throw new IllegalArgumentException(
          id
              + " means this store, because of troupe.sharding.switch.replaces: use `troupe"
              + " migrate`");
    } else if (className.startsWith(OWN_PLUGINS)) {
      throw new IllegalArgumentException(id + " is this store itself: name another " + kind);
    } else if (!needsNoClass.test(id, kind)
        && !wanted.isAssignableFrom(load(system, id, className))) {
      throw new IllegalArgumentException(id + " is no " + kind);
    }
  }

  static Class<?> load(ActorSystem system, String id, String className) {
    try {
      return Class.forName(
          className, false, ((ExtendedActorSystem) system).dynamicAccess().classLoader());
    } catch (ClassNotFoundException | LinkageError e) {
      throw new IllegalArgumentException("the class of " + id + " is missing: " + className, e);
    }
  }

  /**
   * Returns false for a plugin of JDBC that has only its defaults, and so cannot have been used.
   */
  public static boolean knowsItsDatabase(Config config, String id) {
    return !config.getString(id + ".class").startsWith(Tables.JDBC)
        || DATABASE_KEYS.stream().anyMatch(config.getConfig(id)::hasPath);
  }

  /** Returns the id of the journal whose events a read journal gives. */
  public static Optional<String> journalOf(Config config, String readJournal) {
    Stream<String> named =
        Stream.of(readJournal + ".write-plugin", readJournal + ".journal-plugin")
            .filter(config::hasPath)
            .map(config::getString);
    String usual =
        readJournal.equals(PEKKOS_LEVELDB_QUERY)
            ? PEKKOS_LEVELDB
            : readJournal.replaceFirst("\\.query$", ".journal");
    return Stream.concat(named, Stream.of(usual))
        .filter(id -> !id.isEmpty() && !id.equals(readJournal) && config.hasPath(id + ".class"))
        .findFirst();
  }

  /**
   * Starts the journal behind a read journal. If only JDBC's read journal is told the database, the
   * journal gets those settings, under an id of its own: Pekko has fixed the settings of its id.
   */
  public static JournalClient journalBehind(
      ActorSystem system, String readJournal, String journal) {
    Config config = system.settings().config();
    Config reading = config.getConfig(readJournal);
    Config writing = config.getConfig(journal);
    Config borrowed = ConfigFactory.empty();
    if (!reading.getString("class").startsWith(Tables.JDBC)
        || DATABASE_KEYS.stream().anyMatch(writing::hasPath)) {
      return new JournalClient(system, journalToRead(system, journal), TIMEOUT);
    }
    for (String key : List.of("slick", "use-shared-db", "tables")) {
      borrowed = borrowed.withFallback(reading.withOnlyPath(key));
    }
    if (reading.getString("dao").contains(".legacy.")) {
      String dao = Tables.JDBC + "journal.dao.legacy.ByteArrayJournalDao";
      borrowed = borrowed.withFallback(ConfigFactory.parseMap(Map.of("dao", dao)));
    }
    String id = "troupe-copy." + readJournal;
    return new JournalClient(system, id, borrowed.withFallback(writing).atPath(id), TIMEOUT);
  }

  /**
   * Returns the id under which a journal is read without harm to its entities on this node.
   *
   * <p>Cassandra's journal takes whoever reads an id for the id's actor, and then drops the tags
   * that the real actor writes. So a second instance is started. Its id is the section above the
   * journal's, from which the plugin takes the same settings.
   */
  public static String journalToRead(ActorSystem system, String journal) {
    if (!KnownJournal.CASSANDRA.is(system, journal)) {
      return journal;
    }
    String second = journal.replaceFirst("\\.journal$", "");
    JournalClient.start(
        system, second, system.settings().config().getConfig(journal).atPath(second));
    return second;
  }

  /** Returns the id of a read journal that gives the events of a journal. */
  static Optional<String> readJournalOf(Config config, String journal) {
    Stream<String> withWritePlugin =
        config.entrySet().stream()
            .map(entry -> ConfigUtil.splitPath(entry.getKey()))
            .filter(path -> path.size() > 1 && path.getLast().equals("write-plugin"))
            .map(path -> ConfigUtil.joinPath(path.subList(0, path.size() - 1)))
            .sorted();
    return Stream.concat(Stream.of(journal.replaceFirst("\\.journal$", ".query")), withWritePlugin)
        .filter(id -> config.hasPath(id + ".class"))
        .filter(id -> journalOf(config, id).equals(Optional.of(journal)))
        .findFirst();
  }

  /** Pekko's read journal for LevelDB would read the default journal, which is this store. */
  static ReadJournal readJournal(ActorSystem system, String id) {
    Map<String, String> more =
        journalOf(system.settings().config(), id)
            .filter(journal -> id.equals(PEKKOS_LEVELDB_QUERY))
            .map(journal -> Map.of(id + ".write-plugin", journal))
            .orElse(Map.of());
    return PersistenceQuery.get(system)
        .getReadJournalFor(ReadJournal.class, id, ConfigFactory.parseMap(more));
  }

  /** Pekko's LevelDB journal keeps each tag as if it were a persistence id, and lists it as one. */
  static boolean isTagOfLeveldb(Object readJournal, String id) {
    return id.startsWith("$$$")
        && readJournal
            .getClass()
            .getName()
            .startsWith("org.apache.pekko.persistence.query.journal.leveldb.");
  }

  @SuppressWarnings("unchecked") // a store takes any object
  public static DurableStateStore<Object> stateStore(ActorSystem system, String id) {
    return DurableStateStoreRegistry.get(system)
        .getDurableStateStoreFor(DurableStateStore.class, id);
  }
}
