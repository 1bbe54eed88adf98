package io.troupe.app.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.client.Exchange;
import io.troupe.cli.client.NoAnswer;
import io.troupe.cli.client.NodeAddress;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;

/**
 * Turns the answers of one node's key-value store into messages and exit codes. The exit code tells
 * a write that was not done from a write that may have been done.
 */
final class KvClient {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

  private final Exchange exchange;
  private final NodeAddress node;

  /**
   * @param node the node's URL, such as http://127.0.0.1:8081
   * @throws CommandFailure if that is none
   */
  KvClient(String node, Optional<String> token) throws CommandFailure {
    this.exchange = new Exchange(CONNECT_TIMEOUT, token, Optional.empty());
    this.node = NodeAddress.parse("--url", node, "http");
  }

  /** Returns a request for a key; the caller adds method and headers. */
  HttpRequest.Builder key(String key) {
    return HttpRequest.newBuilder(node.resolve("/kv/" + Request.encoded(key)));
  }

  /**
   * Sends it, and returns an answer below 300.
   *
   * @throws CommandFailure for any other answer, or none
   */
  HttpResponse<byte[]> send(HttpRequest.Builder request) throws CommandFailure {
    HttpResponse<byte[]> response = exchange(request);
    if (response.statusCode() >= 300) {
      throw new CommandFailure(exitCode(response.statusCode()), problem(response));
    }
    return response;
  }

  JsonNode status() throws CommandFailure {
    HttpResponse<byte[]> response = send(HttpRequest.newBuilder(node.resolve("/status")));
    JsonNode status = Exchange.json(response);
    if (status.isMissingNode()) {
      throw new CommandFailure(
          ExitCode.FAILED, response.uri() + " did not answer with JSON: is it a Troupe node?");
    }
    return status;
  }

  private HttpResponse<byte[]> exchange(HttpRequest.Builder request) throws CommandFailure {
    try {
      return exchange.send(request, REQUEST_TIMEOUT);
    } catch (NoAnswer e) {
      if (e.isUnconnected()) {
        throw new CommandFailure(
            ExitCode.UNAVAILABLE,
            "no node answers at "
                + node
                + ". Start one with ./troupe node conf/node-1.conf, or name another with --url.");
      }
      throw lost(
          request.build(),
          switch (e.kind()) {
            case TIMED_OUT -> "did not answer within " + REQUEST_TIMEOUT.toSeconds() + " s";
            case INTERRUPTED -> "had not answered when this command was interrupted";
            default -> "closed the connection (" + e.getMessage() + ")";
          });
    }
  }

  private CommandFailure lost(HttpRequest request, String what) {
    boolean read = request.method().equals("GET");
    return new CommandFailure(
        read ? ExitCode.UNAVAILABLE : ExitCode.UNKNOWN,
        node
            + " "
            + what
            + (read ? "; reading again is harmless." : "; the write may have happened or not."));
  }

  private static int exitCode(int status) {
    return switch (status) {
      case 404, 412 -> ExitCode.NO;
      case 503 -> ExitCode.UNAVAILABLE;
      case 504 -> ExitCode.UNKNOWN;
      default -> status < 500 ? ExitCode.USAGE : ExitCode.FAILED;
    };
  }

  private static String problem(HttpResponse<byte[]> response) {
    JsonNode problem = Exchange.json(response);
    return problem.hasNonNull("detail")
        ? problem.path("title").asText() + ": " + problem.path("detail").asText()
        : response.uri() + " answered with status " + response.statusCode();
  }
}
