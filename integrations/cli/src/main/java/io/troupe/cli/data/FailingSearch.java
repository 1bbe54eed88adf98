package io.troupe.cli.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.troupe.cli.client.Job;
import io.troupe.cli.client.Json;
import io.troupe.cli.client.NodeClient;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import io.troupe.sharding.spi.IdListFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The work of {@code troupe entities TYPE --failing --try-all}. */
final class FailingSearch {
  private final String type;
  private final Printer out;

  /** The cause of each id. */
  private final ObjectNode failing = JsonNodeFactory.instance.objectNode();

  private long tried;

  FailingSearch(String type, Printer out) {
    this.type = type;
    this.out = out;
  }

  /**
   * Searches, and prints the result.
   *
   * @param idFile gets all failing ids, however few are shown
   */
  void run(NodeClient client, int limit, boolean isJson, @Nullable Path idFile)
      throws CommandFailure {
    if (idFile != null && Files.exists(idFile, LinkOption.NOFOLLOW_LINKS)) {
      throw CommandFailure.usage(idFile + " exists: give --write-ids the name of a new file");
    }
    search(client);
    if (isJson) {
      ObjectNode all = JsonNodeFactory.instance.objectNode().put("tried", tried);
      out.json(all.set("failing", failing));
    } else {
      print(limit);
    }
    if (idFile != null) {
      write(idFile);
      if (!isJson) {
        out.line("ids written to %s: %d".formatted(idFile, failing.size()));
      }
    }
  }

  private void search(NodeClient first) throws CommandFailure {
    NodeClient client = first;
    Map<String, Object> body = new HashMap<>(Map.of("type", type));
    Optional<String> next;
    do {
      Job job = Job.start(client, Request.post("/entities/try", body));
      client = client.pinned(); // another node may run another release
      JsonNode result = job.await(out);
      out.endProgress();
      if (result.has("expired")) {
        throw new CommandFailure(
            ExitCode.UNKNOWN,
            "the node has dropped the result before this command has read it: repeat the command");
      }
      tried += result.path("tried").asLong();
      result.path("failing").properties().forEach(it -> failing.set(it.getKey(), it.getValue()));
      next = Json.text(result.path("next"));
      next.ifPresent(cursor -> body.put("after", cursor));
    } while (next.isPresent());
  }

  private void print(int limit) {
    out.line("entities that cannot recover: %d of %d".formatted(failing.size(), tried));
    failing.properties().stream()
        .limit(limit)
        .forEach(
            it -> out.line("  %s %s: %s".formatted(type, it.getKey(), it.getValue().asText())));
    if (failing.size() > limit) {
      out.warning("%d more are not shown: raise --limit".formatted(failing.size() - limit));
    }
    out.note("entities with another persistence id than %s|ID were not tried".formatted(type));
  }

  private void write(Path file) throws CommandFailure {
    try {
      IdListFile.write(
          file, failing.properties().stream().map(it -> type + "|" + it.getKey()).toList());
    } catch (IOException e) {
      throw CommandFailure.usage("the ids cannot be written to " + file + ": " + e);
    }
  }
}
