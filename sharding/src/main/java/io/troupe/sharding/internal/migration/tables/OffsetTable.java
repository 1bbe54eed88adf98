package io.troupe.sharding.internal.migration.tables;

import com.typesafe.config.Config;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The offsets that Pekko Projections keeps through JDBC or Slick. All methods block. */
public final class OffsetTable {
  private static final int MAX_ROWS = 10_000;

  /** The offset of one worker of a projection. */
  public record Worker(String projection, String key, long offset) {}

  private final Table table;

  private OffsetTable(Table table) {
    this.table = table;
  }

  /** Returns the table that the settings of Pekko Projections name, if this database has it. */
  static Optional<OffsetTable> in(Database database, Config config) {
    return sectionsIn(config)
        .map(names -> tableOf(database, names))
        .filter(Table::exists)
        .findFirst()
        .map(OffsetTable::new);
  }

  /** Returns whether the application has a module of Pekko Projections that keeps such a table. */
  public static boolean isConfigured(Config config) {
    return sectionsIn(config).findAny().isPresent();
  }

  private static Stream<Config> sectionsIn(Config config) {
    return Stream.of("pekko.projection.jdbc.offset-store", "pekko.projection.slick.offset-store")
        .filter(section -> config.hasPath(section + ".table"))
        .map(config::getConfig);
  }

  private static Table tableOf(Database database, Config names) {
    boolean isLowerCase =
        !names.hasPath("use-lowercase-schema") || names.getBoolean("use-lowercase-schema");
    String schema = names.hasPath("schema") ? names.getString("schema").strip() : "";
    return new Table(
        database,
        (schema.isEmpty() ? "" : database.quoted(schema) + ".")
            + database.quoted(names.getString("table")),
        column -> isLowerCase ? column : column.toUpperCase(Locale.ROOT));
  }

  /** Returns the workers whose offsets are those of a journal. */
  public List<Worker> workers() {
    List<Worker> workers = new ArrayList<>();
    table.query(
        "SELECT {projection_name}, {projection_key}, {current_offset} FROM {table} e WHERE"
            + " {manifest} = 'SEQ' ORDER BY 1, 2",
        row -> {
          if (workers.size() == MAX_ROWS) {
            throw new IllegalStateException(
                table.name() + " has more than " + MAX_ROWS + " offsets");
          }
          workers.add(new Worker(row.text(1), row.text(2), Long.parseLong(row.text(3))));
        });
    return workers;
  }

  /**
   * Returns the SQL that gives a worker another offset. It has no effect if it is run again later.
   */
  public String statementFor(Worker worker, long offset) {
    return table
        .sql(
            "UPDATE {table} SET {current_offset} = '%s' WHERE {projection_name} = %s AND"
                + " {projection_key} = %s AND {current_offset} = '%s';")
        .formatted(offset, literal(worker.projection()), literal(worker.key()), worker.offset());
  }

  private static String literal(String text) {
    return "'" + text.replace("'", "''") + "'";
  }
}
