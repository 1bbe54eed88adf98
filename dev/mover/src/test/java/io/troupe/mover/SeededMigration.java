package io.troupe.mover;

import static io.troupe.mover.ShopNode.done;
import static io.troupe.mover.ShopNode.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.mover.Ledgers.Kind;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Migration;
import io.troupe.sharding.Migration.Option;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.Waiting;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * One migration there and back, with drawn histories and faults. After each of the two switches,
 * every recovery and every query must give the same on Troupe as on stock Pekko.
 */
final class SeededMigration {
  private static final int STEPS = 12;

  private static final String OF_AN_EVENT =
      " WHERE ordering = (SELECT ordering FROM event_journal WHERE persistence_id LIKE 'CENTS|%%'"
          + " ORDER BY md5(persistence_id || sequence_number || %d) LIMIT 1)";

  /** Each takes a number that chooses its rows. */
  private static final List<String> BY_SQL =
      List.of(
          "UPDATE event_journal SET event_payload = '\\x0700000000000000'" + OF_AN_EVENT,
          "UPDATE event_journal SET deleted = NOT deleted" + OF_AN_EVENT,
          "DELETE FROM event_journal" + OF_AN_EVENT,
          "DELETE FROM event_journal WHERE persistence_id = 'HALVES|' || %d %% 2",
          "DELETE FROM event_journal WHERE persistence_id = 'CLASSIC|' || %d %% 2 AND"
              + " sequence_number > 2",
          "DELETE FROM event_tag WHERE event_id %% 7 = %d %% 7",
          "DELETE FROM snapshot WHERE persistence_id LIKE 'CLASSIC|%%' AND %d >= 0",
          "UPDATE durable_state SET state_payload = '%d '",
          "TRUNCATE durable_state -- %d");

  private static final String LATE_EVENT =
      """
      INSERT INTO event_journal (persistence_id, sequence_number, writer, write_timestamp, adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
      VALUES ('%s', 1, 'late', 1, 'v2', 18, '', '\\x0300000000000000')
      """;

  private final Random random;
  private final Histories histories;
  private final PostgresServer server;
  private final String url;
  private final ShopCluster cluster;
  private final Set<String> lateIds = new TreeSet<>();
  private final List<Connection> open = new ArrayList<>();
  private final List<String> drawn = new ArrayList<>();
  private ShopNode old;
  private ShopNode next;
  private boolean isCopyUnfenced = true;
  private boolean hasGoneBeforeFence;

  SeededMigration(long seed, PostgresServer server, String url, ShopCluster cluster) {
    this.random = new Random(seed);
    this.histories = new Histories(seed, List.of(Kind.values()), 3);
    this.server = server;
    this.url = url;
    this.cluster = cluster;
  }

  /** Returns the faults so far, in their order. */
  List<String> drawn() {
    return drawn;
  }

  void run() throws SQLException {
    old = ShopNode.onDatabase(url);
    cluster.processes().startAll();
    next = ShopNode.start(cluster.settingsOf(0));
    try {
      moveIn();
      moveBack();
    } finally {
      old.close();
      next.close();
    }
  }

  private void moveIn() throws SQLException {
    histories.begin(old.ledgers());
    histories.change(old.ledgers(), 20);
    cluster.awaitAnswerOf("node-1");
    assertThat(Waiting.get(cluster.ask("node-1", "start"))).contains("phase=FOLLOWING");
    server.takeCopy();
    for (int step = 0; step < STEPS; step++) {
      histories.change(old.ledgers(), 1 + random.nextInt(4));
      switch (random.nextInt(8)) {
        case 0, 1 -> changeBySql();
        case 2 -> beginLateCommit();
        case 3 -> commitAll();
        case 4 -> takeCopy();
        case 5 -> {
          goBack();
          old.close();
          old = ShopNode.onDatabase(url);
        }
        default -> disturbWorker();
      }
    }
    old.close();
    if (!open.isEmpty()) {
      assertThat(refusal(next.cutOver(Option.UNVERIFIED))).contains("open transaction");
      commitAll();
    }
    assertThat(untilDone(() -> next.cutOver(Option.UNVERIFIED)).refused()).isEmpty();
    resumeAll();
    assertThat(Observed.on(next.ledgers(), ids()))
        .as("after the cutover")
        .isEqualTo(Observed.onDatabase(url, "", ids()));
  }

  /** A database that has gone back to before the fence may have histories that the store lacks. */
  private void moveBack() throws SQLException {
    drawn.add("cutover");
    for (int step = 0; step < STEPS; step++) {
      histories.change(next.ledgers(), 1 + random.nextInt(4));
      switch (random.nextInt(6)) {
        case 0, 1 -> takeCopy();
        case 2 -> goBack();
        case 3 -> disturbWorker();
        default -> {}
      }
    }
    SortedMap<String, String> expected = Observed.on(next.ledgers(), ids());
    Option[] options = hasGoneBeforeFence ? new Option[] {Option.LEAVE_REFUSED_IDS} : new Option[0];
    Set<String> refused = untilDone(() -> next.rollBack(options)).refused().keySet();
    drawn.add("rollback, which refuses " + refused);
    resumeAll();
    SortedMap<String, String> found = Observed.onDatabase(url, "", ids());
    List.of(expected, found)
        .forEach(side -> side.keySet().removeIf(key -> refused.contains(key.split(" ", 2)[0])));
    assertThat(found).as("after the rollback").isEqualTo(expected);
    assertThat(Shop.execute(url, "SELECT COUNT(*) FROM pg_trigger WHERE tgname LIKE 'troupe%'"))
        .isZero();
  }

  /** A paused worker may hold a lock for a while, and a step may have an unknown result. */
  private Migration untilDone(Supplier<CompletionStage<AdminResult<Migration>>> step) {
    for (int attempt = 1; ; attempt++) {
      AdminResult<Migration> result =
          step.get().toCompletableFuture().orTimeout(3, TimeUnit.MINUTES).join();
      if (result instanceof AdminResult.Done<Migration> done) {
        return done.value();
      }
      drawn.add(result.toString());
      assertThat(attempt).as("%s", result).isLessThan(12);
    }
  }

  private Set<String> ids() {
    Set<String> ids = new TreeSet<>(histories.amounts().keySet());
    ids.addAll(lateIds);
    return ids;
  }

  private void changeBySql() {
    String sql = BY_SQL.get(random.nextInt(BY_SQL.size())).formatted(random.nextInt(100));
    drawn.add(sql.substring(0, Math.min(sql.length(), 50)));
    Shop.execute(url, sql);
  }

  private void beginLateCommit() throws SQLException {
    String id = Kind.CENTS.id("late-" + lateIds.size());
    drawn.add("begins " + id);
    lateIds.add(id);
    open.add(DriverManager.getConnection(url));
    open.getLast().setAutoCommit(false);
    try (Statement statement = open.getLast().createStatement()) {
      statement.execute(LATE_EVENT.formatted(id));
    }
  }

  private void commitAll() throws SQLException {
    drawn.add("commits " + open.size());
    for (Connection connection : open) {
      try (connection) {
        connection.commit();
      }
    }
    open.clear();
  }

  private void takeCopy() {
    drawn.add("copy");
    server.takeCopy();
    isCopyUnfenced = !drawn.contains("cutover");
  }

  private void goBack() throws SQLException {
    commitAll();
    drawn.add("goes back");
    server.goBack();
    hasGoneBeforeFence |= isCopyUnfenced && drawn.contains("cutover");
  }

  /** A paused worker stays so until the next fault of a worker, or until after the next switch. */
  private void disturbWorker() {
    resumeAll();
    String worker = next.migration().node().orElseThrow().value();
    boolean pauses = random.nextBoolean();
    drawn.add((pauses ? "pauses " : "kills ") + worker);
    if (worker.equals(ShopCluster.FIRST)) {
      next.close();
      awaitOtherWorker(worker, "node-1");
      next = ShopNode.start(cluster.settingsOf(0));
      return;
    }
    JvmProcess process = cluster.processes().member(worker);
    if (pauses) {
      process.pause();
    } else {
      process.kill();
    }
    awaitOtherWorker(worker, worker.equals("node-1") ? "node-2" : "node-1");
    if (!pauses) {
      process.start();
      cluster.awaitAnswerOf(worker);
    }
  }

  private void awaitOtherWorker(String worker, String asked) {
    Waiting.until(
        "another node works",
        () -> ShopCluster.workerIn(Waiting.get(cluster.ask(asked, "status"))),
        now -> !now.isEmpty() && !now.equals(worker));
  }

  private void resumeAll() {
    for (JvmProcess process : cluster.processes().members()) {
      if (process.isPaused()) {
        process.resume();
        cluster.awaitAnswerOf(process.name());
      }
    }
  }
}
