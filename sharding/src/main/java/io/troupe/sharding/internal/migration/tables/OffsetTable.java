package io.troupe.sharding.internal.migration.tables;

import com.typesafe.config.Config;
import io.troupe.persistence.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The offsets of the class {@code Sequence} that Pekko Projections keeps. All methods block. */
public record OffsetTable(Table table) {
  static final int MAX_ROWS = 10_000;

  /** The offset of one worker of a projection. */
  public record Worker(String projection, String key, long offset) {
    /** Returns the name by which an operator knows it. */
    public String name() {
      return projection + "/" + key;
    }
  }

  /** Returns the tables that the settings for JDBC and Slick name, if this database has them. */
  static List<OffsetTable> in(Database database, Config config) {
    Map<String, Table> byName = new TreeMap<>();
    modulesIn(config)
        .map(module -> tableOf(database, module))
        .forEach(table -> byName.putIfAbsent(table.sql("{table}"), table));
    return byName.values().stream().filter(Table::exists).map(OffsetTable::new).toList();
  }

  /** Returns whether the application has a module of Pekko Projections that keeps such a table. */
  public static boolean isConfigured(Config config) {
    return modulesIn(config).findAny().isPresent();
  }

  private static Stream<Config> modulesIn(Config config) {
    return Stream.of("pekko.projection.jdbc", "pekko.projection.slick")
        .filter(section -> config.hasPath(section + ".offset-store.table"))
        .map(config::getConfig);
  }

  /** The module for JDBC changes the case of the names of its table, by its dialect. */
  private static Table tableOf(Database database, Config module) {
    Config names = module.getConfig("offset-store");
    String dialect = module.hasPath("dialect") ? module.getString("dialect") : "";
    boolean isLowerCase =
        !dialect.equals("oracle-dialect")
            && (!names.hasPath("use-lowercase-schema") || names.getBoolean("use-lowercase-schema"));
    Function<String, String> quoted =
        name ->
            database.quoted(
                switch (dialect) {
                  case "oracle-dialect" -> name.toUpperCase(Locale.ROOT);
                  case "postgres-dialect", "h2-dialect" ->
                      isLowerCase ? name.toLowerCase(Locale.ROOT) : name;
                  default -> name;
                });
    String schema = names.hasPath("schema") ? names.getString("schema").strip() : "";
    return new Table(
        database,
        schema.isEmpty() ? "" : quoted.apply(schema) + ".",
        quoted.apply(names.getString("table")),
        column -> isLowerCase ? column : column.toUpperCase(Locale.ROOT));
  }

  /** Returns a table for a trigger that refuses the rows with a condition, by their workers. */
  static Watched watched(Table table, String condition) {
    String worker = table.sql("NEW.{projection_name}, '/', NEW.{projection_key}");
    return new Watched(table.schema(), table.name(), worker, _ -> table.sql(condition));
  }

  /** An offset of Troupe has more than twelve digits. */
  Watched watched() {
    return watched(table, "NEW.{manifest} = 'SEQ' AND LENGTH(NEW.{current_offset}) <= 12");
  }

  public List<Worker> workers() {
    return workers(table, "{current_offset} FROM {table} e WHERE {manifest} = 'SEQ'");
  }

  static List<Worker> workers(Table table, String offsetAndRest) {
    List<Worker> workers = new ArrayList<>();
    table.query(
        "SELECT DISTINCT {projection_name}, {projection_key}, " + offsetAndRest + " ORDER BY 1, 2",
        row -> {
          if (workers.size() == MAX_ROWS) {
            throw new IllegalStateException(
                table.name() + " has more than " + MAX_ROWS + " workers");
          }
          workers.add(new Worker(row.text(1), row.text(2), Long.parseLong(row.text(3))));
        });
    return workers;
  }

  /** Gives a worker another offset, and fails if the worker has moved on meanwhile. */
  public void set(Worker worker, long offset) {
    String sql =
        "UPDATE {table} SET {current_offset} = ? WHERE {projection_name} = ? AND {projection_key} ="
            + " ? AND {current_offset} = ?";
    table.write(transaction -> {
      String from = Long.toString(worker.offset());
      Object[] values = {Long.toString(offset), worker.projection(), worker.key(), from};
      if (transaction.update(table.sql(sql), values) == 0) {
        throw new IllegalStateException(
            "the worker " + Printable.of(worker.name()) + " still stores offsets");
      }
    });
  }
}
