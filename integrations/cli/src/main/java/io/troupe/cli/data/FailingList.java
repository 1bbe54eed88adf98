package io.troupe.cli.data;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import io.troupe.persistence.FileAccess;
import io.troupe.sharding.spi.IdListFile;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** The answer to {@code troupe entities --failing}. */
record FailingList(JsonNode json) {

  static final int MAX_LIMIT = 10_000;

  void print(int limit, Printer out) {
    JsonNode entities = json.path("entities");
    int total = json.path("total").asInt();
    int shown = Math.min(limit, entities.size());
    if (total > 0) {
      out.line(
          "entities that cannot recover: %s%d"
              .formatted(json.path("full").asBoolean() ? "at least " : "", total));
    } else if (json.path("silentNodes").isEmpty()) {
      out.line("no entity is known to fail");
      out.line(
          "After a deployment or a failover, an entity is listed only once it gets a message."
              + " --try-all tries each entity of a type.");
    }
    for (int i = 0; i < shown; i++) {
      JsonNode it = entities.get(i);
      out.line(
          "  %s %s: %s %d, on %s"
              .formatted(
                  it.path("type").asText(),
                  it.path("id").asText(),
                  stepOf(it),
                  it.path("sequenceNr").asLong(),
                  it.path("node").asText()));
      out.line("    " + it.path("cause").asText());
    }
    if (shown < total) {
      out.warning("%d more are not shown: name a TYPE, or raise --limit".formatted(total - shown));
    }
  }

  private static String stepOf(JsonNode entity) {
    return switch (entity.path("step").asText()) {
      case "snapshot" -> "at snapshot";
      case "state" -> "at revision";
      case "completion" -> "after event";
      default -> "at event";
    };
  }

  /** Writes a new file that {@link IdFile} reads, and returns the number of its ids. */
  int writeIds(String type, Path file) throws CommandFailure {
    List<String> ids =
        json.path("entities").findValuesAsText("id").stream().map(id -> type + "|" + id).toList();
    try {
      FileAccess.OWNER.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE).close();
      IdListFile.write(file, ids);
      return ids.size();
    } catch (FileAlreadyExistsException e) {
      throw CommandFailure.usage(file + " exists: give --write-ids the name of a new file");
    } catch (IOException e) {
      throw CommandFailure.usage("the ids cannot be written to " + file + ": " + e);
    }
  }

  /** Fails if more entities fail than a file has. */
  void requireAllIn(Path file, int written) throws CommandFailure {
    if (written < json.path("total").asInt() || json.path("full").asBoolean()) {
      throw new CommandFailure(
          ExitCode.NO,
          "more entities fail than %s has: repair these, and list again".formatted(file));
    }
  }
}
