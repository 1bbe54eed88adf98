package io.troupe.bench.events;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.Views;
import io.troupe.testkit.multijvm.Waiting;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;

/** The same rows in a view of Troupe or in a table of PostgreSQL, and pages at random keys. */
final class Pages {

  private static final int ENTITIES = 1_000;
  private static final int ROWS = 100 * ENTITIES;
  private static final String PREFIX = "listed";
  private static final View<String> VIEW = View.of("listed", String.class);
  private static final EntityTypeKey<Account.Command> TYPE =
      EntityTypeKey.create(Account.Command.class, "Listed");

  /** The keys are the numbers below {@link #ROWS}. The entities get them in turn. */
  private record Row(long key, String entityId, String value) {
    static Row of(int key) {
      return new Row(key, PREFIX + "-" + key % ENTITIES, Order.of(key).orderId());
    }
  }

  private interface Reader {
    CompletionStage<List<Row>> read(int from, int limit);
  }

  private final Answers answers;
  private final Reader reader;

  /** Stores the rows. A connection to PostgreSQL ends with the JVM. */
  Pages(Application own) {
    this.answers = own.answers();
    try {
      this.reader = own.store() == Store.TROUPE ? fillView(own) : fillTable(own.connect());
    } catch (SQLException e) {
      throw new IllegalStateException("the table cannot be filled", e);
    }
  }

  /** Starts the type with the view on one node of Troupe. An entity's event names its number. */
  static void start(ReplicatedSharding sharding) {
    sharding.init(
        Entity.of(
            TYPE,
            it ->
                new Account(
                    PersistenceId.of(TYPE.name(), it.getEntityId()), /* hasSnapshots= */ false)),
        DurableEffects.ofEvents(TYPE, Account.Posted.class, Account.State.class)
            .view(
                VIEW,
                (state, rows) -> {
                  for (int key = state.lastId(); key < ROWS; key += ENTITIES) {
                    rows.put(ViewKey.of(key), Row.of(key).value());
                  }
                }));
  }

  private static Reader fillView(Application own) {
    Accounts accounts = new Accounts(own, TYPE, PREFIX, ENTITIES);
    accounts.start(ENTITIES);
    Requests.forEach(
        own.system(),
        IntStream.range(0, ENTITIES),
        Requests.WRITERS,
        entity -> accounts.postAll(entity, List.of(entity)));
    Views views = Views.get(own.system());
    Waiting.get(views.whenReady(VIEW, _ -> {}));
    return (from, limit) ->
        views
            .read(VIEW.from(ViewKey.of(from)).limit(limit))
            .thenApply(page ->
                page.rows().stream()
                    .map(it -> new Row(it.key().number(0), it.entityId(), it.value()))
                    .toList());
  }

  private static Reader fillTable(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("create table listed (key bigint primary key, entity text, value text)");
      try (PreparedStatement insert =
          connection.prepareStatement("insert into listed values (?, ?, ?)")) {
        for (int key = 0; key < ROWS; key++) {
          Row row = Row.of(key);
          insert.setLong(1, row.key());
          insert.setString(2, row.entityId());
          insert.setString(3, row.value());
          insert.addBatch();
        }
        insert.executeBatch();
      }
      statement.execute("vacuum analyze listed");
    }
    return (from, limit) -> select(connection, from, limit);
  }

  /** The driver keeps the prepared statement. With a fixed limit, the server keeps its plan. */
  private static CompletionStage<List<Row>> select(Connection connection, int from, int limit) {
    String sql = "select key, entity, value from listed where key >= ? order by key limit " + limit;
    try (PreparedStatement query = connection.prepareStatement(sql)) {
      query.setLong(1, from);
      List<Row> rows = new ArrayList<>();
      try (ResultSet found = query.executeQuery()) {
        while (found.next()) {
          rows.add(new Row(found.getLong(1), found.getString(2), found.getString(3)));
        }
      }
      return CompletableFuture.completedFuture(rows);
    } catch (SQLException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  TimedCall of(int limit) {
    return new TimedCall() {
      private int from;
      private List<Row> expected = List.of();

      @Override
      public void before(int number) {
        from = ThreadLocalRandom.current().nextInt(ROWS - limit);
        expected = IntStream.range(from, from + limit).mapToObj(Row::of).toList();
      }

      @Override
      public CompletionStage<?> call(int number) {
        return answers.check(reader.read(from, limit), 0, expected::equals);
      }
    };
  }
}
