package io.troupe.mover;

import static io.troupe.mover.ShopNode.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.Migration.Option;
import io.troupe.sharding.Migration.Phase;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A worker that wakes up after another one has cut over changes nothing. */
@Tag("full")
@Tag("postgres")
class PausedWorkerTest {
  private static final int STATES = 6_000;

  @TempDir Path directory;

  @Test
  void a_worker_that_was_paused_while_it_wrote_states_overwrites_none() throws IOException {
    try (PostgresServer server = new PostgresServer()) {
      String url = server.create("shop");
      ShopNode.onDatabase(url).close();
      Shop.execute(
          url,
          "INSERT INTO durable_state SELECT n, 'STATE|' || n, 1, 'first ', 20, '', NULL, 1 FROM"
              + " generate_series(1, "
              + STATES
              + ") n");
      try (ShopCluster cluster = new ShopCluster(url, directory, /* isFirstHere= */ true)) {
        cluster.processes().startAll();
        try (ShopNode next = ShopNode.start(cluster.settingsOf(0))) {
          JvmProcess worker = cluster.processes().member("node-1");
          cluster.awaitAnswerOf(worker.name());
          var _ = cluster.ask(worker.name(), "start");
          Waiting.until(
              "the worker writes states",
              next::migration,
              now ->
                  now.progress()
                      .filter(
                          it -> it.step().startsWith("writing snapshots") && it.done() < STATES / 2)
                      .isPresent());
          worker.pause();
          Shop.execute(url, "UPDATE durable_state SET revision = 2, state_payload = 'second '");
          Waiting.until(
              "another worker has copied",
              Duration.ofMinutes(3),
              () -> Optional.of(next.migration()).filter(now -> now.phase() == Phase.FOLLOWING));
          next.start(); // the step goes on for a moment in that phase
          done(next.cutOver(Option.UNVERIFIED, Option.NO_FOLLOW));

          worker.resume();
          Waiting.until(
              "the former worker knows",
              () -> Waiting.get(cluster.ask(worker.name(), "status")).contains("phase=CUT_OVER"));
          Waiting.until(
              "its job has ended",
              () -> Waiting.get(cluster.ask(worker.name(), "threads")).equals("0"));

          Path file = directory.resolve("export.jsonl");
          done(next.admin().export(file, _ -> {}));
          assertThat(
                  Files.readAllLines(file).stream()
                      .filter(line -> line.contains("\"second \""))
                      .count())
              .isEqualTo(STATES);
        }
      }
    }
  }
}
