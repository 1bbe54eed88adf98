package io.troupe.sharding.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.Directories;
import io.troupe.sharding.AskInterruptedException;
import io.troupe.sharding.history.Adversary.Trouble;
import io.troupe.sharding.history.FailedAsks.Failure;
import io.troupe.testkit.multijvm.Disruption;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients in three JVMs ask with keys and a timeout of ten seconds, while one node after another is
 * killed or paused. Each node also has plain asks under way when a fault begins.
 */
class KeyedAsksTest {
  private static final String SETTINGS = "history { keys = on, bursts = off }\n";
  private static final int FAULT_MILLIS_MIN = 1_000;
  private static final int FAULT_MILLIS_MAX = 5_000;

  /** Plain asks begin so long before a fault. */
  private static final Duration WARNING = Duration.ofMillis(300);

  private final long seed = Long.getLong("seed", 1);
  private final int faults = Integer.getInteger("tests.faults", 50);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory = Path.of("");

  @Test
  @Tag("soak")
  void no_ask_with_a_key_fails_or_counts_twice_and_plain_asks_to_a_killed_node_fail_soon() {
    HistoryNodes.assumeAddressesFor(HistoryNodes.FOUNDERS);
    try {
      Findings findings = run();
      List<Failure> failures = new FailedAsks(directory).all();
      List<Failure> keyed = failures.stream().filter(Failure::hasKey).toList();
      long longestMillis =
          findings
              .waitsMillis(
                  HistoryNodes.FOUNDERS, findings.notes().get(0).atNanos(), System.nanoTime())
              .stream()
              .filter(millis -> millis != Findings.UNANSWERED)
              .reduce(0L, Math::max);
      System.out.printf(
          "Asks with a key, seed %d: %d failed; the longest took %,d ms%n",
          seed, keyed.size(), longestMillis);

      findings.assertLinearizable(directory);
      assertThat(findings.entitiesWithTooManyVersions()).isEmpty();
      assertInterrupted(failures, findings.troubles());
      assertThat(keyed).isEmpty();
    } catch (IOException | RuntimeException | AssertionError e) {
      throw new AssertionError(howToRepeat(), e);
    }
  }

  /** The node is a founder, and the first seed node. */
  @Test
  @Tag("soak")
  void a_node_that_returns_empty_is_filled_so_that_another_may_die_within_three_minutes()
      throws IOException {
    System.out.println("seed " + seed + "; the logs are in " + directory);
    // An empty first seed node that hears no member in this time forms a Pekko Cluster of its own.
    String settings = SETTINGS + "history.clients = 2, pekko.cluster.seed-node-timeout = 60s";
    try (HistoryNodes nodes = new HistoryNodes(HistoryNodes.FOUNDERS, directory, seed, settings)) {
      Notebooks notebooks = new Notebooks(directory);
      nodes.start(HistoryNodes.FOUNDERS);
      notebooks.awaitWrites(nodes.jvms());
      nodes.awaitHealthy();

      long lostNanos = System.nanoTime();
      nodes.lose("node-1");
      Directories.deleteAll(directory.resolve("node-1"));
      nodes.start(List.of("node-1"));
      nodes.awaitProblem("troupe nodes replace node-1");
      nodes.awaitHealthy();
      Duration took = Duration.ofNanos(System.nanoTime() - lostNanos);
      nodes.lose("node-2");
      notebooks.awaitWrites(nodes.jvms());
      nodes.end();

      System.out.printf("All replicas counted %d s after the loss%n", took.toSeconds());
      assertThat(took).isLessThan(Duration.ofMinutes(3));
      assertThat(new FailedAsks(directory).all()).filteredOn(Failure::hasKey).isEmpty();
      Findings findings = new Findings(notebooks.all(), List.of());
      findings.assertLinearizable(directory);
      assertThat(findings.entitiesWithTooManyVersions()).isEmpty();
      assertThat(
              (Files.readString(directory.resolve("node-2.log"))
                      + Files.readString(directory.resolve("node-3.log")))
                  .lines()
                  .filter(line -> line.contains("\"who\":\"troupe\"")))
          .anyMatch(line -> line.matches(".*\"replace\".*\"done\".*node-1.*"));
    }
  }

  @Test
  @Tag("soak")
  void all_machines_are_replaced_in_turn_without_a_command_or_a_failed_ask() throws IOException {
    System.out.println("seed " + seed + "; the logs are in " + directory);
    String settings =
        SETTINGS
            + "history.clients = 1, troupe.sharding { bootstrap = command, replace-lost-disk-after"
            + " = 10s }";
    try (HistoryNodes nodes = new HistoryNodes(HistoryNodes.FOUNDERS, directory, seed, settings)) {
      Notebooks notebooks = new Notebooks(directory);
      nodes.say(NodeMain.INIT + "node-2");
      nodes.start(HistoryNodes.FOUNDERS);
      notebooks.awaitWrites(nodes.jvms());
      nodes.awaitHealthy();

      for (String node : HistoryNodes.FOUNDERS) {
        nodes.replaceMachine(node);
      }
      notebooks.awaitWrites(nodes.jvms());
      nodes.awaitHealthy();
      nodes.end();

      assertThat(new FailedAsks(directory).all()).filteredOn(Failure::hasKey).isEmpty();
      Findings findings = new Findings(notebooks.all(), List.of());
      findings.assertLinearizable(directory);
      assertThat(findings.entitiesWithTooManyVersions()).isEmpty();
    }
  }

  /**
   * Every other fault is a kill. The next one waits until the clients of all nodes have written.
   */
  private Findings run() {
    try (HistoryNodes nodes = new HistoryNodes(HistoryNodes.FOUNDERS, directory, seed, SETTINGS)) {
      Notebooks notebooks = new Notebooks(directory);
      Adversary adversary = new Adversary(nodes);
      Random random = new Random(seed);
      nodes.start(HistoryNodes.FOUNDERS);
      notebooks.awaitWrites(nodes.jvms());
      for (int fault = 0; fault < faults; fault++) {
        List<JvmProcess> victim = List.of(nodes.jvms().get(random.nextInt(nodes.jvms().size())));
        notebooks.awaitAnswersOf(victim);
        nodes.say(NodeMain.FAULT_COMES);
        Waiting.pause(WARNING.toNanos());
        adversary.cause(
            List.of(fault % 2 == 0 ? Disruption.kill(victim) : Disruption.pause(victim)),
            Duration.ofMillis(random.nextInt(FAULT_MILLIS_MIN, FAULT_MILLIS_MAX)));
        nodes.unsay(NodeMain.FAULT_COMES);
        notebooks.awaitWrites(nodes.jvms());
      }
      nodes.end();
      return new Findings(notebooks.all(), adversary.troubles());
    }
  }

  /** No plain ask that has met a kill has waited for its timeout. */
  private static void assertInterrupted(List<Failure> failures, List<Trouble> troubles) {
    List<Failure> met = new ArrayList<>();
    List<Long> millis = new ArrayList<>();
    for (Trouble kill : troubles) {
      for (Failure failure : failures) {
        if (kill.fault().kind() == Disruption.Kind.KILL
            && !failure.hasKey()
            && kill.fromNanos() - failure.askedNanos() < WARNING.toNanos()
            && kill.toNanos() - failure.askedNanos() > 0) {
          met.add(failure);
          millis.add(TimeUnit.NANOSECONDS.toMillis(failure.failedNanos() - kill.fromNanos()));
        }
      }
    }
    assertThat(met).as("plain asks that were under way at a kill").isNotEmpty();
    Collections.sort(millis);
    System.out.printf(
        "%,d plain asks failed after a kill: half of them within %,d ms, and all within %,d ms%n",
        millis.size(), millis.get(millis.size() / 2), millis.get(millis.size() - 1));
    assertThat(met)
        .filteredOn(it -> !it.exception().equals(AskInterruptedException.class.getSimpleName()))
        .isEmpty();
  }

  private String howToRepeat() {
    return String.format(
        "seed %d; logs of the nodes, faults.txt and failed-asks.txt are kept in %s; the same again,"
            + " as far as a seed decides: mvn -B -ntp -pl dev/system/store -am verify"
            + " -Dtest=KeyedAsksTest -Dsurefire.failIfNoSpecifiedTests=false -Psoak"
            + " -Dtests.faults=%d -Dseed=%d",
        seed, directory, faults, seed);
  }
}
