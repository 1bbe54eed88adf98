package io.troupe.cli.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import io.troupe.persistence.FileAccess;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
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
    String prefix = type + "|"; // a mend takes it off each line that has it
    List<String> ids =
        json.path("entities").findValuesAsText("id").stream()
            .filter(FailingList::fitsOnLine)
            .map(id -> id.startsWith(prefix) ? prefix + id : id)
            .toList();
    try {
      FileAccess.OWNER.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE).close();
      Files.write(file, ids);
      return ids.size();
    } catch (FileAlreadyExistsException e) {
      throw CommandFailure.usage(file + " exists: give --write-ids the name of a new file");
    } catch (IOException e) {
      throw CommandFailure.usage("the ids cannot be written to " + file + ": " + e);
    }
  }

  /** Any other id would be read back as the id of another entity. */
  private static boolean fitsOnLine(String id) {
    return id.lines().count() == 1
        && id.equals(id.strip())
        && !id.startsWith("\uFEFF")
        && id.indexOf('\0') < 0
        && UTF_8.newEncoder().canEncode(id);
  }

  /** Fails if more entities fail than a file has. */
  void requireAllIn(Path file, int written) throws CommandFailure {
    if (written < json.path("entities").size()) {
      throw new CommandFailure(
          ExitCode.NO,
          "%s lacks %d of the ids, as they have a line break or white space at an end: mend each by its id"
              .formatted(file, json.path("entities").size() - written));
    } else if (written < json.path("total").asInt() || json.path("full").asBoolean()) {
      throw new CommandFailure(
          ExitCode.NO,
          "more entities fail than %s has: mend these, and list again".formatted(file));
    }
  }
}
