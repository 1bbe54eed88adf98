package io.troupe.bench.size;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.bench.events.Postgres;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import org.postgresql.PGConnection;
import org.postgresql.copy.PGCopyOutputStream;

/**
 * Stores a {@link Dataset} in the tables of {@code pekko-persistence-jdbc}, by {@code COPY} and
 * without WAL. The rows are frozen and the indexes are new, so the database is at its best.
 */
final class PostgresFill {
  private static final byte[] HEADER = "PGCOPY\n\377\r\n\0\0\0\0\0\0\0\0\0".getBytes(ISO_8859_1);

  private interface Rows {
    void writeTo(Copy copy) throws IOException;
  }

  private final Postgres database;
  private final Dataset data;
  private final long millis = System.currentTimeMillis();

  PostgresFill(Postgres database, Dataset data) {
    this.database = database;
    this.data = data;
  }

  void run() throws IOException {
    database.execute("alter system set wal_level = minimal");
    database.execute("alter system set max_wal_senders = 0");
    database.restartPrimary();
    database.createJournalTables();
    database.execute(
        """
        alter table event_tag drop constraint fk_event_journal, drop constraint event_tag_pkey;
        alter table event_journal drop constraint event_journal_pkey;
        drop index event_journal_ordering_idx
        """);
    CompletableFuture<?> events = CompletableFuture.runAsync(this::addEvents);
    addTags();
    addStates();
    events.join();
    database.execute(
        """
        alter table event_tag add constraint fk_event_journal
          foreign key (event_id) references event_journal (ordering) on delete cascade
        """);
    database.execute("select setval('event_journal_ordering_seq', " + data.events() + ")");
    database.execute("vacuum analyze");
    database.execute("alter system reset wal_level");
    database.execute("alter system reset max_wal_senders");
    database.restartPrimary();
  }

  private void addEvents() {
    copy(
        "event_journal",
        """
        ordering, persistence_id, sequence_number, writer, write_timestamp, adapter_manifest,
        event_ser_id, event_ser_manifest, event_payload
        """,
        copy ->
            data.writeTo((entity, number) ->
                copy.row(
                    copy.rows + 1,
                    Dataset.persistenceId(entity),
                    (long) number,
                    Dataset.writerOf(entity),
                    millis,
                    "",
                    Document.SERIALIZER,
                    Document.MANIFEST,
                    data.event(entity, number))));
    database.execute("alter table event_journal add primary key (persistence_id, sequence_number)");
    database.execute("create unique index event_journal_ordering_idx on event_journal (ordering)");
  }

  private void addTags() {
    copy(
        "event_tag",
        "event_id, tag",
        copy ->
            data.writeTo(
                (entity, _) -> copy.row(copy.rows + 1, Dataset.tag(Dataset.tagOf(entity)))));
    database.execute("alter table event_tag add primary key (event_id, tag)");
  }

  private void addStates() {
    copy(
        "snapshot",
        "persistence_id, sequence_number, created, snapshot_ser_id, snapshot_ser_manifest,"
            + " snapshot_payload",
        copy -> {
          for (int entity : data.withStates()) {
            copy.row(
                Dataset.persistenceId(entity),
                1L,
                millis,
                Document.SERIALIZER,
                Document.MANIFEST,
                data.state(entity));
          }
        });
    copy(
        "durable_state",
        "persistence_id, revision, state_timestamp, state_serial_id, state_serial_manifest,"
            + " state_payload",
        copy -> {
          for (int entity : data.withStates()) {
            copy.row(
                Dataset.stateId(entity),
                1L,
                millis,
                Document.SERIALIZER,
                Document.MANIFEST,
                data.state(entity));
          }
        });
  }

  private void copy(String table, String columns, Rows rows) {
    try (Connection connection = DriverManager.getConnection(database.url());
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      statement.execute("truncate " + table); // only then may the copy freeze its rows
      String command = "copy %s (%s) from stdin (format binary, freeze)".formatted(table, columns);
      try (DataOutputStream out =
          new DataOutputStream(
              new BufferedOutputStream(
                  new PGCopyOutputStream(connection.unwrap(PGConnection.class), command),
                  1 << 16))) {
        out.write(HEADER);
        rows.writeTo(new Copy(out));
        out.writeShort(-1);
      }
      connection.commit();
    } catch (SQLException | IOException e) {
      throw new IllegalStateException("the table " + table + " cannot be filled", e);
    }
  }

  /** Writes rows in the binary format of {@code COPY}. */
  private static final class Copy {
    private final DataOutputStream out;
    private long rows;

    private Copy(DataOutputStream out) {
      this.out = out;
    }

    private void row(Object... values) throws IOException {
      rows++;
      out.writeShort(values.length);
      for (Object value : values) {
        byte[] bytes =
            switch (value) {
              case Long number -> ByteBuffer.allocate(Long.BYTES).putLong(number).array();
              case Integer number -> ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
              case String text -> text.getBytes(UTF_8);
              default -> (byte[]) value;
            };
        out.writeInt(bytes.length);
        out.write(bytes);
      }
    }
  }
}
