package counters;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.JvmGroup;
import io.troupe.testkit.multijvm.JvmSpec;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/** A cluster of the service, with a JVM and free ports for each node. */
final class Nodes implements AutoCloseable {
  static final int COUNTERS = 30;

  private final HttpClient http = HttpClient.newHttpClient();
  private final List<Integer> httpPorts = FreePorts.take(3);
  private final List<Integer> arteryPorts = FreePorts.take(3);
  private final List<Integer> managementPorts = FreePorts.take(3);
  private final JvmGroup jvms;

  /** Starts one node on Cluster Sharding and JDBC. */
  static Nodes onDatabase(Path data) {
    return new Nodes(1, "-Dconfig.resource=application.conf", data);
  }

  /** Starts three nodes on Troupe. */
  static Nodes onTroupe(Path data) {
    Nodes nodes = new Nodes(3, "-Dconfig.file=on-troupe.conf", data);
    try {
      nodes.awaitAnswer(nodes.httpPorts.get(1), "/");
      nodes.awaitAnswer(nodes.managementPorts.get(1), "/troupe/migration");
    } catch (RuntimeException | AssertionError failed) {
      nodes.close();
      throw failed;
    }
    return nodes;
  }

  private Nodes(int count, String configuration, Path data) {
    List<JvmSpec> nodes = new ArrayList<>();
    for (int node = 1; node <= count; node++) {
      Path log = Path.of("target/node-%s-of-%s.log".formatted(node, count));
      List<String> options =
          new ArrayList<>(List.of("-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:+UseG1GC"));
      options.add("--enable-native-access=ALL-UNNAMED");
      options.add("--sun-misc-unsafe-memory-access=allow");
      options.addAll(List.of(configuration, "-Dnode=" + node, "-Ddata=" + data));
      options.add("-Dcounters.port=" + httpPorts.get(node - 1));
      options.add("-Dpekko.management.http.port=" + managementPorts.get(node - 1));
      options.add("-Dpekko.remote.artery.canonical.port=" + arteryPorts.get(node - 1));
      options.add("-Dpekko.remote.artery.bind.bind-timeout=60s");
      options.add("-Dpekko.logger-startup-timeout=60s");
      for (int seed = 0; seed < count; seed++) {
        options.add(
            "-Dpekko.cluster.seed-nodes.%s=pekko://counters@127.0.0.1:%s"
                .formatted(seed, arteryPorts.get(seed)));
      }
      nodes.add(
          JvmSpec.of("node-" + node, Node.class, log).withOptions(options.toArray(String[]::new)));
    }
    this.jvms = JvmGroup.of(nodes);
    jvms.startAll();
  }

  /** Runs the operator's command against node 2, and prints and returns its output. */
  String troupe(String command) throws IOException, InterruptedException {
    List<String> all = new ArrayList<>();
    all.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    all.addAll(List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")));
    all.add("io.troupe.cli.Main");
    all.addAll(List.of(command.split(" ")));
    ProcessBuilder builder = new ProcessBuilder(all).redirectErrorStream(true);
    builder.environment().put("TROUPE_AT", "127.0.0.1:" + managementPorts.get(1));
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    System.out.print("$ troupe " + command + "\n" + output);
    assertEquals(0, process.waitFor(), output);
    return output;
  }

  /** Asks all counters at once, again and again until all have answered. */
  List<Long> askAll(int node, String method) {
    return Waiting.until(
        "answers through node " + node,
        Duration.ofMinutes(3),
        () -> {
          var asked =
              IntStream.range(0, COUNTERS)
                  .mapToObj(counter -> send(method, httpPorts.get(node - 1), "/c" + counter))
                  .toList();
          List<Long> counts =
              asked.stream()
                  .flatMap(answer -> Waiting.get(answer).stream())
                  .map(count -> Long.valueOf(count.strip()))
                  .toList();
          return counts.size() == COUNTERS ? Optional.of(counts) : Optional.empty();
        });
  }

  private void awaitAnswer(int port, String path) {
    Waiting.until(
        "an answer at " + path, Duration.ofMinutes(3), () -> Waiting.get(send("GET", port, path)));
  }

  private CompletionStage<Optional<String>> send(String method, int port, String path) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .method(method, BodyPublishers.noBody())
            .build();
    return http.sendAsync(request, BodyHandlers.ofString())
        .handle((response, failure) ->
            Optional.ofNullable(response)
                .filter(it -> it.statusCode() == 200)
                .map(it -> it.body()));
  }

  void kill(int node) {
    jvms.member("node-" + node).kill();
  }

  void stop() {
    jvms.killAll();
  }

  @Override
  public void close() {
    jvms.close();
  }
}
