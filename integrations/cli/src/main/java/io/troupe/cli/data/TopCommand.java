package io.troupe.cli.data;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import io.troupe.cli.console.Table;
import io.troupe.cli.console.Table.Cell;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code troupe top}. */
@Command(
    name = "top",
    mixinStandardHelpOptions = true,
    description = {
      "Show the entities and shards that get the most messages.",
      "",
      "All nodes count for some seconds. Exits with 1 if a node that may lead shards does not"
          + " answer."
    })
public final class TopCommand implements Callable<Integer> {

  private static final int MAX_LIMIT = 100;
  private static final int MAX_SECONDS = 10;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Option(
      names = "--limit",
      paramLabel = "COUNT",
      defaultValue = "10",
      description = "Show at most so many of each. Default: ${DEFAULT-VALUE}.")
  private int limit;

  @Option(
      names = "--seconds",
      paramLabel = "SECONDS",
      defaultValue = "2",
      description = "Count for so long. Default: ${DEFAULT-VALUE}.")
  private int seconds;

  @Option(names = "--json", description = "Print JSON.")
  private boolean isJson;

  @Override
  public Integer call() throws CommandFailure {
    if (limit < 1 || limit > MAX_LIMIT) {
      throw CommandFailure.usage("--limit lies between 1 and " + MAX_LIMIT);
    } else if (seconds < 1 || seconds > MAX_SECONDS) {
      throw CommandFailure.usage("--seconds lies between 1 and " + MAX_SECONDS);
    }
    JsonNode top =
        connection.client().send(Request.get("/top?seconds=" + seconds + "&limit=" + limit));
    try (Printer out = new Printer(spec)) {
      if (isJson) {
        out.json(top);
      } else {
        print(top, out);
      }
    }
    SilentNodes.requireNoneIn(top);
    return ExitCode.OK;
  }

  private void print(JsonNode top, Printer out) {
    out.line(
        "%s messages per second reached entities, over %s s"
            .formatted(decimal(top.path("perSecond").asDouble()), seconds));
    if (!top.path("shards").isEmpty()) {
      out.table(table(top, "entities", List.of("node", "shard", "type", "id")));
      out.table(table(top, "shards", List.of("node", "shard")));
    }
    if (top.path("maxError").asDouble() > 0) {
      out.line(
          "the rate of an entity may be too low by " + decimal(top.path("maxError").asDouble()));
    }
  }

  private static Table table(JsonNode top, String list, List<String> fields) {
    List<List<Cell>> rows = new ArrayList<>();
    for (JsonNode it : top.path(list)) {
      double rate = it.path("perSecond").asDouble();
      List<Cell> row = new ArrayList<>();
      row.add(Cell.number(decimal(rate)));
      row.add(Cell.number(decimal(100 * rate / top.path("perSecond").asDouble()) + " %"));
      fields.forEach(field -> row.add(Cell.text(it.path(field).asText())));
      rows.add(row);
    }
    return new Table(
        "The busiest " + list,
        Stream.concat(Stream.of("messages/s", "share"), fields.stream()).toList(),
        rows);
  }

  private static String decimal(double number) {
    return String.format(Locale.ROOT, "%,.1f", number);
  }
}
