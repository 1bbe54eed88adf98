package counters;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.JvmGroup;
import io.troupe.testkit.multijvm.JvmSpec;
import io.troupe.testkit.multijvm.Waiting;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the same classes with both configurations, each node in a JVM of its own. */
class CountersTest {
  private static final int COUNTERS = 30;

  /** The default suits a busy machine, and is still too short for a failover that needs downing. */
  private static final long FAILOVER_MILLIS = Long.getLong("failover.millis", 15_000);

  private final HttpClient http = HttpClient.newHttpClient();
  private final List<Integer> httpPorts = FreePorts.take(3);
  private final List<Integer> arteryPorts = FreePorts.take(3);

  @TempDir Path data;

  @Test
  void by_itself_the_service_stores_its_events_in_the_database() throws SQLException {
    long acknowledged;
    try (JvmGroup nodes = nodes(1, "-Dconfig.resource=application.conf")) {
      nodes.startAll();
      askAll(1, "GET");
      acknowledged = askAll(1, "POST").stream().mapToLong(count -> count).sum();
      nodes.member("node-1").stop(Waiting.PATIENCE);
    }

    try (var database = DriverManager.getConnection("jdbc:h2:" + data.resolve("h2"));
        var rows =
            database.createStatement().executeQuery("select count(*) from \"event_journal\"")) {
      rows.next();
      assertEquals(acknowledged, rows.getLong(1));
    }
  }

  @Test
  void on_troupe_all_counters_answer_soon_after_a_kill_and_have_lost_nothing() {
    try (JvmGroup nodes = nodes(3, "-Dconfig.file=on-troupe.conf")) {
      nodes.startAll();
      askAll(2, "GET");
      List<Long> acknowledged = askAll(2, "POST");

      long killedAt = System.nanoTime();
      nodes.member("node-1").kill();
      List<Long> found = askAll(2, "GET");
      long millis = Duration.ofNanos(System.nanoTime() - killedAt).toMillis();

      System.out.println("All counters have answered " + millis + " ms after the kill");
      assertEquals(acknowledged, found);
      assertTrue(millis <= FAILOVER_MILLIS, millis + " ms");
      assertTrue(askAll(3, "POST").stream().allMatch(count -> count > 1));
      assertFalse(Files.exists(data.resolve("h2.mv.db")));
    }
  }

  private JvmGroup nodes(int count, String configuration) {
    List<JvmSpec> nodes = new ArrayList<>();
    for (int node = 1; node <= count; node++) {
      JvmSpec spec =
          JvmSpec.of(
              "node-" + node,
              Node.class,
              Path.of("target/node-%s-of-%s.log".formatted(node, count)));
      List<String> options =
          new ArrayList<>(List.of("-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:+UseG1GC"));
      options.addAll(List.of(configuration, "-Dnode=" + node, "-Ddata=" + data));
      options.add("-Dcounters.port=" + httpPorts.get(node - 1));
      options.add("-Dpekko.remote.artery.canonical.port=" + arteryPorts.get(node - 1));
      options.add("-Dpekko.remote.artery.bind.bind-timeout=60s");
      options.add("-Dpekko.logger-startup-timeout=60s");
      for (int seed = 0; seed < count; seed++) {
        options.add(
            "-Dpekko.cluster.seed-nodes.%s=pekko://counters@127.0.0.1:%s"
                .formatted(seed, arteryPorts.get(seed)));
      }
      nodes.add(spec.withOptions(options.toArray(String[]::new)));
    }
    return JvmGroup.of(nodes);
  }

  /** Asks all counters at once, again and again until all have answered. */
  private List<Long> askAll(int node, String method) {
    return Waiting.until(
        "answers through node " + node,
        Duration.ofMinutes(3),
        () -> {
          var asked =
              IntStream.range(0, COUNTERS).mapToObj(counter -> ask(node, method, counter)).toList();
          List<Long> counts =
              asked.stream().flatMap(answer -> Waiting.get(answer).stream()).toList();
          return counts.size() == COUNTERS ? Optional.of(counts) : Optional.empty();
        });
  }

  private CompletionStage<Optional<Long>> ask(int node, String method, int counter) {
    URI uri = URI.create("http://127.0.0.1:" + httpPorts.get(node - 1) + "/c" + counter);
    HttpRequest request =
        HttpRequest.newBuilder(uri).method(method, BodyPublishers.noBody()).build();
    return http.sendAsync(request, BodyHandlers.ofString())
        .handle(
            (response, failure) ->
                Optional.ofNullable(response)
                    .filter(it -> it.statusCode() == 200)
                    .map(it -> Long.valueOf(it.body().strip())));
  }
}
