package io.troupe.sharding.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.history.Adversary.Trouble;
import io.troupe.sharding.history.Probes.Silence;
import io.troupe.testkit.multijvm.Disruption;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A node is frozen or cut off, in turns. Prints how long its entities were silent. */
class SilentNodeTest {
  private static final String SETTINGS =
      "history { clients = 2, bursts = off, probes-on = node-3 }\n";
  private static final Duration AWAY = Duration.ofSeconds(5);
  private static final int TIMES = 8;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory = Path.of("");

  @Test
  @Tag("soak")
  void its_entities_answer_elsewhere_before_it_is_back() throws IOException {
    List<Trouble> troubles;
    try (HistoryNodes nodes = new HistoryNodes(HistoryNodes.FOUNDERS, directory, 1, SETTINGS)) {
      Notebooks notebooks = new Notebooks(directory);
      nodes.start(HistoryNodes.FOUNDERS);
      Adversary adversary = new Adversary(nodes);
      JvmProcess victim = nodes.jvms().get(0);
      for (int i = 0; i < TIMES; i++) {
        notebooks.awaitAnswersOf(nodes.jvms());
        Waiting.pause(Duration.ofSeconds(3).toNanos()); // leaders are spread again
        Disruption fault =
            i % 2 == 0
                ? Disruption.pause(List.of(victim))
                : Disruption.cut(victim.name(), nodes.network().linksOf(victim.name()));
        adversary.cause(List.of(fault), AWAY);
      }
      troubles = adversary.troubles();
      nodes.end();
    }

    List<Silence> silences = Probes.read(directory);
    for (Trouble trouble : troubles) {
      long millis = Probes.longestMillis(silences, trouble.fromNanos(), trouble.toNanos());
      System.out.println(trouble.fault().kind() + ": longest silence " + millis + " ms");
      assertThat(millis).isLessThan(AWAY.toMillis());
    }
    assertThat(Turns.ofReplacedActors(directory)).isEmpty();
  }
}
