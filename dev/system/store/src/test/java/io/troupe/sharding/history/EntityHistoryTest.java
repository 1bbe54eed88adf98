package io.troupe.sharding.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.testkit.multijvm.Disruption;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients in three JVMs read, write and compare-and-set a hundred entities, also in those that are
 * paused and cut off.
 */
class EntityHistoryTest {
  /**
   * What was lost is tried again soon, while others do not know yet of it. A leader that is cut off
   * believes for a whole second that it leads, while the others, if they feel that its connections
   * are reset, elect another at once.
   */
  private static final String STUBBORN_LEADERS =
      """
      troupe.raft.election-timeout = 1s
      troupe.client.request-timeout = 1s
      """;

  private static final int FAULT_MILLIS_MIN = 500;
  private static final int FAULT_MILLIS_MAX = 5_000;
  private static final int CALM_MILLIS_MAX = 2_000;

  /** The clients write to all entities in this time; the fault comes when some are done. */
  private static final int WARNING_MILLIS_MAX = 100;

  /**
   * A run counts only with {@link ReadsAfterTakeover}. On a slow machine, short faults can end
   * before another node has taken over.
   */
  private static final int FURTHER_CUTS_MAX = 3;

  private final long seed = Long.getLong("seed", 1);
  private final int seconds = Integer.getInteger("tests.soak.seconds", 300);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory = Path.of("");

  @Test
  @Tag("ci")
  void what_clients_see_of_entities_is_linearizable_through_a_cut_a_pause_and_a_kill_of_all() {
    check(
        "",
        (nodes, random) ->
            Stream.of(
                cutOfFirst(nodes),
                Disruption.pause(List.of(nodes.jvms().get(1))),
                Disruption.kill(nodes.jvms())));
  }

  @Test
  @Tag("soak")
  void what_clients_see_of_entities_is_linearizable_whatever_is_done_to_the_nodes() {
    check(
        " -Psoak -Dtests.soak.seconds=" + seconds,
        (nodes, random) -> {
          long untilNanos = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
          return Stream.generate(nodes.randomFaults(random)::next)
              .takeWhile(fault -> System.nanoTime() - untilNanos < 0);
        });
  }

  /** Chooses the faults of a run, when the nodes have started. */
  private interface Faults {
    Stream<Disruption> of(HistoryNodes nodes, Random random);
  }

  /**
   * @param options of Maven, which repeat the test
   */
  private void check(String options, Faults faults) {
    HistoryNodes.assumeAddressesFor(HistoryNodes.FOUNDERS);
    try {
      Findings findings = run(faults);
      long readsAfterTakeover = ReadsAfterTakeover.count(findings.notes(), findings.troubles());
      System.out.printf(
          "Entities, seed %d: %,d reads after a takeover%n", seed, readsAfterTakeover);

      findings.assertLinearizable(directory);
      assertThat(Turns.ofReplacedActors(directory)).isEmpty();
      assertThat(findings.answersByNode()).containsOnlyKeys(HistoryNodes.FOUNDERS);
      assertThat(readsAfterTakeover).as("reads after a takeover").isPositive();
    } catch (IOException | RuntimeException | AssertionError e) {
      throw new AssertionError(howToRepeat(options), e);
    }
  }

  /** The seed decides what happens to which node for how long; the rest is up to the machine. */
  private Findings run(Faults faults) {
    try (HistoryNodes nodes =
        new HistoryNodes(HistoryNodes.FOUNDERS, directory, seed, STUBBORN_LEADERS)) {
      Notebooks notebooks = new Notebooks(directory);
      nodes.start(HistoryNodes.FOUNDERS);
      notebooks.awaitWrites(nodes.jvms());
      Adversary adversary = new Adversary(nodes);
      Random random = new Random(seed);
      faults
          .of(nodes, random)
          .forEachOrdered(fault -> cause(fault, adversary, nodes, notebooks, random));
      for (int cuts = 0;
          cuts < FURTHER_CUTS_MAX
              && ReadsAfterTakeover.count(notebooks.all(), adversary.troubles()) == 0;
          cuts++) {
        cause(cutOfFirst(nodes), adversary, nodes, notebooks, random);
      }
      nodes.end();
      return new Findings(notebooks.all(), adversary.troubles());
    }
  }

  private static Disruption cutOfFirst(HistoryNodes nodes) {
    return Disruption.cut("node-1", nodes.network().linksOf("node-1"));
  }

  /** After the fault, clients on every node must write again. */
  private static void cause(
      Disruption fault,
      Adversary adversary,
      HistoryNodes nodes,
      Notebooks notebooks,
      Random random) {
    Duration length = Duration.ofMillis(random.nextInt(FAULT_MILLIS_MIN, FAULT_MILLIS_MAX));
    // Only nodes that lead a shard can do much wrong.
    notebooks.awaitAnswersOf(
        nodes.jvms().stream().filter(jvm -> fault.victims().contains(jvm.name())).toList());
    nodes.say(NodeMain.FAULT_COMES);
    Waiting.pause(Duration.ofMillis(random.nextInt(WARNING_MILLIS_MAX)).toNanos());
    adversary.cause(List.of(fault), length);
    nodes.unsay(NodeMain.FAULT_COMES);
    notebooks.awaitWrites(nodes.jvms());
    Waiting.pause(Duration.ofMillis(random.nextInt(CALM_MILLIS_MAX)).toNanos());
  }

  private String howToRepeat(String options) {
    return String.format(
        "seed %d; logs of the nodes, notes of their clients, and perhaps history.html are kept in"
            + " %s; the same again, as far as a seed decides: mvn -B -ntp -pl dev/system/store -am"
            + " verify -Dtest=EntityHistoryTest -Dsurefire.failIfNoSpecifiedTests=false%s"
            + " -Dseed=%d",
        seed, directory, options, seed);
  }
}
