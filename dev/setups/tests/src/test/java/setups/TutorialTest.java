package setups;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tutorial's service in three JVMs, on Pekko 1 and on Pekko 2. */
@Isolated
class TutorialTest {
  private static final String ON_PEKKO_1 = "tutorial";
  private static final String ON_PEKKO_2 = "pekko2-tutorial";
  private static final List<Integer> NODES = List.of(1, 2, 3);
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  private record Ports(int service, int artery, int management) {}

  private final HttpClient http = HttpClient.newHttpClient();
  private final Map<Integer, Ports> ports = new HashMap<>();
  private final Map<Integer, Process> running = new HashMap<>();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  @BeforeEach
  void take_ports() throws IOException {
    for (int node : NODES) {
      try (ServerSocket service = free();
          ServerSocket artery = free();
          ServerSocket management = free()) {
        ports.put(
            node,
            new Ports(service.getLocalPort(), artery.getLocalPort(), management.getLocalPort()));
      }
    }
  }

  private static ServerSocket free() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }

  @AfterEach
  void end_the_nodes() {
    running.values().forEach(process -> process.destroyForcibly().onExit().join());
    http.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {ON_PEKKO_1, ON_PEKKO_2})
  void a_key_a_view_and_a_timer_outlast_a_kill(String build) throws Exception {
    startAll(build);
    String first = "/hold?key=k1&seat=B5&customer=anna&seconds=3600";
    expect(1, "PUT", first, "held for anna");
    expect(1, "PUT", "/hold?key=k2&seat=B6&customer=anna&seconds=5", "held for anna");

    running.get(2).destroyForcibly().waitFor();

    expect(3, "PUT", first, "held for anna");
    expect(3, "PUT", "/buy?key=k3&seat=B5&customer=anna", "sold to anna");
    expect(1, "GET", "/seats?customer=anna", "[B5 sold]");
    start(2, build);
    expect(2, "GET", "/seats?customer=anna", "[B5 sold]");
  }

  @Test
  void a_cluster_rolls_from_pekko_1_to_pekko_2_and_one_node_back() throws Exception {
    startAll(ON_PEKKO_1);
    List<String> seats = new ArrayList<>();
    holdThroughEachNode(seats);

    for (int node : NODES) {
      restart(node, ON_PEKKO_2);
      holdThroughEachNode(seats);
    }
    restart(3, ON_PEKKO_1);
    holdThroughEachNode(seats);

    for (int node : NODES) {
      assertThat(Files.readString(logOf(node)))
          .doesNotContainPattern("java\\.lang\\.\\w+Error|[Ff]ailed to deserialize|incompatible");
    }
  }

  /** Each node holds further seats, repeats the very first request, and shows all seats. */
  private void holdThroughEachNode(List<String> seats) throws Exception {
    for (int node : NODES) {
      for (int more = 0; more < 3; more++) {
        seats.add("A" + (10 + seats.size()));
        hold(node, seats.getLast());
      }
      hold(node, seats.getFirst());
      String all = seats.stream().map(seat -> seat + " held").toList().toString();
      expect(node, "GET", "/seats?customer=anna", all);
    }
  }

  private void hold(int node, String seat) throws Exception {
    String path = "/hold?key=%1$s&seat=%1$s&customer=anna&seconds=3600".formatted(seat);
    expect(node, "PUT", path, "held for anna");
  }

  private void startAll(String build) throws Exception {
    for (int node : NODES) {
      start(node, build);
    }
    for (int node : NODES) {
      awaitReady(node);
    }
  }

  private void restart(int node, String build) throws Exception {
    running.get(node).destroy();
    assertThat(running.get(node).waitFor(PATIENCE)).as("node %s ends", node).isTrue();
    start(node, build);
    awaitReady(node);
  }

  private void awaitReady(int node) throws Exception {
    await(node, ports.get(node).management(), "GET", "/ready", "");
  }

  private void start(int node, String build) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    if (build.equals(ON_PEKKO_2)) {
      command.add(Built.FOR_PEKKO_2);
    }
    // The machine may be busy.
    command.add("-Dpekko.logger-startup-timeout=60s");
    command.add("-Dpekko.remote.artery.bind.bind-timeout=60s");
    command.add("-Dpekko.cluster.seed-node-timeout=15s");
    command.add("-Dnode=" + node);
    command.add("-Dseats.port=" + ports.get(node).service());
    command.add("-Dpekko.remote.artery.canonical.port=" + ports.get(node).artery());
    command.add("-Dpekko.management.http.port=" + ports.get(node).management());
    for (int seed : NODES) {
      command.add(
          "-Dpekko.cluster.seed-nodes.%s=pekko://seats@127.0.0.1:%s"
              .formatted(seed - 1, ports.get(seed).artery()));
    }
    command.addAll(List.of("-cp", Built.classPath(build, Built.jar(build)), "seats.Node"));
    running.put(
        node,
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(Redirect.appendTo(logOf(node).toFile()))
            .start());
  }

  private Path logOf(int node) {
    return directory.resolve("node-" + node + ".log");
  }

  private void expect(int node, String method, String path, String answer) throws Exception {
    await(node, ports.get(node).service(), method, path, answer);
  }

  /** Repeats a request until it succeeds with this text, which its key makes safe. */
  private void await(int node, int port, String method, String path, String text) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .timeout(PATIENCE)
            .build();
    Instant end = Instant.now().plus(PATIENCE);
    String last;
    do {
      try {
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        last = response.statusCode() + " " + response.body();
      } catch (IOException notYet) {
        last = notYet.toString();
      }
      if (last.startsWith("200 " + text)) {
        return;
      }
    } while (Instant.now().isBefore(end) && !running.get(node).waitFor(200, TimeUnit.MILLISECONDS));
    throw new AssertionError(
        "%s %s: expected \"%s\", but got \"%s\"; see %s"
            .formatted(method, path, text, last, logOf(node)));
  }
}
