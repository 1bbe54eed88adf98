package io.troupe.mover;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.testkit.multijvm.JvmGroup;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills the node that works in each phase of a migration, and restarts PostgreSQL in both
 * directions.
 */
@Tag("full")
@Tag("postgres")
class KilledMigrationTest {
  private static final int CARTS = 12;

  @TempDir Path directory;
  private String url;
  private ShopCluster cluster;
  private JvmGroup nodes;

  @Test
  void all_states_and_totals_are_exact_there_and_back() throws IOException, SQLException {
    try (PostgresServer server = new PostgresServer();
        ShopCluster started =
            new ShopCluster(createDatabase(server), directory, /* isFirstHere= */ false)) {
      cluster = started;
      nodes = started.processes();
      Map<String, Long> carts = new TreeMap<>();
      try (ShopNode old = ShopNode.onDatabase(url)) {
        Shop.startProjection(old.system());
        nodes.startAll();
        payAll(7, cart -> carts.put(cart, old.pay(cart, 10)));
        untilAnswer("status", "phase=WAITING");

        try (Connection lock = lock("event_tag")) { // holds the triggers or the first copy up
          askWithoutWaiting("start");
          killWorkerAt("phase=COPYING");
          lock.rollback();
        }
        untilAnswer("start", "phase=FOLLOWING"); // the lock may have refused the first one
        payAll(2, cart -> carts.put(cart, old.pay(cart, 3)));
        killWorkerAt("phase=FOLLOWING");
        awaitTotal(carts);
      }
      server.restart();
      try (ShopNode old = ShopNode.onDatabase(url)) {
        Shop.startProjection(old.system());
        payAll(2, cart -> carts.put(cart, old.pay(cart, 5)));
        awaitTotal(carts);
      }
      try (Connection lock = lockSnapshots()) {
        askWithoutWaiting("verify");
        killWorkerAt("lag=Optional\\[PT([4-9]|\\d\\d)");
        lock.rollback();
      }
      untilAnswer("status", "same=" + CARTS + ", different=0, behind=0, failed=0");
      askWithoutWaiting("cutover");
      killWorkerAt("has stopped changing");
      untilAnswer("cutover", "phase=CUT_OVER");
      assertThat(cartsOnTroupe()).isEqualTo(carts);

      payAll(4, cart -> ask("pay/" + cart + "/100"));
      killWorkerAt("phase=CUT_OVER");
      payAll(2, cart -> ask("pay/" + cart + "/100"));
      server.restart();
      payAll(4, cart -> ask("pay/" + cart + "/100"));
      Map<String, Long> onTroupe = cartsOnTroupe();
      assertThat(onTroupe)
          .allSatisfy(
              (cart, cents) -> assertThat(cents).isGreaterThanOrEqualTo(carts.get(cart) + 400));
      awaitTotal(onTroupe);
      untilAnswer("status", "lag=Optional\\[PT[01][.S].*problem=Optional.empty");

      try (Connection lock =
          lock("pekko_projection_offset_store IN EXCLUSIVE MODE")) { // holds the rollback up behind
        // its seal
        askWithoutWaiting("rollback");
        killWorkerAt("phase=ROLLING_BACK");
        lock.rollback();
      }
      untilAnswer("rollback", "phase=ROLLED_BACK");
      nodes.killAll();

      try (ShopNode old = ShopNode.onDatabase(url)) {
        Shop.startProjection(old.system());
        onTroupe.replaceAll((cart, cents) -> cents + 1);
        payAll(1, cart -> carts.put(cart, old.pay(cart, 1)));
        assertThat(carts).isEqualTo(onTroupe);
        awaitTotal(carts);
      }
    }
  }

  private String createDatabase(PostgresServer server) {
    url = server.create("shop");
    return url;
  }

  private Connection lockSnapshots() throws SQLException {
    return lock("snapshot");
  }

  private Connection lock(String table) throws SQLException {
    Connection connection = DriverManager.getConnection(url);
    connection.setAutoCommit(false);
    try (Statement statement = connection.createStatement()) {
      statement.execute("LOCK TABLE " + table);
    }
    return connection;
  }

  /** Kills the worker once the status has a text, waits for its successor, and starts it again. */
  private void killWorkerAt(String text) {
    String worker = ShopCluster.workerIn(untilAnswer("status", text));
    nodes.member(worker).kill();
    Waiting.until(
        "another node works",
        () -> ShopCluster.workerIn(ask("status")),
        next -> !next.isEmpty() && !next.equals(worker));
    nodes.member(worker).start();
    cluster.awaitAnswerOf(worker);
  }

  private static void payAll(int times, Consumer<String> pay) {
    IntStream.range(0, times * CARTS).forEach(payment -> pay.accept("c" + payment % CARTS));
  }

  private Map<String, Long> cartsOnTroupe() {
    Map<String, Long> carts = new TreeMap<>();
    payAll(1, cart -> carts.put(cart, Long.valueOf(untilAnswer("pay/" + cart + "/0", "^\\d+$"))));
    return carts;
  }

  private void awaitTotal(Map<String, Long> carts) {
    long cents = carts.values().stream().mapToLong(Long::longValue).sum();
    assertThat(
            Waiting.until("the total of " + cents, () -> Shop.total(url), total -> total >= cents))
        .isEqualTo(cents);
  }

  private String untilAnswer(String path, String pattern) {
    return Waiting.until(
        path + " gives " + pattern, () -> ask(path), Pattern.compile(pattern).asPredicate());
  }

  private void askWithoutWaiting(String path) {
    var unused = cluster.ask(nodes.alive().get(0).name(), path);
  }

  private String ask(String path) {
    return Waiting.get(cluster.ask(nodes.alive().get(0).name(), path));
  }
}
