package io.troupe.cli.data;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.client.Json;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import io.troupe.cli.console.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Puts the result of a job into words. */
final class JobReport {
  private static final Set<String> SHOWN_IF_ANY = Set.of("sends", "timers", "keys");

  private JobReport() {}

  /** Prints the result of a job, and fails if that has left ids or values out. */
  static void print(String summary, JsonNode result, Printer out) throws CommandFailure {
    warnings(result).forEach(out::warning);
    printOffsets(result, out);
    String line = counted(summary, result);
    int refused = result.path("refused").size();
    if (refused > 0) {
      throw new CommandFailure(
          ExitCode.NO, line + ", except the " + refused + " ids that are listed");
    } else if (result.path("gaps").asLong() > 0) {
      throw new CommandFailure(
          ExitCode.NO, line + ", with gaps: the field \"gap\" of their lines says why");
    }
    out.done(line);
  }

  static void printOffsets(JsonNode result, Printer out) {
    List<List<String>> offsets =
        result.path("offsets").properties().stream()
            .map(tag -> List.of(tag.getKey(), tag.getValue().asText()))
            .toList();
    if (!offsets.isEmpty()) {
      out.table(
          Table.of("Offsets for projections on that journal", List.of("tag", "offset"), offsets));
    }
  }

  /** Returns the summary with the numbers of the result. */
  static String counted(String summary, JsonNode result) {
    String counts =
        result.properties().stream()
            .filter(field -> field.getValue().isValueNode())
            .filter(
                field -> !SHOWN_IF_ANY.contains(field.getKey()) || field.getValue().asLong() > 0)
            .map(field -> field.getKey() + " " + field.getValue().asText())
            .collect(Collectors.joining(", "));
    return counts.isEmpty() ? summary : summary + " (" + counts + ")";
  }

  /** Returns a line for each warning, and for each id that is refused. */
  static List<String> warnings(JsonNode result) {
    List<String> lines = new ArrayList<>();
    for (String node : Json.texts(result.path("away"))) {
      lines.add(node + " is away, and still has the data: it erases it when it returns");
    }
    lines.addAll(Json.texts(result.path("warnings")));
    result
        .path("refused")
        .properties()
        .forEach(id -> lines.add(id.getKey() + ": " + id.getValue().asText()));
    return lines;
  }
}
