package io.troupe.cli.client;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;

/**
 * A request to a node.
 *
 * @param path begins with a slash; encoded, with its query
 * @param body JSON, or empty
 */
public record Request(String method, String path, String body) {
  /** The path below which the management port has its routes. */
  private static final String ROOT = "/troupe";

  static final String MAY_HAVE_HAPPENED =
      "The change may have happened, or not: look at the status, or repeat it";

  private static final Duration READ_TIMEOUT = Duration.ofSeconds(40);

  /** A node tries each step of a change for up to 30 seconds. */
  private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(90);

  public static Request get(String route) {
    return new Request("GET", ROOT + route, "");
  }

  public static Request put(String route) {
    return new Request("PUT", ROOT + route, "");
  }

  public static Request post(String route) {
    return new Request("POST", ROOT + route, "");
  }

  public static Request post(String route, Map<String, ?> body) {
    return new Request("POST", ROOT + route, new ObjectMapper().valueToTree(body).toString());
  }

  /** Encodes a segment of a path, or a value in a query. */
  public static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  boolean isChange() {
    return !method.equals("GET");
  }

  /**
   * Sends this request to one node, and returns the answer, whatever its status.
   *
   * @throws CommandFailure with {@link ExitCode#UNKNOWN} if a change may have reached the node, and
   *     otherwise with {@link ExitCode#UNAVAILABLE}
   */
  Answer sendTo(NodeAddress node, Exchange exchange) throws CommandFailure {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(node.resolve(path)).method(method, BodyPublishers.ofString(body));
    if (!body.isEmpty()) {
      request.header("Content-Type", "application/json");
    }
    Duration timeout = isChange() ? CHANGE_TIMEOUT : READ_TIMEOUT;
    try {
      HttpResponse<byte[]> response = exchange.send(request, timeout);
      return new Answer(node, response.statusCode(), Exchange.json(response));
    } catch (NoAnswer e) {
      throw switch (e.kind()) {
        case UNKNOWN_HOST -> unreachable(node + ", whose host is not known");
        case NOT_CONNECTED -> unreachable(node.toString());
        case NO_TLS_CONNECTION ->
            new CommandFailure(
                ExitCode.UNAVAILABLE,
                "no TLS connection to %s (%s): check --ca, --cert and the host name"
                    .formatted(node, e.getMessage()));
        case TIMED_OUT -> lost(node, "within " + timeout.toSeconds() + " s");
        case INTERRUPTED -> lost(node, "before this command was interrupted");
        case CONNECTION_LOST -> lost(node, "(" + e.getMessage() + ")");
      };
    }
  }

  private static CommandFailure unreachable(String node) {
    return new CommandFailure(
        ExitCode.UNAVAILABLE, "no node answers at " + node + ": name one that runs with --at");
  }

  private CommandFailure lost(NodeAddress node, String how) {
    String what = "no answer from " + node + " " + how + ". ";
    return isChange()
        ? new CommandFailure(ExitCode.UNKNOWN, what + MAY_HAVE_HAPPENED)
        : new CommandFailure(
            ExitCode.UNAVAILABLE,
            what + "Check that it is a management port, and whether it needs --ca and --cert");
  }
}
