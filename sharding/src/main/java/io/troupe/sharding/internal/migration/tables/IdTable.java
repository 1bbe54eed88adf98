package io.troupe.sharding.internal.migration.tables;

import java.util.List;

/** The table of one plugin, whose rows belong to persistence ids. Thread-safe; methods block. */
public abstract class IdTable {
  final Table table;

  IdTable(Table table) {
    this.table = table;
  }

  public String pluginId() {
    return table.database().pluginId();
  }

  public NameColumn ids() {
    return new NameColumn(table, "persistenceId");
  }

  public boolean exists() {
    return table.exists();
  }

  public boolean has(String id) {
    return table.number("SELECT COUNT(*) FROM {table} e WHERE {persistenceId} = ?", id) > 0;
  }

  /** Returns whether a row has an id with this beginning. Only if its rows can be read. */
  public boolean hasAny(String beginning) {
    return table.number(
            "SELECT 1 FROM {table} e WHERE " + Table.idBeginsWithOneOf(1) + " LIMIT 1", beginning)
        > 0;
  }

  /** Returns the table into which the rows of an id are written. */
  Table target(String id) {
    return table;
  }

  /** Returns the tables that have its rows. */
  List<Watched> watched() {
    return List.of(target("").watchedBy("sequenceNumber"));
  }
}
