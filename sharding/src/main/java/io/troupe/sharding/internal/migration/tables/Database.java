package io.troupe.sharding.internal.migration.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/** Runs transactions on the database of another plugin. Thread-safe; all methods block. */
final class Database implements AutoCloseable {
  static final int MAX_CONNECTIONS = 4;

  /** The database may sort a whole table before it sends the first row. */
  private static final Duration MAX_SILENCE = Duration.ofHours(1);

  /** A source of connections. Thread-safe. */
  interface Connections {
    Connection take() throws SQLException;

    /** Takes back a connection whose transaction has succeeded. Any other one is closed. */
    void giveBack(Connection connection) throws SQLException;

    void close() throws SQLException;
  }

  private record Product(String name, String quote) {}

  private final String pluginId;
  private final Connections connections;
  private final Semaphore turns = new Semaphore(MAX_CONNECTIONS);
  private final Product product;

  Database(String pluginId, Connections connections) {
    this.pluginId = pluginId;
    this.connections = connections;
    try (Connection first = connections.take()) {
      this.product =
          new Product(
              first.getMetaData().getDatabaseProductName(),
              first.getMetaData().getIdentifierQuoteString());
    } catch (SQLException e) {
      close();
      throw new IllegalStateException(
          "the database of " + pluginId + " cannot be reached: " + reasonOf(e), e);
    }
  }

  /** Returns the name of the product, such as MySQL. */
  String product() {
    return product.name();
  }

  private boolean isPostgres() {
    return product().equals("PostgreSQL");
  }

  /** Returns whether the statements that read and write payloads are made for this product. */
  boolean isServed() {
    return isPostgres() || product().equals("H2");
  }

  String quoted(String name) {
    String quote = product.quote();
    return quote + name.replace(quote, quote + quote) + quote;
  }

  /** Runs queries that see the tables as they are at one moment. Only if {@link #isServed}. */
  void readAtOneMoment(Consumer<Transaction> work) {
    run(transaction -> {
      if (isPostgres()) { // a setting of the session would outlive it behind a pool like
        // PgBouncer
        transaction.update("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ");
      } else {
        transaction.useRepeatableReads();
      }
      work.accept(transaction);
    });
  }

  /** Commits unless the work throws. The work must not begin another transaction. */
  void run(Consumer<Transaction> work) {
    turns.acquireUninterruptibly();
    try {
      runOn(connections.take(), work);
    } catch (SQLException e) {
      throw failure(e);
    } catch (Transaction.Failed e) {
      throw failure(e.reason());
    } finally {
      turns.release();
    }
  }

  private void runOn(Connection connection, Consumer<Transaction> work) throws SQLException {
    try {
      connection.setAutoCommit(false); // also keeps PostgreSQL's driver from loading all rows
      if (isPostgres() && connection.getNetworkTimeout() == 0) {
        connection.setNetworkTimeout(Runnable::run, (int) MAX_SILENCE.toMillis());
      }
      work.accept(new Transaction(connection));
      connection.commit();
    } catch (Throwable failure) {
      try (connection) {
        connection.rollback();
      } catch (SQLException also) {
        failure.addSuppressed(also);
      }
      throw failure;
    }
    connections.giveBack(connection);
  }

  /** {@code troupe copy --follow} knows a lost connection by the words of this message. */
  private IllegalStateException failure(SQLException e) {
    boolean isLost =
        e instanceof SQLTransientConnectionException
            || String.valueOf(e.getSQLState()).matches("(08|57P).*");
    return new IllegalStateException(
        (isLost
                ? "the database of " + pluginId + " has gone away: "
                : "the tables of " + pluginId + " cannot be used: ")
            + reasonOf(e),
        e);
  }

  /** A pool reports only its timeout. Later lines of a message may show the values of a row. */
  private static String reasonOf(SQLException e) {
    Throwable reason = e.getCause() instanceof SQLException cause ? cause : e;
    return reason.toString().lines().findFirst().orElse("");
  }

  /** Closes the connections, also for an interrupted thread, which a pool would not let wait. */
  @Override
  public void close() {
    boolean wasInterrupted = Thread.interrupted();
    try {
      connections.close();
    } catch (SQLException e) {
      throw failure(e);
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
