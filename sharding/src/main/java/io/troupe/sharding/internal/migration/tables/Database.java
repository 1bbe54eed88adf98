package io.troupe.sharding.internal.migration.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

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

  /** The kinds of transaction. */
  enum Mode {
    READ,
    /** Sees the tables as they are at one moment. Only if {@link #isServed}. */
    SNAPSHOT,
    WRITE,
    /** Writes in a round of a migration, whose last commit waits for the disk. */
    IN_ROUND,
    /** Changes a migration's own tables. It waits for the disk, and not long for a lock. */
    OWN,
    /** Does the same, and may be idle for any time before. */
    OPEN
  }

  private record Product(String name, int version, String quote) {}

  private final String pluginId;
  private final Connections connections;
  private final Semaphore turns = new Semaphore(MAX_CONNECTIONS);
  private final Product product;
  private final @Nullable Dialect dialect;
  private volatile @Nullable BiConsumer<Transaction, Mode> guard;

  Database(String pluginId, Connections connections) {
    this.pluginId = pluginId;
    this.connections = connections;
    try (Connection first = connections.take()) {
      java.sql.DatabaseMetaData about = first.getMetaData();
      this.product =
          new Product(
              about.getDatabaseProductName(),
              about.getDatabaseMajorVersion(),
              about.getIdentifierQuoteString());
      this.dialect = Dialect.of(product.name()).orElse(null);
    } catch (SQLException e) {
      close();
      throw new IllegalStateException(
          "the database of " + pluginId + " cannot be reached: " + reasonOf(e), e);
    }
  }

  String pluginId() {
    return pluginId;
  }

  /** Returns the name of the product, such as MySQL. */
  String product() {
    return product.name();
  }

  /** Returns nothing if a migration has no triggers for this product. */
  Optional<Dialect> dialect() {
    return Optional.ofNullable(dialect);
  }

  /** Returns whether the statements that read and write payloads are made for this product. */
  boolean isServed() {
    return dialect != null || product().equals("H2");
  }

  /** Returns whether a query can run while another one of its transaction has rows to come. */
  boolean nestsQueries() {
    return !product().equals("MariaDB");
  }

  String quoted(String name) {
    String quote = product.quote();
    return quote + name.replace(quote, quote + quote) + quote;
  }

  /** Has each later read and write begin with a check, which throws to end it. */
  void guardBy(BiConsumer<Transaction, Mode> check) {
    guard = check;
  }

  void read(Consumer<Transaction> work) {
    guarded(Mode.READ, work);
  }

  /** Returns what some queries give. */
  <T> T fetch(Mode mode, Function<Transaction, T> work) {
    List<T> found = new ArrayList<>();
    guarded(mode, transaction -> found.add(work.apply(transaction)));
    return found.getFirst();
  }

  void write(Consumer<Transaction> work) {
    guarded(guard == null ? Mode.WRITE : Mode.IN_ROUND, work);
  }

  void guarded(Mode mode, Consumer<Transaction> work) {
    run(
        mode,
        transaction -> {
          Optional.ofNullable(guard).ifPresent(check -> check.accept(transaction, mode));
          work.accept(transaction);
        });
  }

  /** Commits unless the work throws. Only an {@code OPEN} transaction's work may begin others. */
  void run(Mode mode, Consumer<Transaction> work) {
    turns.acquireUninterruptibly();
    try {
      runOn(connections.take(), mode, work);
    } catch (SQLException e) {
      throw failure(e);
    } catch (Transaction.Failed e) {
      throw failure(e.reason());
    } finally {
      turns.release();
    }
  }

  private void runOn(Connection connection, Mode mode, Consumer<Transaction> work)
      throws SQLException {
    try {
      connection.setAutoCommit(false); // also keeps PostgreSQL's driver from loading all rows
      Transaction transaction = new Transaction(connection, nestsQueries());
      if (dialect != null) {
        if (connection.getNetworkTimeout() == 0) {
          connection.setNetworkTimeout(Runnable::run, (int) MAX_SILENCE.toMillis());
        }
        transaction.execute(dialect.begin(mode, product.version()));
      } else if (mode == Mode.SNAPSHOT) {
        connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
      }
      work.accept(transaction);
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

  private DatabaseFailure failure(SQLException e) {
    return new DatabaseFailure(
        "the database of " + pluginId + " has failed: " + reasonOf(e),
        DatabaseFailure.Cause.of(String.valueOf(e.getSQLState()), e.getErrorCode()),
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
