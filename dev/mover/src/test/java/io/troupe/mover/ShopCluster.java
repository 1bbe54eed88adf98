package io.troupe.mover;

import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.JvmGroup;
import io.troupe.testkit.multijvm.JvmSpec;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Three new nodes of the {@link Shop}. All are processes, or all but the first. */
final class ShopCluster implements AutoCloseable {
  static final String FIRST = "node-0";

  private static final Pattern WORKER = Pattern.compile("node=Optional\\[(node-\\d)");

  private final HttpClient http = HttpClient.newHttpClient();
  private final List<Integer> ports = FreePorts.take(3);
  private final List<Integer> artery = FreePorts.take(3);
  private final String url;
  private final Path directory;
  private final JvmGroup processes;

  ShopCluster(String url, Path directory, boolean isFirstHere) throws IOException {
    this.url = url;
    this.directory = directory;
    List<JvmSpec> specs = new ArrayList<>();
    for (int node = isFirstHere ? 1 : 0; node < 3; node++) {
      Path settings =
          Files.writeString(directory.resolve("node-" + node + ".conf"), settingsOf(node));
      specs.add(
          JvmSpec.of(
                  "node-" + node,
                  ShopProcess.class,
                  Path.of("target/migration-%d.log".formatted(ports.get(node))))
              .withArguments(settings.toString(), ports.get(node).toString())
              .withOptions(
                  "-Xmx512m",
                  "-XX:TieredStopAtLevel=1",
                  "-XX:+UseSerialGC",
                  "-Dlogback.configurationFile=logback-process.xml"));
    }
    this.processes = JvmGroup.of(specs);
  }

  String settingsOf(int node) {
    String seeds =
        artery.stream()
            .map(port -> "\"pekko://shop@127.0.0.1:" + port + "\"")
            .collect(Collectors.joining(", "));
    return Shop.settings(url)
        + """
        include required(classpath("troupe-switch.conf"))
        troupe { node-id = node-%d, data-dir = "%s" }
        troupe.sharding { founding-nodes = [node-0, node-1, node-2], shards = 5, switch.replaces = jdbc }
        pekko { remote.artery.canonical.port = %d, cluster.seed-nodes = [%s] }
        """
            .formatted(node, directory.resolve("node-" + node), artery.get(node), seeds);
  }

  JvmGroup processes() {
    return processes;
  }

  static String workerIn(String status) {
    Matcher worker = WORKER.matcher(status);
    return worker.find() ? worker.group(1) : "";
  }

  void awaitAnswerOf(String node) {
    Waiting.until(node + " answers", () -> Waiting.get(ask(node, "status")).contains("phase="));
  }

  CompletionStage<String> ask(String node, String path) {
    int port = ports.get(Integer.parseInt(node.substring("node-".length())));
    URI uri = URI.create("http://127.0.0.1:%d/%s".formatted(port, path));
    return http.sendAsync(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
        .handle((response, failure) -> failure == null ? response.body() : "no answer");
  }

  @Override
  public void close() {
    processes.close();
  }
}
