package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Mend;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.testkit.cluster.TestCluster;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import shop.local.Provider;
import shop.local.Warehouse;

/** DuckDB answers {@code questions.sql} from the tables that the shop exports. */
class QuestionsTest {
  @Test
  void sql_answers_questions_that_no_view_has_declared(@TempDir Path directory) throws Exception {
    Path tables = directory.resolve("tables");
    try (Http provider = new Http(0, new Provider()::answer);
        Http hook = new Http(0, new Warehouse()::answer);
        TestCluster cluster =
            TestCluster.in(directory.resolve("data"))
                .size(1)
                .at(Instant.parse("2030-01-01T09:00:00Z"))
                .settings(
                    """
                    pekko.management.http.port = 0
                    shop { http-port = 0, provider = "%sprovider", web-hook = "%s" }
                    """
                        .formatted(provider.uri(), hook.uri()))
                .start();
        Http api = Node.start(cluster.system("node-1"))) {
      Client shop = new Client(api.uri());
      buy(cluster, shop, "anna", "mask", 2, "good");
      buy(cluster, shop, "anna", "mask", 2, "good");
      buy(cluster, shop, "ben", "hat", 1, "good");
      buy(cluster, shop, "ben", "hat", 1, "declined");
      buy(cluster, shop, "ben", "drum", 1, "declined");
      buy(cluster, shop, "cleo", "unicycle", 4, "good");

      String result =
          ShardingAdmin.get(cluster.system("node-1"))
              .exportTables(tables, progress -> {})
              .toCompletableFuture()
              .join()
              .match(done -> "gaps: " + done.value().gaps(), Object::toString, Object::toString);
      assertEquals("gaps: 0", result);
    }

    assertEquals(
        List.of(
            List.of(),
            List.of("anna, 2, 9600", "ben, 1, 5900"),
            List.of("Your card is declined., 2", "Not enough in stock: Unicycle., 1"),
            List.of("cleo, unicycle")),
        answers(tables, Files.readString(Path.of("questions.sql"))));
    assertEquals(
        List.of(List.of("15500")),
        answers(
            tables,
            """
            SELECT sum((state->>'cents')::BIGINT)
            FROM read_json('Cart.states.jsonl', columns = {state: 'JSON'})
            WHERE (state->>'$.progress.status') = 'ORDERED'
            """));
  }

  record Took(BigDecimal amount, String note) implements CborSerializable {}

  record Take(Took took, ActorRef<Done> replyTo) implements CborSerializable {}

  /** Sums amounts. The till "forgetful" deletes the events before its snapshots. */
  private static final class Till extends EventSourcedBehavior<Take, Took, Took> {
    static final EntityTypeKey<Take> TYPE = EntityTypeKey.create(Take.class, "Till");

    private Till(String id) {
      super(PersistenceId.of(TYPE.name(), id));
    }

    @Override
    public Took emptyState() {
      return new Took(BigDecimal.ZERO, "");
    }

    @Override
    public CommandHandler<Take, Took, Took> commandHandler() {
      return (sum, take) ->
          Effect().persist(take.took()).thenReply(take.replyTo(), now -> Done.done());
    }

    @Override
    public EventHandler<Took, Took> eventHandler() {
      return (sum, took) -> new Took(sum.amount().add(took.amount()), "");
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return persistenceId().id().endsWith("forgetful")
          ? RetentionCriteria.snapshotEvery(1, 1).withDeleteEventsOnSnapshot()
          : RetentionCriteria.disabled();
    }
  }

  @Test
  void sums_are_exact_without_events_that_were_taken_back_and_warn_of_deleted_events(
      @TempDir Path directory) throws Exception {
    Path tables = directory.resolve("tables");
    try (TestCluster cluster =
        TestCluster.in(directory.resolve("data"))
            .size(1)
            .at(Instant.parse("2030-01-01T09:00:00Z"))
            .settings("pekko.management.http.port = 0")
            .start()) {
      ActorSystem<?> system = cluster.system("node-1");
      ReplicatedSharding.get(system).init(Entity.of(Till.TYPE, it -> new Till(it.getEntityId())));
      ShardingAdmin admin = ShardingAdmin.get(system);
      take(cluster, "exact", "12345678901234567.891", "0.002");
      take(cluster, "forgetful", "55", "90", "8");
      take(cluster, "mended", "1", "10", "100");
      Mend mend = Mend.toEvent("Till", 2);
      Mend.Plan plan = valueOf(admin.planMend(mend, List.of("mended"), progress -> {}));
      valueOf(admin.mend(mend, plan.versions(), progress -> {}));
      take(cluster, "mended", "1000");

      assertEquals(1, valueOf(admin.exportTables(tables, progress -> {})).warnings().size());
    }
    String recipe = Files.readString(Path.of("questions.sql")).split("-- Which customers")[0];

    assertEquals(
        List.of(
            List.of("Till, deletedEvents, 1"),
            List.of("exact, 12345678901234567.893, \"1\" \\", "mended, 1011.000, \"1\" \\")),
        answers(
            tables,
            recipe
                + """
                SELECT id, sum((event->>'amount')::DECIMAL(38, 3)), max(event->>'note')
                FROM events('Till') WHERE id <> 'forgetful' GROUP BY id ORDER BY id
                """));
  }

  private static void take(TestCluster cluster, String till, String... amounts) {
    for (String amount : amounts) {
      ReplicatedSharding.get(cluster.system("node-1"))
          .entityRefFor(Till.TYPE, till)
          .<Done>ask(
              it -> new Take(new Took(new BigDecimal(amount), "\"1\" \\"), it),
              Duration.ofMinutes(1))
          .toCompletableFuture()
          .join();
      cluster.timePasses(Duration.ZERO);
    }
  }

  private static <T> T valueOf(CompletionStage<AdminResult<T>> result) {
    return result
        .toCompletableFuture()
        .join()
        .match(done -> done.value(), no -> fail(no.message()), unknown -> fail(unknown.message()));
  }

  private static void buy(
      TestCluster cluster, Client shop, String customer, String sku, int quantity, String card) {
    String cart = shop.newCart(customer);
    shop.post(cart + "/items", Map.of("sku", sku, "quantity", quantity)).ok();
    shop.post(cart + "/checkout", Map.of()).ok();
    cluster.timePasses(Duration.ZERO);
    shop.post(cart + "/pay", Map.of("card", card));
    cluster.timePasses(Duration.ZERO);
  }

  /** The driver has its reader of JSON built in, and may download nothing. */
  private static List<List<String>> answers(Path tables, String questions) throws SQLException {
    Properties offline = new Properties();
    offline.put("autoinstall_known_extensions", "false");
    offline.put("autoload_known_extensions", "false");
    List<List<String>> answers = new ArrayList<>();
    try (Connection duckDb = DriverManager.getConnection("jdbc:duckdb:", offline);
        Statement sql = duckDb.createStatement()) {
      sql.execute("SET file_search_path = '" + tables + "'");
      for (String question : questions.strip().split(";")) {
        if (sql.execute(question)) {
          try (ResultSet rows = sql.getResultSet()) {
            answers.add(linesOf(rows));
          }
        }
      }
    }
    return answers;
  }

  private static List<String> linesOf(ResultSet rows) throws SQLException {
    List<String> lines = new ArrayList<>();
    while (rows.next()) {
      StringJoiner line = new StringJoiner(", ");
      for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
        line.add(rows.getString(column));
      }
      lines.add(line.toString());
    }
    return lines;
  }
}
