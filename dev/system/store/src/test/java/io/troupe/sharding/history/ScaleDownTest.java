package io.troupe.sharding.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two of five JVMs get SIGTERM, while clients on the other three make plain asks. */
class ScaleDownTest {

  private static final List<String> LEAVING = List.of("node-5", "node-4");
  private static final String SETTINGS =
      """
      history { clients = 3, bursts = off, patient = on }
      troupe.sharding { shards = 31, replace-after = 15 minutes }
      pekko.cluster.downing-provider-class = io.troupe.sharding.spi.TroupeDowningProvider
      """;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory = Path.of("");

  @ParameterizedTest
  @ValueSource(ints = {0, 2, 8})
  @Tag("soak")
  void no_ask_fails_and_each_shard_ends_with_three_replicas(int secondsApart) throws IOException {
    System.out.println("seed " + secondsApart + "; the logs are in " + directory);
    try (HistoryNodes nodes =
        new HistoryNodes(HistoryNodes.ALL, directory, secondsApart, SETTINGS)) {
      Notebooks notebooks = new Notebooks(directory);
      nodes.start(HistoryNodes.ALL);
      nodes.awaitHolders(HistoryNodes.ALL);
      nodes.awaitNoMoves();
      notebooks.awaitWrites(nodes.jvms());

      long fromNanos = System.nanoTime();
      CompletableFuture<Void> first = CompletableFuture.runAsync(() -> nodes.stop(LEAVING.get(0)));
      Waiting.pause(Duration.ofSeconds(secondsApart).toNanos());
      nodes.stop(LEAVING.get(1));
      first.join();
      Duration untilGone = Duration.ofNanos(System.nanoTime() - fromNanos);
      nodes.awaitHolders(HistoryNodes.FOUNDERS);
      nodes.awaitHealthy();
      long toNanos = System.nanoTime();
      assertThat(nodes.awaitNoMoves()).isEqualTo(31 * 3);
      nodes.end();

      Findings findings = new Findings(notebooks.all(), List.of());
      List<Long> waits = findings.waitsMillis(HistoryNodes.FOUNDERS, fromNanos, toNanos);
      assertThat(waits).isNotEmpty();
      assertThat(Collections.frequency(waits, Findings.UNANSWERED)).as("failed asks").isZero();
      findings.assertLinearizable(directory);
      System.out.printf(
          "%d s apart: both nodes had ended after %d s; the slowest of %,d asks took %,d ms%n",
          secondsApart, untilGone.toSeconds(), waits.size(), Collections.max(waits));
    }
  }
}
