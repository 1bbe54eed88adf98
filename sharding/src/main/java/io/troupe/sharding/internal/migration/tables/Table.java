package io.troupe.sharding.internal.migration.tables;

import io.troupe.sharding.internal.proto.serialized.Serialized;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import troupe.shaded.protobuf.ByteString;

/**
 * The names of one table. Statements name a column by its key in the settings of {@code
 * pekko-persistence-jdbc}, in braces. Queries give the table the alias {@code e}.
 *
 * @param name as it stands after FROM
 * @param columns gives the name of the column with a key
 */
record Table(Database database, String name, UnaryOperator<String> columns) {
  private static final Pattern KEY = Pattern.compile("\\{(\\w+)}");

  /** A larger payload gets a query of its own, which bounds the size of the fetched rows. */
  private static final int MAX_BYTES_IN_ROW = 8 << 10;

  /** Puts names in the place of {@code {table}} and of the keys of columns. */
  String sql(String template) {
    return KEY.matcher(template)
        .replaceAll(key ->
            Matcher.quoteReplacement(
                key.group(1).equals("table")
                    ? name
                    : database.quoted(columns.apply(key.group(1)))));
  }

  /** Runs a query in a transaction of its own. */
  void query(String template, Consumer<Transaction.Row> each, Object... values) {
    database.run(transaction -> transaction.query(sql(template), each, values));
  }

  /** Returns the number that a query gives in a transaction of its own; 0 if it gives none. */
  long number(String template, Object... values) {
    long[] found = {0};
    query(template, row -> found[0] = row.number(1), values);
    return found[0];
  }

  /** Returns the condition that the persistence id begins with one of so many parameters. */
  static String idBeginsWithOneOf(int count) {
    return String.join(" OR ", Collections.nCopies(count, "POSITION(? IN e.{persistenceId}) = 1"));
  }

  /**
   * Returns the four columns that {@link #object} reads.
   *
   * @param kind begins the keys of the object's columns, such as "event" or "meta"
   */
  static String objectColumns(String kind) {
    return ("e.{%1$sPayload} IS NOT NULL AND e.{%1$sSerId} IS NOT NULL, e.{%1$sSerId},"
            + " e.{%1$sSerManifest}, CASE WHEN OCTET_LENGTH(e.{%1$sPayload}) <= %2$s THEN"
            + " e.{%1$sPayload} END")
        .formatted(kind, MAX_BYTES_IN_ROW);
  }

  /**
   * Reads a stored object from a row whose first columns are the persistence id and the sequence
   * number or revision.
   *
   * @param first the place of the first of its {@link #objectColumns}
   */
  Optional<Serialized> object(
      Transaction transaction, Transaction.Row row, String kind, int first) {
    if (!row.flag(first)) {
      return Optional.empty();
    }
    return Optional.of(
        Serialized.newBuilder()
            .setSerializerId((int) row.number(first + 1))
            .setManifest(row.text(first + 2))
            .setPayload(row.bytes(first + 3).orElseGet(() -> largePayload(transaction, row, kind)))
            .build());
  }

  private ByteString largePayload(Transaction transaction, Transaction.Row row, String kind) {
    List<ByteString> found = new ArrayList<>();
    transaction.query(
        sql(
            "SELECT e.{%sPayload} FROM {table} e WHERE e.{persistenceId} = ? AND e.{%s} = ?"
                .formatted(kind, kind.equals("state") ? "revision" : "sequenceNumber")),
        large -> large.bytes(1).ifPresent(found::add),
        row.text(1),
        row.number(2));
    if (found.isEmpty()) {
      throw new IllegalStateException(
          "a row of " + name + " has gone while it was read: copy again");
    }
    return found.getFirst();
  }

  /** Returns the values of an object's columns by their keys, in a map that takes further ones. */
  static SortedMap<String, Object> valuesOf(String kind, Serialized object) {
    return new TreeMap<>(
        Map.of(
            kind + "SerId",
            object.getSerializerId(),
            kind + "SerManifest",
            object.getManifest(),
            kind + "Payload",
            object.getPayload().toByteArray()));
  }

  /** Inserts a row. The columns whose keys are not in the map get their defaults. */
  void insert(Transaction transaction, Map<String, Object> values) {
    transaction.update(insertOf(values.keySet()), values.values().toArray());
  }

  /**
   * Inserts rows in their order. Those with the same columns that follow each other go together.
   */
  void insertAll(Transaction transaction, List<SortedMap<String, Object>> rows) {
    List<Object[]> alike = new ArrayList<>();
    for (int at = 0; at < rows.size(); at++) {
      Set<String> keys = rows.get(at).keySet();
      alike.add(rows.get(at).values().toArray());
      if (at + 1 == rows.size() || !rows.get(at + 1).keySet().equals(keys)) {
        transaction.updateAll(insertOf(keys), alike);
        alike.clear();
      }
    }
  }

  private String insertOf(Set<String> keys) {
    return sql(
        "INSERT INTO {table} ({%s}) VALUES (%s)"
            .formatted(
                String.join("}, {", keys),
                String.join(", ", Collections.nCopies(keys.size(), "?"))));
  }

  /** Returns false only if the database says that it has no such table. */
  boolean exists() {
    try {
      number("SELECT 1 FROM {table} e WHERE 1 = 0");
      return true;
    } catch (IllegalStateException failed) {
      if (failed.getCause() instanceof SQLException cause
          && String.valueOf(cause.getSQLState()).matches("42P01|42S0[234]")) {
        return false;
      }
      throw failed;
    }
  }
}
