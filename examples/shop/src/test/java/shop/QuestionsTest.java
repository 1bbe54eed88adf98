package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.troupe.sharding.ShardingAdmin;
import io.troupe.testkit.cluster.TestCluster;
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
            List.of("anna, 2, 9600", "ben, 1, 5900"),
            List.of("Your card is declined., 2", "Not enough in stock: Unicycle., 1"),
            List.of("cleo, unicycle")),
        answers(tables, Files.readString(Path.of("questions.sql"))));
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
        try (ResultSet rows = sql.executeQuery(question)) {
          answers.add(linesOf(rows));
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
