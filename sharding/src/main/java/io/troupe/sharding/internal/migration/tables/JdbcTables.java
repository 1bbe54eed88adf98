package io.troupe.sharding.internal.migration.tables;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.internal.migration.tables.JdbcEventTable.TagKey;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import org.apache.pekko.actor.ExtendedActorSystem;

/**
 * The tables of one plugin of {@code pekko-persistence-jdbc}, with the names and the connections
 * that its settings give. The plugin is no dependency of this library, so it is called by name.
 */
final class JdbcTables implements PluginTables {
  /** A pool that is not shared serves this copy alone, and needs fewer than the default of 20. */
  private static final Config SMALL_POOL =
      ConfigFactory.parseString(
          "slick.db { numThreads = %1$s, maxConnections = %1$s, minConnections = 1 }"
              .formatted(Database.MAX_CONNECTIONS));

  private final Config plugin;
  private final Database database;

  JdbcTables(ExtendedActorSystem system, String pluginId) {
    this.plugin = system.settings().config().getConfig(pluginId);
    try {
      Class<?> id =
          Class.forName(
              Tables.JDBC + "db.SlickExtension$", true, system.dynamicAccess().classLoader());
      Object extension =
          ((org.apache.pekko.actor.ExtensionId<?>) id.getField("MODULE$").get(null)).apply(system);
      Object slick =
          extension
              .getClass()
              .getMethod("database", Config.class)
              .invoke(extension, SMALL_POOL.withFallback(plugin));
      this.database = new Database(pluginId, new Pool(slick));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "the database of "
              + pluginId
              + " cannot be reached: "
              + Objects.requireNonNullElse(e.getCause(), e),
          e);
    }
  }

  /** The connections of the plugin's {@code SlickDatabase}. */
  private record Pool(Object slick) implements Database.Connections {
    @Override
    public Connection take() throws SQLException {
      return (Connection) call(call(call(slick, "database"), "source"), "createConnection");
    }

    @Override
    public void giveBack(Connection connection) throws SQLException {
      connection.close();
    }

    @Override
    public void close() throws SQLException {
      if ((Boolean) call(slick, "allowShutdown")) {
        call(call(slick, "database"), "close");
      }
    }

    private static Object call(Object target, String method) throws SQLException {
      try {
        return target.getClass().getMethod(method).invoke(target);
      } catch (ReflectiveOperationException e) {
        throw e.getCause() instanceof SQLException cause
            ? cause
            : new SQLException(Objects.requireNonNullElse(e.getCause(), e));
      }
    }
  }

  @Override
  public Database database() {
    return database;
  }

  @Override
  public EventTable events() {
    return isLegacy()
        ? new LegacyTables.Events(table("legacy_journal"), plugin.getString("tagSeparator"))
        : new JdbcEventTable(table("event_journal"), table("event_tag"), tagKey());
  }

  private boolean isLegacy() {
    return plugin.getString("dao").contains(".legacy.");
  }

  /** A table whose primary key has the sequence number has no index of the orderings. */
  private TagKey tagKey() {
    Config tags = plugin.getConfig("tables.event_tag");
    if (!tags.hasPath("legacy-tag-key")) {
      return TagKey.ORDERING;
    } else if (!tags.getBoolean("legacy-tag-key")) {
      return TagKey.NUMBER;
    }
    String name = tags.getString("tableName");
    String number = tags.getString("columnNames.sequenceNumber");
    return database.fetch(Database.Mode.READ, it -> it.isInPrimaryKey(schemaOf(tags), name, number))
        ? TagKey.NUMBER_AND_ORDERING
        : TagKey.ORDERING_AND_NUMBER;
  }

  @Override
  public SnapshotTable snapshots() {
    return isLegacy()
        ? new LegacyTables.Snapshots(table("legacy_snapshot"))
        : new SnapshotTable(table("snapshot"));
  }

  @Override
  public StateTable states() {
    return new StateTable(table("durable_state"));
  }

  private Table table(String key) {
    Config names = plugin.getConfig("tables." + key);
    Config columns = names.getConfig("columnNames");
    String schema = schemaOf(names).isEmpty() ? "" : database.quoted(schemaOf(names)) + ".";
    return new Table(
        database,
        schema,
        database.quoted(names.getString("tableName").strip()),
        column -> columns.getString(column).strip());
  }

  private static String schemaOf(Config names) {
    return names.hasPath("schemaName") ? names.getString("schemaName").strip() : "";
  }
}
