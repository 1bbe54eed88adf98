package io.troupe.sharding.history;

import io.troupe.sharding.history.Probes.Silence;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes become five, one of them is lost for good, another one leaves; clients go on. */
class GrowingHistoryTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory = Path.of("");

  /**
   * So few that five nodes on two cores answer at once, and only moves can keep clients waiting.
   */
  private static final String FEW_CLIENTS =
      "history { clients = 1, bursts = off, probes-on = node-3 }\n";

  private final List<Phase> phases = new ArrayList<>();

  /**
   * @param clients the nodes whose clients count: those that run already
   */
  private record Phase(String what, List<String> clients, long nanos) {}

  @Test
  @Tag("soak")
  void what_clients_see_is_linearizable_while_nodes_come_are_lost_and_leave() throws IOException {
    try (HistoryNodes nodes = new HistoryNodes(HistoryNodes.ALL, directory, 1, FEW_CLIENTS)) {
      Notebooks notebooks = new Notebooks(directory);
      nodes.start(HistoryNodes.FOUNDERS);
      notebooks.awaitWrites(nodes.jvms());
      Waiting.pause(Duration.ofSeconds(5).toNanos()); // the founding is not measured

      begin(nodes, "three nodes");
      Waiting.pause(Duration.ofSeconds(10).toNanos());
      begin(nodes, "node-4 and node-5 start");
      nodes.startAside(List.of("node-4", "node-5"));
      begin(nodes, "they take their shares");
      nodes.awaitHolders(HistoryNodes.ALL);
      notebooks.awaitAnswersOf(nodes.jvms());
      begin(nodes, "five nodes");
      Waiting.pause(Duration.ofSeconds(10).toNanos());

      begin(nodes, "node-2 is lost");
      nodes.lose("node-2");
      nodes.awaitHolders(List.of("node-1", "node-3", "node-4", "node-5"));

      begin(nodes, "node-1 is drained");
      nodes.say(NodeMain.DRAIN + "node-1");
      nodes.awaitHolders(List.of("node-3", "node-4", "node-5"));
      begin(nodes, "node-1 stops");
      nodes.stop("node-1");
      begin(nodes, "node-1 has stopped");
      notebooks.awaitWrites(nodes.jvms());
      begin(nodes, "the end");
      nodes.end();

      Findings findings = new Findings(notebooks.all(), List.of());
      report(findings, Probes.read(directory));
      findings.assertLinearizable(directory);
    }
  }

  private void begin(HistoryNodes nodes, String what) {
    List<String> running = nodes.jvms().stream().map(JvmProcess::name).toList();
    phases.add(new Phase(what, running, System.nanoTime()));
    nodes.remember(what);
  }

  private void report(Findings findings, List<Silence> silences) {
    List<Long> all = new ArrayList<>();
    long longest = 0;
    for (int i = 0; i + 1 < phases.size(); i++) {
      Phase phase = phases.get(i);
      long end = phases.get(i + 1).nanos();
      List<Long> waits = findings.waitsMillis(phase.clients(), phase.nanos(), end);
      long silent = Probes.longestMillis(silences, phase.nanos(), end);
      tell(phase.what(), waits, silent);
      all.addAll(waits);
      longest = Math.max(longest, silent);
    }
    tell("all of it", all, longest);
  }

  private static void tell(String phase, List<Long> waits, long silentMillis) {
    List<Long> sorted = waits.stream().sorted().toList();
    System.out.printf(
        "%s: waits of %d requests: median %s, 99 %% %s, %d unanswered; longest silence %d ms%n",
        phase,
        sorted.size(),
        inWords(sorted.get(sorted.size() / 2)),
        inWords(sorted.get(sorted.size() * 99 / 100)),
        Collections.frequency(waits, Findings.UNANSWERED),
        silentMillis);
  }

  private static String inWords(long waitMillis) {
    return waitMillis == Findings.UNANSWERED ? "for ever" : waitMillis + " ms";
  }
}
