package io.troupe.bench.events;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.projection.ProjectionBehavior;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.EventEnvelope;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.jdbc.javadsl.JdbcHandler;
import org.apache.pekko.projection.jdbc.javadsl.JdbcProjection;

/** A table in PostgreSQL that a Pekko Projection keeps: the number of each account's last event. */
final class ProjectedTable implements AutoCloseable {

  private final Connection writer;
  private final Connection reader;

  /**
   * Sets what ActorSystems need that start afterwards, with the interval of the journal's queries.
   */
  static void configure(int pollMillis) {
    System.setProperty("jdbc-read-journal.refresh-interval", pollMillis + "ms");
    System.setProperty(
        "jdbc-read-journal.journal-sequence-retrieval.query-delay", pollMillis + "ms");
  }

  /** Makes the table, and starts the projection of a tag. */
  ProjectedTable(ActorSystem<?> system, String url, String tag) throws SQLException {
    this.writer = DriverManager.getConnection(url);
    this.reader = DriverManager.getConnection(url);
    try (Statement create = reader.createStatement()) {
      create.execute("create table counts (id text primary key, count bigint not null)");
    }
    writer.setAutoCommit(false);
    JdbcProjection.createTablesIfNotExists(() -> new SharedSession(writer), system)
        .toCompletableFuture()
        .join();
    system.systemActorOf(
        ProjectionBehavior.create(
            JdbcProjection.<Offset, EventEnvelope<Account.Posted>, SharedSession>exactlyOnce(
                ProjectionId.of("counts", tag),
                EventSourcedProvider.eventsByTag(system, "jdbc-read-journal", tag),
                () -> new SharedSession(writer),
                () -> JdbcHandler.fromFunction(this::store),
                system)),
        "counts",
        Props.empty());
  }

  private void store(SharedSession session, EventEnvelope<Account.Posted> event) {
    String upsert =
        "insert into counts values (?, ?) on conflict (id) do update set count = excluded.count";
    try (PreparedStatement row = writer.prepareStatement(upsert)) {
      row.setString(1, event.persistenceId());
      row.setLong(2, event.event().number());
      row.execute();
    } catch (SQLException e) {
      throw new IllegalStateException("a row cannot be stored", e);
    }
  }

  /** Returns the number in the row of a persistence id; 0 if there is none. */
  long countOf(String persistenceId) {
    try (PreparedStatement query =
        reader.prepareStatement("select count from counts where id = ?")) {
      query.setString(1, persistenceId);
      try (ResultSet row = query.executeQuery()) {
        return row.next() ? row.getLong(1) : 0;
      }
    } catch (SQLException e) {
      throw new IllegalStateException("a row cannot be read", e);
    }
  }

  @Override
  public void close() throws SQLException {
    reader.close();
    writer.close();
  }
}
