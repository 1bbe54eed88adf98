package io.troupe.cli.data;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.client.Json;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import java.util.List;

/** Fails a command that has asked all nodes, if its answer is incomplete. */
final class SilentNodes {

  private SilentNodes() {}

  static void requireNoneIn(JsonNode answer) throws CommandFailure {
    List<String> silent = Json.texts(answer.path("silentNodes"));
    if (!silent.isEmpty()) {
      throw new CommandFailure(
          ExitCode.NO,
          ("the list lacks the entities on %s, which did not answer: see `troupe status`. Each node"
                  + " needs this version of troupe-management")
              .formatted(String.join(", ", silent)));
    }
  }
}
