package io.troupe.sharding.internal.migration.tables;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Properties;
import java.util.Queue;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.ExtendedActorSystem;

/**
 * The tables of one plugin of {@code pekko-persistence-r2dbc} on PostgreSQL, for reading. Each is a
 * subquery that gives its columns the keys that a {@link Table} uses.
 */
final class R2dbcTables implements PluginTables {
  private static final String MICROS = "(EXTRACT(EPOCH FROM db_timestamp) * 1000000)::bigint";
  private static final String METADATA =
      """
      meta_ser_id AS "metaSerId", meta_ser_manifest AS "metaSerManifest", meta_payload AS "metaPayload"
      """;

  private final R2dbcSettings settings;
  private final Database database;

  R2dbcTables(ExtendedActorSystem system, String pluginId, R2dbcSettings settings) {
    this.settings = settings;
    try {
      Driver driver =
          Class.forName(R2dbcSettings.DRIVER, true, system.dynamicAccess().classLoader())
              .asSubclass(Driver.class)
              .getConstructor()
              .newInstance();
      String url = settings.jdbcUrl();
      Properties properties = settings.jdbcProperties();
      Optional<RootCertificate> root = RootCertificate.extract(system, properties);
      this.database =
          new Database(
              pluginId, new Pool(driver, url, properties, root, new ConcurrentLinkedQueue<>()));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(R2dbcSettings.DRIVER + " cannot be loaded: " + e, e);
    }
  }

  /** Has no more connections than the {@link Database} uses at once. */
  private record Pool(
      Driver driver,
      String url,
      Properties properties,
      Optional<RootCertificate> root,
      Queue<Connection> idle)
      implements Database.Connections {
    @Override
    public Connection take() throws SQLException {
      Connection open = idle.poll();
      return open != null ? open : driver.connect(url, properties);
    }

    @Override
    public void giveBack(Connection connection) {
      idle.add(connection);
    }

    @Override
    public void close() throws SQLException {
      try {
        for (Connection connection : idle) {
          connection.close();
        }
      } finally {
        root.ifPresent(RootCertificate::delete);
      }
    }
  }

  @Override
  public Database database() {
    return database;
  }

  @Override
  public EventTable events() {
    return new R2dbcEventTable(
        table(
            """
            SELECT persistence_id AS "persistenceId", seq_nr AS "sequenceNumber", deleted, writer, tags,
              db_timestamp, %1$s AS "ordering", %1$s / 1000 AS "writeTimestamp",
              adapter_manifest AS "adapterManifest", event_ser_id AS "eventSerId",
              event_ser_manifest AS "eventSerManifest", %2$s AS "eventPayload", %3$s
            FROM %4$s
            """
                .formatted(MICROS, bytesOf("event_payload"), METADATA, settings.table())),
        settings);
  }

  @Override
  public SnapshotTable snapshots() {
    return new SnapshotTable(
        table(
            """
            SELECT persistence_id AS "persistenceId", seq_nr AS "sequenceNumber",
              write_timestamp AS created, ser_id AS "snapshotSerId",
              ser_manifest AS "snapshotSerManifest", %s AS "snapshotPayload", %s
            FROM %s
            """
                .formatted(bytesOf("snapshot"), METADATA, settings.table())));
  }

  /** The plugin looks for a type that has a table of its own only in that table. */
  @Override
  public StateTable states() {
    StringJoiner all = new StringJoiner(" UNION ALL ");
    StringJoiner others = new StringJoiner(" AND ").setEmptyValue("TRUE");
    settings
        .customTables()
        .forEach((type, table) -> {
          String literal = "'" + type.replace("'", "''") + "'";
          all.add(statesIn(table, "entity_type = " + literal));
          others.add("entity_type <> " + literal);
        });
    return new StateTable(table(all.add(statesIn(settings.table(), others.toString())).toString()));
  }

  /** A deleted state has the serializer id 0. A state has at most one tag. */
  private String statesIn(String table, String condition) {
    return """
    SELECT persistence_id AS "persistenceId", revision, tags[1] AS tag,
      %s / 1000 AS "stateTimestamp", NULLIF(state_ser_id, 0) AS "stateSerId",
      state_ser_manifest AS "stateSerManifest", %s AS "statePayload"
    FROM %s WHERE %s
    """
        .formatted(MICROS, bytesOf("state_payload"), table, condition);
  }

  private String bytesOf(String column) {
    return settings.hasJsonPayloads() ? "convert_to(" + column + "::text, 'UTF8')" : column;
  }

  private Table table(String query) {
    return new Table(database, "(" + query + ")", UnaryOperator.identity());
  }
}
