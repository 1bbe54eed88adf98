package io.troupe.sharding.internal.migration.tables;

import com.typesafe.config.Config;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.internal.base.ConfiguredPlugins;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;

/**
 * Finds the tables behind the plugins of a copy, and connects when one is asked for. It loads
 * nothing of {@code java.sql} for other plugins. Not thread-safe, unlike the tables.
 */
public final class Tables implements AutoCloseable {
  public static final String JDBC = ConfiguredPlugins.JDBC;

  private static final String R2DBC = "org.apache.pekko.persistence.r2dbc.";
  private static final Set<String> DEFAULT_DAOS =
      Set.of(JDBC + "journal.dao.DefaultJournalDao", JDBC + "snapshot.dao.DefaultSnapshotDao");

  /** The keys of the tables of the legacy schema, by their DAOs. */
  private static final Map<String, String> LEGACY_TABLES =
      Map.of(
          JDBC + "journal.dao.legacy.ByteArrayJournalDao", "legacy_journal",
          JDBC + "snapshot.dao.legacy.ByteArraySnapshotDao", "legacy_snapshot");

  /** The classes of R2DBC's plugins, by their kinds. */
  private static final Map<String, String> R2DBC_PLUGINS =
      Map.of(
          "journal", R2DBC + "journal.R2dbcJournal",
          "snapshot store", R2DBC + "snapshot.R2dbcSnapshotStore",
          "state store", R2DBC + "state.R2dbcDurableStateStoreProvider");

  /**
   * The purpose for which a table is wanted. Each use is possible for fewer plugins than the one
   * before.
   */
  public enum Use {
    LISTING,
    READING,
    WRITING
  }

  private final ExtendedActorSystem system;
  private final Config config;
  private final CopySource plugins;
  private final Map<String, PluginTables> open = new HashMap<>();

  public Tables(ActorSystem system, CopySource plugins) {
    this.system = (ExtendedActorSystem) system;
    this.config = system.settings().config();
    this.plugins = plugins;
  }

  public Optional<EventTable> events(Use use) {
    return tablesOf(plugins.journal(), use).map(PluginTables::events);
  }

  public Optional<JdbcEventTable> writableEvents() {
    return events(Use.WRITING).map(JdbcEventTable.class::cast);
  }

  /** Returns the events of JDBC's default DAO, on any database. */
  public Optional<JdbcEventTable> orderedEvents() {
    return events(Use.LISTING)
        .filter(JdbcEventTable.class::isInstance)
        .map(JdbcEventTable.class::cast);
  }

  /** Returns the offsets of projections, if they are in the database of those events. */
  public Optional<OffsetTable> projectionOffsets() {
    return orderedEvents().flatMap(events -> OffsetTable.in(events.table.database(), config));
  }

  public Optional<SnapshotTable> snapshots(Use use) {
    return tablesOf(plugins.snapshotStore(), use).map(PluginTables::snapshots);
  }

  public Optional<StateTable> states(Use use) {
    return tablesOf(plugins.stateStore(), use).map(PluginTables::states);
  }

  /** Returns the journal's ids, also in the legacy schema, and also those of deleted events. */
  public Optional<NameColumn> eventIds() {
    return events(Use.LISTING).map(EventTable::ids).or(() -> legacyIds(plugins.journal()));
  }

  public Optional<NameColumn> snapshotIds() {
    return snapshots(Use.LISTING)
        .map(SnapshotTable::ids)
        .or(() -> legacyIds(plugins.snapshotStore()));
  }

  Optional<NameColumn> stateIds() {
    return states(Use.LISTING).map(StateTable::ids);
  }

  private Optional<NameColumn> legacyIds(Optional<String> pluginId) {
    return pluginId.flatMap(id ->
        Optional.ofNullable(LEGACY_TABLES.get(daoOf(config, id)))
            .map(key -> ((JdbcTables) connected(id)).legacyIds(key)));
  }

  private static String daoOf(Config config, String id) {
    return config.hasPath(id + ".dao") ? config.getString(id + ".dao") : "";
  }

  /** Returns whether a plugin of JDBC has a DAO whose tables are known. */
  public static boolean knowsDao(Config config, String id) {
    String dao = daoOf(config, id);
    return DEFAULT_DAOS.contains(dao) || LEGACY_TABLES.containsKey(dao);
  }

  private Optional<PluginTables> tablesOf(Optional<String> pluginId, Use use) {
    return pluginId.filter(id -> obstacle(id, use).isEmpty()).map(this::connected);
  }

  private PluginTables connected(String pluginId) {
    return open.computeIfAbsent(
        pluginId,
        id ->
            isR2dbc(id)
                ? new R2dbcTables(system, id, new R2dbcSettings(config, id))
                : new JdbcTables(system, id));
  }

  private boolean isR2dbc(String id) {
    return R2DBC_PLUGINS.containsValue(config.getString(id + ".class"));
  }

  /** Returns whether a plugin is of a kind, such as "journal", and is read without its classes. */
  public boolean needsOnlySettings(String id, String kind) {
    return config.getString(id + ".class").equals(R2DBC_PLUGINS.get(kind))
        && obstacle(id, Use.READING).isEmpty();
  }

  /** Returns why a use must go through the plugin. */
  private Optional<String> obstacle(String id, Use use) {
    if (isR2dbc(id)) {
      return use == Use.WRITING
          ? Optional.of("Troupe does not write the tables of R2DBC")
          : new R2dbcSettings(config, id).obstacle(system.dynamicAccess().classLoader());
    }
    String className = config.getString(id + ".class");
    if (!className.equals(JDBC + "state.JdbcDurableStateStoreProvider")
        && !DEFAULT_DAOS.contains(daoOf(config, id))) {
      return Optional.of(
          className.startsWith(JDBC)
              ? "its dao is not the default one"
              : "only the plugin knows how it stores them");
    } else if (use == Use.LISTING) {
      return Optional.empty();
    } else if (!className.startsWith(JDBC)) {
      return Optional.of(
          "its class is not that of pekko-persistence-jdbc, and may change payloads");
    }
    Database database = connected(id).database();
    return database.isServed()
        ? Optional.empty()
        : Optional.of("its database is " + database.product() + ", and not PostgreSQL or H2");
  }

  /** Returns a warning for each plugin through which a copy has passed objects instead of bytes. */
  public List<String> warnings(Use use, Copied copied) {
    return Stream.of(
            plugins
                .journal()
                .filter(id -> copied.events() > 0)
                .flatMap(id -> warning("events", id, use)),
            plugins
                .snapshotStore()
                .filter(id -> copied.snapshots() > 0)
                .flatMap(id -> warning("snapshots", id, use)),
            plugins
                .stateStore()
                .filter(id -> copied.states() > 0)
                .flatMap(id -> warning("states", id, use)))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<String> warning(String what, String id, Use use) {
    return obstacle(id, use)
        .map(why ->
            "%s were serialized again, which drops each stored field that their classes lack. They went through %s, as %s"
                .formatted(what, id, why));
  }

  @Override
  public void close() {
    open.values().forEach(tables -> tables.database().close());
  }
}
