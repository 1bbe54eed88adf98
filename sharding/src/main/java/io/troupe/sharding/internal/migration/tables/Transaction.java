package io.troupe.sharding.internal.migration.tables;

import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import troupe.shaded.protobuf.ByteString;
import troupe.shaded.protobuf.UnsafeByteOperations;

/** The statements of one transaction of a {@link Database}. Not thread-safe. */
final class Transaction {

  /** Carries a failure to the {@link Database}, which names the plugin. */
  static final class Failed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private Failed(SQLException reason) {
      super(reason);
    }

    SQLException reason() {
      return (SQLException) Objects.requireNonNull(getCause());
    }
  }

  /** The present row of a query. Columns count from 1. */
  final class Row {
    private final ResultSet rows;

    private Row(ResultSet rows) {
      this.rows = rows;
    }

    Transaction transaction() {
      return Transaction.this;
    }

    /** Returns the empty text for NULL. */
    String text(int column) {
      return call(() -> Objects.requireNonNullElse(rows.getString(column), ""));
    }

    /** Returns 0 for NULL. */
    long number(int column) {
      return call(() -> rows.getLong(column));
    }

    boolean flag(int column) {
      return call(() -> rows.getBoolean(column));
    }

    Optional<ByteString> bytes(int column) {
      return call(() -> Optional.ofNullable(rows.getBytes(column)))
          .map(UnsafeByteOperations::unsafeWrap);
    }
  }

  private interface Call<T> {
    T run() throws SQLException;
  }

  private final Connection connection;

  private final int rowsAtOnce;

  /**
   * @param hasSmallRows false if the rows of a query have payloads of any size
   */
  Transaction(Connection connection, boolean hasSmallRows) {
    this.connection = connection;
    this.rowsAtOnce = hasSmallRows ? 1_000 : 16;
  }

  private static <T> T call(Call<T> call) {
    try {
      return call.run();
    } catch (SQLException e) {
      throw new Failed(e);
    }
  }

  /** Passes on each row. The consumer may run further queries of this transaction. */
  void query(String sql, Consumer<Row> each, Object... values) {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      bind(statement, values);
      statement.setFetchSize(rowsAtOnce);
      try (ResultSet rows = statement.executeQuery()) {
        Row row = new Row(rows);
        while (rows.next()) {
          each.accept(row);
        }
      }
    } catch (SQLException e) {
      throw new Failed(e);
    }
  }

  /** Returns the number that a query gives; 0 if it gives none. */
  long number(String sql, Object... values) {
    long[] found = {0};
    query(sql, row -> found[0] = row.number(1), values);
    return found[0];
  }

  /** Returns the texts in the first column of a query. */
  List<String> texts(String sql, Object... values) {
    List<String> found = new ArrayList<>();
    query(sql, row -> found.add(row.text(1)), values);
    return found;
  }

  /** Returns the number of rows that a statement has met. */
  int update(String sql, Object... values) {
    return call(() -> {
      try (PreparedStatement statement = connection.prepareStatement(sql)) {
        bind(statement, values);
        return statement.executeUpdate();
      }
    });
  }

  /** Runs statements without parameters. */
  void execute(List<String> statements) {
    try (java.sql.Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    } catch (SQLException e) {
      throw new Failed(e);
    }
  }

  /** Runs a statement once for each row of values, in their order, and in few round trips. */
  void updateAll(String sql, List<Object[]> rows) {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (Object[] values : rows) {
        bind(statement, values);
        statement.addBatch();
      }
      statement.executeBatch();
    } catch (BatchUpdateException e) { // its own message shows the values of a row
      throw new Failed(Objects.requireNonNullElse(e.getNextException(), e));
    } catch (SQLException e) {
      throw new Failed(e);
    }
  }

  private static void bind(PreparedStatement statement, Object[] values) throws SQLException {
    for (int at = 0; at < values.length; at++) {
      statement.setObject(at + 1, values[at]);
    }
  }

  /**
   * Returns whether the primary key of a table has a column. Names are without quotes.
   *
   * @param schema empty for that of the connection
   */
  boolean isInPrimaryKey(String schema, String table, String column) {
    try (ResultSet key =
        connection
            .getMetaData()
            .getPrimaryKeys(null, schema.isEmpty() ? connection.getSchema() : schema, table)) {
      while (key.next()) {
        if (column.equals(key.getString("COLUMN_NAME"))) {
          return true;
        }
      }
      return false;
    } catch (SQLException e) {
      throw new Failed(e);
    }
  }
}
