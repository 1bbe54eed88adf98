package io.troupe.sharding.internal.migration.tables;

import com.typesafe.config.Config;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.internal.base.ConfiguredPlugins;
import io.troupe.sharding.internal.base.PluginKind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.jspecify.annotations.Nullable;

/**
 * Finds the tables behind the plugins of a copy, and connects when one is asked for. It loads
 * nothing of {@code java.sql} for other plugins. Thread-safe.
 */
public final class Tables implements AutoCloseable {
  public static final String JDBC = ConfiguredPlugins.JDBC;

  private static final String R2DBC = "org.apache.pekko.persistence.r2dbc.";
  private static final Set<String> KNOWN_DAOS =
      Set.of(
          JDBC + "journal.dao.DefaultJournalDao",
          JDBC + "snapshot.dao.DefaultSnapshotDao",
          JDBC + "journal.dao.legacy.ByteArrayJournalDao",
          JDBC + "snapshot.dao.legacy.ByteArraySnapshotDao");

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
  private final Map<PluginKind, List<String>> plugins;
  private final BiFunction<PluginKind, String, Optional<String>> pluginOfEntity;
  private final Map<String, PluginTables> open = new HashMap<>();
  private final Map<PluginKind, TablesOfKind<?>> found = new EnumMap<>(PluginKind.class);
  private @Nullable Collations collations;

  public Tables(ActorSystem system, CopySource source) {
    this(
        system,
        Map.of(
            PluginKind.JOURNAL, source.journal().stream().toList(),
            PluginKind.SNAPSHOTS, source.snapshotStore().stream().toList(),
            PluginKind.STATES, source.stateStore().stream().toList()),
        (_, _) -> Optional.empty());
  }

  /**
   * @param pluginOfEntity as in {@link TablesOfKind}
   */
  public Tables(
      ActorSystem system,
      Map<PluginKind, List<String>> plugins,
      BiFunction<PluginKind, String, Optional<String>> pluginOfEntity) {
    this.system = (ExtendedActorSystem) system;
    this.config = system.settings().config();
    this.plugins = plugins;
    this.pluginOfEntity = pluginOfEntity;
  }

  public Optional<TablesOfKind<EventTable>> events(Use use) {
    return tablesOf(PluginKind.JOURNAL, use, PluginTables::events);
  }

  public Optional<TablesOfKind<SnapshotTable>> snapshots(Use use) {
    return tablesOf(PluginKind.SNAPSHOTS, use, PluginTables::snapshots);
  }

  public Optional<TablesOfKind<StateTable>> states(Use use) {
    return tablesOf(PluginKind.STATES, use, PluginTables::states);
  }

  /** Returns the tables of a kind that can at least be listed. */
  public List<? extends IdTable> all(PluginKind kind) {
    return switch (kind) {
      case JOURNAL -> allOf(events(Use.LISTING));
      case SNAPSHOTS -> allOf(snapshots(Use.LISTING));
      case STATES -> allOf(states(Use.LISTING));
    };
  }

  /** Returns the tables of a class, such as the journals of JDBC. */
  public <T extends IdTable> List<T> all(Class<T> type) {
    return Stream.of(PluginKind.values())
        .flatMap(kind -> all(kind).stream())
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  private static <T extends IdTable> List<T> allOf(Optional<TablesOfKind<T>> tables) {
    return tables.map(TablesOfKind::all).orElse(List.of());
  }

  @SuppressWarnings("unchecked") // each kind has one class of table
  private synchronized <T extends IdTable> Optional<TablesOfKind<T>> tablesOf(
      PluginKind kind, Use use, Function<PluginTables, T> table) {
    List<String> ids = idsOf(kind);
    if (ids.isEmpty() || ids.stream().anyMatch(id -> obstacle(id, use).isPresent())) {
      return Optional.empty();
    }
    if (!found.containsKey(kind)) {
      List<T> all = ids.stream().map(this::connected).map(table).toList();
      found.put(kind, new TablesOfKind<>(all, id -> pluginOfEntity.apply(kind, id)));
    }
    return Optional.ofNullable((TablesOfKind<T>) found.get(kind));
  }

  private List<String> idsOf(PluginKind kind) {
    return plugins.getOrDefault(kind, List.of());
  }

  /** Returns how the tables compare ids and tags. */
  public synchronized Collations collations() {
    if (collations == null) {
      collations = Collations.of(this);
    }
    return collations;
  }

  /** Returns the offsets of JDBC and Slick projections in the database of the first journal. */
  public List<OffsetTable> offsets() {
    return all(OrderedEventTable.class).stream()
        .limit(1)
        .flatMap(it -> OffsetTable.in(it.table.database(), config).stream())
        .toList();
  }

  /** Returns the same for R2DBC. */
  public Optional<SliceOffsetTable> sliceOffsets() {
    return all(R2dbcEventTable.class).stream().findFirst().flatMap(R2dbcEventTable::sliceOffsets);
  }

  /** Returns why not all plugins can be used by their tables, to follow "needs the tables, but". */
  public Optional<String> obstacle(Use use) {
    return Stream.of(PluginKind.values())
        .flatMap(kind -> idsOf(kind).stream())
        .flatMap(id ->
            obstacle(id, use).map(why -> "it cannot use those of " + id + ", as " + why).stream())
        .findFirst();
  }

  /** Returns a new change log for each plugin; none unless all can have one. */
  public List<ChangeLog> changeLogs() {
    List<ChangeLog> logs = new ArrayList<>();
    if (obstacle(Use.WRITING).isPresent()
        || all(IdTable.class).stream().anyMatch(it -> it.table.database().dialect().isEmpty())) {
      return logs;
    }
    List<Watched> offsets =
        Stream.concat(
                offsets().stream().map(OffsetTable::watched),
                sliceOffsets().map(SliceOffsetTable::watched).stream())
            .toList();
    for (PluginKind kind : PluginKind.values()) {
      for (IdTable it : all(kind)) {
        List<Watched> own = logs.isEmpty() ? offsets : List.of();
        logs.add(new ChangeLog(kind, it.table.database(), it.watched(), own));
      }
    }
    return logs;
  }

  /** Returns whether a plugin of JDBC has a DAO whose tables are known. */
  public static boolean knowsDao(Config config, String id) {
    return config.hasPath(id + ".dao") && KNOWN_DAOS.contains(config.getString(id + ".dao"));
  }

  private synchronized PluginTables connected(String pluginId) {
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

  /** Returns whether a plugin is of a kind, such as "journal", and is used without its classes. */
  public boolean needsOnlySettings(String id, String kind, Use use) {
    return config.getString(id + ".class").equals(R2DBC_PLUGINS.get(kind))
        && obstacle(id, use).isEmpty();
  }

  /** Returns why a use must go through the plugin. */
  private Optional<String> obstacle(String id, Use use) {
    if (isR2dbc(id)) {
      R2dbcSettings settings = new R2dbcSettings(config, id);
      return settings
          .keyOfFurtherWrites()
          .filter(_ -> use == Use.WRITING)
          .map("it writes further columns or tables, because of "::concat)
          .or(() -> settings.obstacle(system.dynamicAccess().classLoader()));
    }
    String className = config.getString(id + ".class");
    if (!className.equals(JDBC + "state.JdbcDurableStateStoreProvider") && !knowsDao(config, id)) {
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
        : Optional.of(
            "its database is " + database.product() + ", and not PostgreSQL, MariaDB or H2");
  }

  /** Returns a warning for each plugin through which a copy has passed objects instead of bytes. */
  public List<String> warnings(Use use, Copied copied) {
    return Stream.of(
            warning(PluginKind.JOURNAL, "events", copied.events(), use),
            warning(PluginKind.SNAPSHOTS, "snapshots", copied.snapshots(), use),
            warning(PluginKind.STATES, "states", copied.states(), use))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<String> warning(PluginKind kind, String what, long count, Use use) {
    return idsOf(kind).stream()
        .filter(_ -> count > 0)
        .findFirst()
        .flatMap(id ->
            obstacle(id, use)
                .map(why ->
                    "%s were serialized again, which drops each stored field that their classes lack. They went through %s, as %s"
                        .formatted(what, id, why)));
  }

  @Override
  public synchronized void close() {
    open.values().forEach(tables -> tables.database().close());
  }
}
