package io.troupe.bench.events;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import io.troupe.bench.events.Account.Posted;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import org.apache.pekko.persistence.typed.PersistenceId;

/** The events of a {@link History} in the tables of {@code pekko-persistence-jdbc}. */
final class PostgresHistory {
  private static final int JACKSON_CBOR = 33;
  private static final int ROWS_AT_ONCE = 1_000;
  private static final String INSERT =
      """
      insert into event_journal (ordering, persistence_id, sequence_number, writer, write_timestamp,
        adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
      values (?, ?, ?, ?, ?, '', ?, ?, ?)
      """;

  private PostgresHistory() {}

  /** Creates the tables in an empty database, and stores the events with their tags. */
  static void fill(Postgres database, History.Shape shape) throws IOException {
    OldJournal.filled(database, shape.entities(), /* eventsEach= */ 0);
    try (Connection connection =
            DriverManager.getConnection(database.url() + "&reWriteBatchedInserts=true");
        PreparedStatement events = connection.prepareStatement(INSERT);
        PreparedStatement tags =
            connection.prepareStatement("insert into event_tag values (?, ?)")) {
      connection.setAutoCommit(false);
      insert(shape, events, tags);
      connection.commit();
    } catch (SQLException e) {
      throw new IOException("PostgreSQL cannot be filled", e);
    }
    database.execute("select setval('event_journal_ordering_seq', " + shape.events() + ")");
    database.execute("vacuum analyze");
    database.execute("checkpoint");
  }

  private static void insert(History.Shape shape, PreparedStatement events, PreparedStatement tags)
      throws SQLException, IOException {
    ObjectMapper cbor = new CBORMapper();
    String writer = UUID.randomUUID().toString();
    long ordering = 0;
    for (int after = 0; after < History.Shape.EVENTS_EACH; after += shape.eventsInWrite()) {
      for (int entity = 0; entity < shape.entities(); entity++) {
        PersistenceId id = PersistenceId.of(Account.TYPE.name(), History.entityId(entity));
        for (int number = after + 1; number <= after + shape.eventsInWrite(); number++) {
          events.setLong(1, ++ordering);
          events.setString(2, id.id());
          events.setLong(3, number);
          events.setString(4, writer);
          events.setLong(5, System.currentTimeMillis());
          events.setInt(6, JACKSON_CBOR);
          events.setString(7, Posted.class.getName());
          events.setBytes(
              8, cbor.writeValueAsBytes(Posted.random(number, History.Shape.TEXT_LENGTH)));
          events.addBatch();
          tags.setLong(1, ordering);
          tags.setString(2, Account.tagOf(id));
          tags.addBatch();
          if (ordering % ROWS_AT_ONCE == 0 || ordering == shape.events()) {
            events.executeBatch();
            tags.executeBatch();
          }
        }
      }
    }
  }

  /**
   * Reads all columns of all events in their order, with one query, and returns their number. It
   * deserializes none.
   */
  static long scan(Connection connection) throws SQLException {
    connection.setAutoCommit(false); // or the driver would load all rows at once
    long count = 0;
    try (Statement statement = connection.createStatement()) {
      statement.setFetchSize(ROWS_AT_ONCE);
      try (ResultSet rows =
          statement.executeQuery("select * from event_journal order by ordering")) {
        int columns = rows.getMetaData().getColumnCount();
        for (; rows.next(); count++) {
          for (int column = 1; column <= columns; column++) {
            rows.getObject(column);
          }
        }
      }
    }
    connection.commit();
    return count;
  }
}
