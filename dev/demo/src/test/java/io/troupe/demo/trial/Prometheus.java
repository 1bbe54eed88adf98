package io.troupe.demo.trial;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A Prometheus server on loopback that scrapes some nodes each second, as the job "troupe". */
final class Prometheus implements AutoCloseable {
  private final URI url = URI.create("http://127.0.0.1:" + FreePorts.take(1).get(0) + "/");
  private final Program server;

  Prometheus(Path directory, Path rules, List<URI> nodes) throws IOException {
    Path config = directory.resolve("prometheus.yml");
    Files.writeString(
        config,
        """
        global: { scrape_interval: 1s, evaluation_interval: 1s }
        rule_files: ["%s"]
        scrape_configs:
          - job_name: troupe
            static_configs:
              - targets: [%s]
        """
            .formatted(
                rules.toAbsolutePath(),
                nodes.stream()
                    .map(node -> '"' + node.getAuthority() + '"')
                    .collect(Collectors.joining(", "))));
    this.server =
        new Program(
            directory.resolve("prometheus.log"),
            "prometheus",
            "--config.file=" + config,
            "--storage.tsdb.path=" + directory.resolve("prometheus"),
            "--web.listen-address=" + url.getAuthority());
  }

  /** Returns the data of a route below {@code /api/v1/}. */
  JsonNode get(String path) {
    Waiting.until(
        "Prometheus is ready",
        Program.TIMEOUT,
        () -> Optional.of(url.resolve("-/ready")).filter(Program::answers));
    return Program.json(Program.send("GET", url.resolve("api/v1/" + path), "")).get("data");
  }

  /** Returns the series of an expression now; fails if it is no valid one. */
  JsonNode query(String expression) {
    return get("query?query=" + URLEncoder.encode(expression, UTF_8)).get("result");
  }

  /** Waits until an expression has a series. */
  JsonNode await(String expression) {
    return Waiting.until(
        expression,
        Program.TIMEOUT,
        () -> {
          Waiting.pause(Duration.ofMillis(200).toNanos());
          return Optional.of(query(expression)).filter(series -> !series.isEmpty());
        });
  }

  @Override
  public void close() {
    server.close();
  }
}
