package io.troupe.app.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.troupe.app.http.GroupView;
import io.troupe.app.http.ShardsView;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** Asks one node about its groups and shards, over HTTP. */
final class NodeClient {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final HttpClient http = HttpClient.newBuilder().connectTimeout(TIMEOUT).build();
  private final URI node;

  NodeClient(URI node) {
    this.node = node;
  }

  List<GroupView> groups() throws CommandFailure {
    JsonNode all = send(HttpRequest.newBuilder(node.resolve("/groups")).GET());
    return List.of(MAPPER.convertValue(all, GroupView[].class));
  }

  GroupView group(String name) throws CommandFailure {
    JsonNode status = send(HttpRequest.newBuilder(node.resolve("/groups/" + encoded(name))).GET());
    return MAPPER.convertValue(status, GroupView.class);
  }

  /**
   * @param what behind the group's name, as {@code members?voters=a,b}
   */
  void change(String name, String what) throws CommandFailure {
    URI resource = node.resolve("/groups/" + encoded(name) + "/" + what);
    send(HttpRequest.newBuilder(resource).PUT(BodyPublishers.noBody()));
  }

  ShardsView shards() throws CommandFailure {
    JsonNode status = send(HttpRequest.newBuilder(node.resolve("/shards")).GET());
    return MAPPER.convertValue(status, ShardsView.class);
  }

  /**
   * @param what {@code drain} or {@code admit}
   */
  void changeShards(String what, String name) throws CommandFailure {
    URI resource = node.resolve("/shards/" + what + "/" + encoded(name));
    send(HttpRequest.newBuilder(resource).PUT(BodyPublishers.noBody()));
  }

  static String encoded(String name) {
    return URLEncoder.encode(name, StandardCharsets.UTF_8);
  }

  private JsonNode send(HttpRequest.Builder builder) throws CommandFailure {
    HttpRequest request = builder.timeout(TIMEOUT).build();
    boolean isChange = !request.method().equals("GET");
    try {
      HttpResponse<byte[]> response = http.send(request, BodyHandlers.ofByteArray());
      JsonNode body = MAPPER.readTree(response.body());
      if (response.statusCode() >= 300) {
        boolean isUnknown = isChange && response.statusCode() == 504;
        throw new CommandFailure(
            isUnknown ? ExitCode.UNKNOWN : ExitCode.NO,
            body.path("detail").asText(body.toString()));
      }
      return body;
    } catch (IOException e) {
      boolean wasSent =
          !(e instanceof ConnectException || e instanceof HttpConnectTimeoutException);
      if (isChange && wasSent) {
        throw new CommandFailure(
            ExitCode.UNKNOWN,
            "no answer from %s (%s). The change may have happened, or not: look at the status"
                .formatted(node, e));
      }
      throw new CommandFailure(
          ExitCode.FAILED,
          "no answer from " + node + " (" + e + "): name a node that runs with --at");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandFailure(ExitCode.FAILED, "interrupted");
    }
  }
}
