package io.troupe.sharding.internal.migration.tables;

import io.troupe.sharding.internal.migration.tables.Database.Mode;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import troupe.shaded.protobuf.ByteString;

/**
 * The names of one table. Statements name a column by its key in the settings of {@code
 * pekko-persistence-jdbc}, in braces. Queries give the table the alias {@code e}.
 *
 * @param schema empty, or the schema as SQL has it, with its dot
 * @param name as it stands after the schema
 * @param columns gives the name of the column with a key
 */
record Table(Database database, String schema, String name, UnaryOperator<String> columns) {
  private static final Pattern KEY = Pattern.compile("\\{(\\w+)}");

  /** A larger payload gets a query of its own, which bounds the size of the fetched rows. */
  private static final int MAX_BYTES_IN_ROW = 8 << 10;

  /** The value of a column that the database works out. */
  record Expression(String sql, List<Object> values) {}

  /** Puts names in the place of {@code {table}} and of the keys of columns. */
  String sql(String template) {
    return KEY.matcher(template)
        .replaceAll(key ->
            Matcher.quoteReplacement(
                key.group(1).equals("table")
                    ? schema + name
                    : database.quoted(columns.apply(key.group(1)))));
  }

  static String literal(String text) {
    return "'" + text.replace("'", "''") + "'";
  }

  /** Returns this table for triggers that note the id of a row, and the number in a column. */
  Watched watchedBy(String number) {
    return new Watched(
        schema,
        name,
        sql("{persistenceId}"),
        row -> sql("SELECT %1$s.{persistenceId}, %1$s.{%2$s}".formatted(row, number)));
  }

  /** Runs a query in a transaction of its own. */
  void query(String template, Consumer<Transaction.Row> each, Object... values) {
    database.read(transaction -> transaction.query(sql(template), each, values));
  }

  /** Runs a query whose payloads, also those that {@link #payload} fetches, are of one moment. */
  void queryPayloads(String template, Consumer<Transaction.Row> each, Object... values) {
    database.guarded(Mode.SNAPSHOT, transaction -> transaction.query(sql(template), each, values));
  }

  void write(Consumer<Transaction> work) {
    database.write(work);
  }

  /** Returns the number that a query gives in a transaction of its own; 0 if it gives none. */
  long number(String template, Object... values) {
    return database.fetch(Mode.READ, transaction -> transaction.number(sql(template), values));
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
  String objectColumns(String kind) {
    return "e.{%1$sPayload} IS NOT NULL AND e.{%1$sSerId} IS NOT NULL, e.{%1$sSerId}, e.{%1$sSerManifest}, %2$s"
        .formatted(kind, payloadColumn(kind + "Payload"));
  }

  /** Returns the column that {@link #payload} reads. */
  String payloadColumn(String key) {
    return database.nestsQueries()
        ? "CASE WHEN OCTET_LENGTH(e.{%1$s}) <= %2$s THEN e.{%1$s} END"
            .formatted(key, MAX_BYTES_IN_ROW)
        : "e.{" + key + "}";
  }

  /**
   * Reads a stored object.
   *
   * @param first the place of the first of its {@link #objectColumns}
   */
  Optional<Serialized> object(Transaction.Row row, String kind, int first) {
    if (!row.flag(first)) {
      return Optional.empty();
    }
    return Optional.of(
        Serialized.newBuilder()
            .setSerializerId((int) row.number(first + 1))
            .setManifest(row.text(first + 2))
            .setPayload(payload(row, kind + "Payload", first + 3))
            .build());
  }

  /** Reads from a row that begins with the persistence id and the sequence number or revision. */
  ByteString payload(Transaction.Row row, String key, int column) {
    List<ByteString> found = new ArrayList<>(row.bytes(column).stream().toList());
    if (found.isEmpty()) {
      String number = key.startsWith("state") ? "revision" : "sequenceNumber";
      String query =
          sql(
              "SELECT e.{%s} FROM {table} e WHERE e.{persistenceId} = ? AND e.{%s} = ?"
                  .formatted(key, number));
      row.transaction()
          .query(query, it -> it.bytes(1).ifPresent(found::add), row.text(1), row.number(2));
    }
    return found.stream()
        .findFirst()
        .orElseThrow(() ->
            new IllegalStateException(
                "a row of " + name + " has gone while it was read: copy again"));
  }

  /** Returns the values of an object's columns by their keys, in a map that takes further ones. */
  static SortedMap<String, Object> valuesOf(String kind, Serialized object) {
    return new TreeMap<>(
        Map.of(
            kind + "SerId", object.getSerializerId(),
            kind + "SerManifest", object.getManifest(),
            kind + "Payload", object.getPayload().toByteArray()));
  }

  /**
   * Inserts rows in their order. The columns whose keys are not in a map get their defaults. Rows
   * with the same columns that follow each other go together.
   */
  void insert(Transaction transaction, List<SortedMap<String, Object>> rows) {
    List<Object[]> alike = new ArrayList<>();
    for (int at = 0; at < rows.size(); at++) {
      SortedMap<String, Object> row = rows.get(at);
      List<Expression> values =
          row.values().stream()
              .map(it -> it instanceof Expression own ? own : new Expression("?", List.of(it)))
              .toList();
      alike.add(values.stream().flatMap(it -> it.values().stream()).toArray());
      if (at + 1 == rows.size() || !rows.get(at + 1).keySet().equals(row.keySet())) {
        transaction.updateAll(
            sql("INSERT INTO {table} ({%s}) VALUES ".formatted(String.join("}, {", row.keySet())))
                + values.stream().map(Expression::sql).collect(Collectors.joining(", ", "(", ")")),
            alike);
        alike.clear();
      }
    }
  }

  /** Returns false only if the database says that it has no such table. */
  boolean exists() {
    try {
      number("SELECT 1 FROM {table} e WHERE 1 = 0");
      return true;
    } catch (DatabaseFailure failure) {
      if (failure.is(DatabaseFailure.Cause.NO_TABLE)) {
        return false;
      }
      throw failure;
    }
  }
}
