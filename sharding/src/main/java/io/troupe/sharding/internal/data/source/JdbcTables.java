package io.troupe.sharding.internal.data.source;

import com.typesafe.config.Config;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.apache.pekko.actor.ActorSystem;

/**
 * Reads the tables of one plugin of {@code pekko-persistence-jdbc}, over a connection that the
 * plugin's own settings give. The plugin is no dependency of this library, so it is called by name.
 */
final class JdbcTables implements AutoCloseable {
  static final String PACKAGE = "org.apache.pekko.persistence.jdbc.";
  private static final int ROWS_AT_ONCE = 5_000;

  interface RowListener {
    void found(ResultSet row) throws SQLException;
  }

  private final String pluginId;
  private final Config plugin;
  private final Object slick;
  private final Connection connection;
  private final String quote;

  JdbcTables(ActorSystem system, String pluginId) {
    this.pluginId = pluginId;
    this.plugin = system.settings().config().getConfig(pluginId);
    try {
      Class<?> id = OtherPlugins.load(system, pluginId, PACKAGE + "db.SlickExtension$");
      Object extension =
          ((org.apache.pekko.actor.ExtensionId<?>) id.getField("MODULE$").get(null)).apply(system);
      this.slick =
          extension.getClass().getMethod("database", Config.class).invoke(extension, plugin);
    } catch (ReflectiveOperationException e) {
      throw failure(e);
    }
    try {
      this.connection =
          (Connection) call(call(call(slick, "database"), "source"), "createConnection");
      this.quote = connection.getMetaData().getIdentifierQuoteString();
      connection.setAutoCommit(false); // or PostgreSQL's driver loads all rows at once
    } catch (ReflectiveOperationException | SQLException e) {
      closePool();
      throw failure(e);
    }
  }

  private static Object call(Object target, String method) throws ReflectiveOperationException {
    return target.getClass().getMethod(method).invoke(target);
  }

  private IllegalStateException failure(Exception e) {
    Throwable cause = e instanceof java.lang.reflect.InvocationTargetException ? e.getCause() : e;
    return new IllegalStateException("the tables of " + pluginId + " cannot be read: " + cause, e);
  }

  /** Returns whether the plugin's settings have this key below {@code tables}. */
  boolean has(String key) {
    return plugin.hasPath("tables." + key);
  }

  /** Returns the name of a table for a query. */
  String table(String key) {
    String schema = has(key + ".schemaName") ? setting(key + ".schemaName") : "";
    return (schema.isEmpty() ? "" : quoted(schema) + ".") + quoted(setting(key + ".tableName"));
  }

  String column(String table, String key) {
    return quoted(setting(table + ".columnNames." + key));
  }

  String setting(String key) {
    return plugin.getString("tables." + key).strip();
  }

  private String quoted(String name) {
    return quote + name.replace(quote, quote + quote) + quote;
  }

  void query(String sql, RowListener each) {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setFetchSize(ROWS_AT_ONCE);
      try (ResultSet rows = statement.executeQuery()) {
        while (rows.next()) {
          each.found(rows);
        }
      }
      connection.rollback(); // so that the next query sees what is new
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  @Override
  public void close() {
    try {
      connection.close();
    } catch (SQLException e) {
      throw failure(e);
    } finally {
      closePool();
    }
  }

  private void closePool() {
    try {
      if ((Boolean) call(slick, "allowShutdown")) {
        ((AutoCloseable) call(slick, "database")).close();
      }
    } catch (Exception e) {
      throw failure(e);
    }
  }
}
