package io.troupe.compatibility.documented;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import io.troupe.app.node.AppNode;
import io.troupe.app.node.NodeStartException;
import io.troupe.testkit.multijvm.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;

/** A node on its own, and what its HTTP API answers: status, headers, and the fields of JSON. */
final class Routes implements AutoCloseable {
  /** Begins the subject of a request. */
  static final String PREFIX = "request ";

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final Set<String> HEADERS_OF_THE_SERVER =
      Set.of("connection", "content-length", "date", "server");

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final AppNode node;

  /** Starts the node, and returns when it takes writes and is a member of its cluster. */
  Routes(Path directory) throws NodeStartException {
    int port = FreePorts.take(1).get(0);
    String settings =
        """
        troupe.node-id = node-1
        troupe.data-dir = "%s"
        troupe.groups.kv.voters = [node-1]
        troupe.sharding { founding-nodes = [node-1], shards = 3 }
        troupe.app.http.port = 0
        pekko.management.http.port = 0
        pekko.loglevel = WARNING
        pekko.actor.provider = cluster
        pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %d }
        pekko.remote.artery.bind.bind-timeout = 30 s
        pekko.cluster.seed-nodes = ["pekko://troupe@127.0.0.1:%d"]
        pekko.cluster.jmx.enabled = off
        pekko.persistence.journal.plugin = troupe.sharding.journal
        pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
        pekko.coordinated-shutdown.exit-jvm = off
        """
            .formatted(directory, port, port);
    node = AppNode.start(ConfigFactory.load(ConfigFactory.parseString(settings)));
    await("PUT /kv/started", "status 2");
    await("GET /status", "field members[]");
  }

  /**
   * Sends a request, and again while the node answers that it is not ready.
   *
   * @param request {@link #PREFIX}, a method and a path, then any number of headers as {@code
   *     name:value}
   */
  Set<String> answerTo(String request) {
    return await(request.substring(PREFIX.length()), "status [1-4]");
  }

  private Set<String> await(String request, String factPrefix) {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    String pattern = factPrefix.replace("[]", "\\[]") + ".*";
    Set<String> facts = send(request);
    while (facts.stream().noneMatch(fact -> fact.matches(pattern))) {
      if (System.nanoTime() - deadline > 0) {
        throw new AssertionError(request + " still gives " + facts + " after " + TIMEOUT);
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      facts = send(request);
    }
    return facts;
  }

  private Set<String> send(String request) {
    String[] words = request.split(" ", -1);
    HttpRequest.Builder builder =
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + node.httpAddress().getPort() + words[1]))
            .timeout(TIMEOUT)
            .method(
                words[0],
                words[0].equals("PUT")
                    ? HttpRequest.BodyPublishers.ofString("value")
                    : HttpRequest.BodyPublishers.noBody());
    for (int i = 2; i < words.length; i++) {
      String[] header = words[i].split(":", 2);
      builder.header(header[0], header[1]);
    }
    try {
      return facts(client.send(builder.build(), HttpResponse.BodyHandlers.ofString()));
    } catch (IOException e) {
      throw new UncheckedIOException(request, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(request + " was interrupted", e);
    }
  }

  private static Set<String> facts(HttpResponse<String> response) throws IOException {
    Set<String> facts = new TreeSet<>();
    facts.add("status " + response.statusCode());
    response.headers().map().keySet().stream()
        .filter(header -> !HEADERS_OF_THE_SERVER.contains(header))
        .forEach(header -> facts.add("header " + header));
    if (response.headers().firstValue("content-type").orElse("").contains("json")) {
      addFields("", new ObjectMapper().readTree(response.body()), facts);
    }
    return facts;
  }

  private static void addFields(String path, JsonNode json, Set<String> facts) {
    if (json.isArray()) {
      json.forEach(element -> addFields(path + "[]", element, facts));
    }
    for (var field : json.properties()) {
      String name = path.isEmpty() ? field.getKey() : path + "." + field.getKey();
      facts.add("field " + name);
      addFields(name, field.getValue(), facts);
    }
  }

  @Override
  public void close() {
    node.close();
  }
}
