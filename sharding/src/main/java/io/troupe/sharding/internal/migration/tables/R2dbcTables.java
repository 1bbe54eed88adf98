package io.troupe.sharding.internal.migration.tables;

import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Queue;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.ExtendedActorSystem;

/**
 * The tables of one plugin of {@code pekko-persistence-r2dbc} on PostgreSQL. Each is read as a
 * subquery that gives its columns the keys that a {@link Table} uses.
 */
final class R2dbcTables implements PluginTables {
  private static final String MICROS = "(EXTRACT(EPOCH FROM db_timestamp) * 1000000)::bigint";

  /** The names of the columns by their keys, where they are not the keys in snake case. */
  private static final Map<String, String> COLUMNS =
      Map.ofEntries(
          Map.entry("sequenceNumber", "seq_nr"),
          Map.entry("created", "write_timestamp"),
          Map.entry("snapshotSerId", "ser_id"),
          Map.entry("snapshotSerManifest", "ser_manifest"),
          Map.entry("snapshotPayload", "snapshot"));

  private static final String METADATA = " metaSerId metaSerManifest metaPayload";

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
    String keys = "sequenceNumber deleted writer tags adapterManifest" + METADATA;
    String times = "%1$s AS ordering, %1$s / 1000 AS \"writeTimestamp\"".formatted(MICROS);
    return new R2dbcEventTable(
        view(select("event", keys, times, settings.table())), this, settings);
  }

  @Override
  public SnapshotTable snapshots() {
    return new SnapshotTable(
        view(select("snapshot", "sequenceNumber created" + METADATA, "0", settings.table()))) {
      @Override
      Table target(String id) {
        return tableOf(id);
      }

      @Override
      boolean keepsOnlyOne() {
        return true;
      }

      @Override
      SortedMap<String, Object> rowOf(String id, Snapshot snapshot) {
        return completed(id, "snapshot", super.rowOf(id, snapshot));
      }
    };
  }

  /** The plugin looks for a type that has a table of its own only in that table. */
  @Override
  public StateTable states() {
    StringJoiner all = new StringJoiner(" UNION ALL ");
    StringJoiner others = new StringJoiner(" AND ").setEmptyValue("TRUE");
    settings
        .customTables()
        .forEach((type, table) -> {
          all.add(statesIn(table, "entity_type = " + Table.literal(type)));
          others.add("entity_type <> " + Table.literal(type));
        });
    return new StateTable(view(all.add(statesIn(settings.table(), others.toString())).toString())) {
      @Override
      Table target(String id) {
        return tableOf(id);
      }

      @Override
      List<Watched> watched() {
        return Stream.concat(Stream.of(settings.table()), settings.customTables().values().stream())
            .distinct()
            .map(name -> named(name).watchedBy("revision"))
            .toList();
      }

      @Override
      Optional<SortedMap<String, Object>> rowOf(String id, StateRecord state) {
        SortedMap<String, Object> row =
            completed(id, "state", Table.valuesOf("state", state.getState()));
        return Optional.of(
            stamped(row, state.getTag().isEmpty() ? List.of() : List.of(state.getTag())));
      }
    };
  }

  /** A state has at most one tag. */
  private String statesIn(String table, String condition) {
    String more = "tags[1] AS tag, " + MICROS + " / 1000 AS \"stateTimestamp\"";
    return select("state", "revision", more, table) + " WHERE " + condition;
  }

  /** A row that marks a deletion has the serializer id 0. */
  private String select(String kind, String keys, String more, String table) {
    String payload = columnOf(kind + "Payload");
    return "SELECT %s, %s, NULLIF(%s, 0) AS \"%sSerId\", %s AS \"%sPayload\" FROM %s"
        .formatted(
            Stream.of(("persistenceId " + kind + "SerManifest " + keys).split(" ", -1))
                .map(key -> columnOf(key) + " AS \"" + key + "\"")
                .collect(Collectors.joining(", ")),
            more,
            columnOf(kind + "SerId"),
            kind,
            settings.hasJsonPayloads() ? "convert_to(" + payload + "::text, 'UTF8')" : payload,
            kind,
            table);
  }

  private static String columnOf(String key) {
    return COLUMNS.getOrDefault(key, key.replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT));
  }

  private Table view(String query) {
    return new Table(database, "", "(" + query + ")", UnaryOperator.identity());
  }

  /** Returns a table by its name, which may have a schema. */
  Table named(String name) {
    int dot = name.lastIndexOf('.') + 1;
    return new Table(database, name.substring(0, dot), name.substring(dot), R2dbcTables::columnOf);
  }

  Table tableOf(String id) {
    return named(settings.customTables().getOrDefault(EntityTypes.of(id), settings.table()));
  }

  /** Adds the slice and the type to a row, and gives its payload the type of the column. */
  SortedMap<String, Object> completed(String id, String kind, SortedMap<String, Object> row) {
    row.putAll(Map.of("slice", EntityTypes.sliceOf(id), "entityType", EntityTypes.of(id)));
    if (settings.hasJsonPayloads()) {
      String json = "COALESCE(NULLIF(convert_from(?, 'UTF8'), ''), '{}')::json";
      row.computeIfPresent(
          kind + "Payload", (_, bytes) -> new Table.Expression(json, List.of(bytes)));
    }
    return row;
  }

  /** Adds the tags, and the time by which the plugin's live queries find a row. */
  static SortedMap<String, Object> stamped(SortedMap<String, Object> row, List<String> tags) {
    row.put("dbTimestamp", new Table.Expression("clock_timestamp()", List.of()));
    if (!tags.isEmpty()) {
      row.put(
          "tags",
          new Table.Expression("?", Collections.singletonList(tags.toArray(String[]::new))));
    }
    return row;
  }
}
