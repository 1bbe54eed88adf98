package io.troupe.sharding.internal.migration.tables;

import java.util.Locale;
import java.util.function.UnaryOperator;

/**
 * A table that gets a migration's triggers.
 *
 * @param schema empty, or the schema as SQL has it, with its dot
 * @param name as SQL has it
 * @param key the first column of its primary key; of a table of offsets, the parts of a worker's
 *     name
 * @param forRow gets OLD or NEW. For a plugin's table, it returns the query of the persistence id
 *     and the sequence number that such a row belongs to. For a table of offsets, it returns the
 *     condition that the row has an offset of the database
 */
record Watched(String schema, String name, String key, UnaryOperator<String> forRow) {
  /** Names in PostgreSQL have up to 63 bytes, and those of Troupe get a beginning and an end. */
  private static final int MAX_NAME = 40;

  String table() {
    return schema + name;
  }

  /** Returns the name, without the schema, of what Troupe makes for this table. */
  String own() {
    String plain = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_]", "");
    return plain.length() <= MAX_NAME
        ? "troupe_" + plain
        : "troupe_" + plain.substring(0, MAX_NAME - 8) + Integer.toHexString(name.hashCode());
  }

  /** Returns the same with the schema, and with an ending. */
  String own(String ending) {
    return schema + own() + ending;
  }
}
