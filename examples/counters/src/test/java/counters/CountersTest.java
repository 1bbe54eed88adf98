package counters;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the same classes with both configurations, each node in a JVM of its own. */
class CountersTest {
  /** The default suits a busy machine, and is still too short for a failover that needs downing. */
  private static final long FAILOVER_MILLIS = Long.getLong("failover.millis", 15_000);

  private static final String COUNT_EVENTS = "SELECT COUNT(*) FROM \"event_journal\"";

  @TempDir Path data;
  private String url;

  /** The first connection embeds H2 in this JVM, so that the database outlives the nodes. */
  private Database database;

  @BeforeEach
  void openDatabase() {
    System.setProperty("h2.bindAddress", "127.0.0.1");
    url = "jdbc:h2:" + data.resolve("h2") + ";AUTO_SERVER=TRUE";
    database = Database.open(url);
  }

  @AfterEach
  void closeDatabase() throws SQLException {
    database.run("SHUTDOWN");
    database.close();
  }

  @Test
  void there_and_back() throws IOException, InterruptedException {
    List<Long> counts;
    try (Nodes old = Nodes.onDatabase(data)) {
      increment(old, "On the database");
      try (Nodes troupe = Nodes.onTroupe(data)) {
        troupe.troupe("migrate start");
        troupe.troupe("migrate verify");
        counts = increment(old, "Still on the database");
        old.stop();
        troupe.troupe("migrate cutover");
        assertEquals(counts, troupe.askAll(1, "GET"));
        counts = increment(troupe, "On Troupe");
        troupe.troupe("migrate status");
        troupe.troupe("migrate rollback");
      }
    }
    try (Nodes old = Nodes.onDatabase(data)) {
      assertEquals(counts, old.askAll(1, "GET"));
      increment(old, "Back on the database");
    }
  }

  @Test
  void there_for_good() throws IOException, InterruptedException {
    try (Nodes old = Nodes.onDatabase(data)) {
      increment(old, "On the database");
    }
    try (Nodes troupe = Nodes.onTroupe(data)) {
      troupe.troupe("migrate start");
      troupe.troupe("migrate cutover --unverified");
      assertTrue(troupe.troupe("migrate complete --yes").contains("phase: complete"));
      long events = database.run(COUNT_EVENTS);
      increment(troupe, "On Troupe alone");
      assertTrue(troupe.troupe("migrate complete --yes").contains("phase: complete"));
      assertEquals(events, database.run(COUNT_EVENTS));
    }
  }

  /** Increments each counter, and checks that the projection counts each event once. */
  private List<Long> increment(Nodes nodes, String where) {
    nodes.askAll(1, "GET");
    List<Long> counts = nodes.askAll(1, "POST");
    long sum = counts.stream().mapToLong(count -> count).sum();
    long total = Waiting.until("the projection", () -> Total.read(url), now -> now >= sum);
    System.out.printf("%s: the counters add up to %d, the projection to %d%n", where, sum, total);
    assertEquals(sum, total);
    return counts;
  }

  @Test
  void on_troupe_all_counters_answer_soon_after_a_kill_and_have_lost_nothing()
      throws IOException, InterruptedException {
    try (Nodes nodes = Nodes.onTroupe(data)) {
      nodes.troupe("init");
      nodes.askAll(2, "GET");
      List<Long> acknowledged = nodes.askAll(2, "POST");

      long killedAt = System.nanoTime();
      nodes.kill(1);
      List<Long> found = nodes.askAll(2, "GET");
      long millis = Duration.ofNanos(System.nanoTime() - killedAt).toMillis();

      System.out.println("All counters have answered " + millis + " ms after the kill");
      assertEquals(acknowledged, found);
      assertTrue(millis <= FAILOVER_MILLIS, millis + " ms");
      assertTrue(nodes.askAll(3, "POST").stream().allMatch(count -> count > 1));
      assertEquals(0, database.run(COUNT_EVENTS));
    }
  }
}
