package io.troupe.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;

/**
 * The answer of a node.
 *
 * @param body a missing node if it is empty or no JSON
 */
public record Answer(NodeAddress from, int status, JsonNode body) {
  /** Returns whether the node cannot answer now, but may later. */
  boolean isBusy() {
    return status == 429 || status == 502 || status == 503 || status == 504;
  }

  /** Returns the body, or fails with the node's words and the exit code that they mean. */
  public JsonNode orFail(Request request) throws CommandFailure {
    if (status / 100 == 2 && (request.isChange() || body.isContainerNode())) {
      return body;
    }
    String detail = body.path("detail").asText("");
    if (status >= 500 && request.isChange() && !isNotNow()) {
      throw new CommandFailure(
          ExitCode.UNKNOWN,
          detail.isEmpty()
              ? from + " answered with status " + status + ". " + Request.MAY_HAVE_HAPPENED
              : detail);
    } else if (status == 404 && isUnknownPath()) {
      throw new CommandFailure(
          ExitCode.UNAVAILABLE,
          ("%s does not serve %s. If the node runs an earlier release than this command, upgrade"
                  + " the node. Otherwise check the address that you name with --at")
              .formatted(from, request.path()));
    } else if (detail.isEmpty()) {
      throw new CommandFailure(
          ExitCode.UNAVAILABLE,
          ("%s answered %s with status %d, and not as Troupe does: name with --at the management"
                  + " port of an application that has troupe-management")
              .formatted(from, request.path(), status));
    } else if (status == 401) {
      throw new CommandFailure(
          ExitCode.NO, detail + " This command takes --token-file, TROUPE_TOKEN or --cert.");
    }
    throw new CommandFailure(ExitCode.NO, detail);
  }

  /** Returns whether the node has done nothing, as while it starts. A proxy's 503 is not that. */
  boolean isNotNow() {
    return status == 503 && body.has("detail");
  }

  private boolean isUnknownPath() {
    return body.path("title").asText().equals("No such path");
  }
}
