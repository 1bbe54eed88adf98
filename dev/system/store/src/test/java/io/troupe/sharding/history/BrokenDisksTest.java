package io.troupe.sharding.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.history.Probes.Silence;
import io.troupe.testkit.multijvm.Disruption;
import io.troupe.testkit.multijvm.Disruption.Kind;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Syncs fail or hang on all nodes at once. Prints how long entities were silent after that. */
class BrokenDisksTest {
  private static final String SETTINGS =
      """
      history { clients = 2, bursts = off, probes-on = node-3 }
      troupe.sharding.state.write-buffer-size = 64 KiB
      troupe.sharding.raft.snapshot-after-bytes = 4 KiB
      """;

  private record Outage(Kind kind, int seconds) {}

  private static final List<Outage> OUTAGES =
      List.of(
          new Outage(Kind.FULL_DISK, 3),
          new Outage(Kind.FULL_DISK, 20),
          new Outage(Kind.HANGING_DISK, 20));

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory = Path.of("");

  @Test
  @Tag("soak")
  void every_entity_answers_again_and_no_node_is_restarted() throws IOException {
    List<Long> endsNanos = new ArrayList<>();
    try (HistoryNodes nodes = new HistoryNodes(HistoryNodes.FOUNDERS, directory, 1, SETTINGS)) {
      Notebooks notebooks = new Notebooks(directory);
      nodes.start(HistoryNodes.FOUNDERS);
      notebooks.awaitAnswersOf(nodes.jvms());
      Adversary adversary = new Adversary(nodes);
      for (Outage outage : OUTAGES) {
        Waiting.pause(Duration.ofSeconds(10).toNanos());
        List<Disruption> faults =
            nodes.jvms().stream().map(jvm -> Disruption.disk(outage.kind(), jvm)).toList();
        adversary.cause(faults, Duration.ofSeconds(outage.seconds()));
        endsNanos.add(System.nanoTime());
        notebooks.awaitAnswersOf(nodes.jvms());
      }
      nodes.end();
      assertThat(new Findings(notebooks.all(), List.of()).valuesWithTwoVersions()).isEmpty();
    }

    List<Silence> silences = Probes.read(directory);
    for (int i = 0; i < OUTAGES.size(); i++) {
      long endNanos = endsNanos.get(i);
      long nanos =
          silences.stream()
              .filter(silence -> silence.fromNanos() < endNanos)
              .mapToLong(silence -> silence.toNanos() - endNanos)
              .reduce(0, Math::max);
      System.out.println(
          OUTAGES.get(i) + ": all answer " + Duration.ofNanos(nanos).toMillis() + " ms later");
    }
  }
}
