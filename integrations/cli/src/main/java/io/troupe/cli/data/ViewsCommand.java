package io.troupe.cli.data;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.Json;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import io.troupe.cli.console.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code troupe views}. */
@Command(
    name = "views",
    subcommands = LeaveOutCommand.class,
    mixinStandardHelpOptions = true,
    description =
        "List the views with their progress, show the rows of one, or leave an entity out.")
public final class ViewsCommand implements Callable<Integer> {

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Parameters(paramLabel = "VIEW", arity = "0..1", description = "Show the rows of this view.")
  private String view = "";

  @Option(
      names = "--prefix",
      paramLabel = "KEY",
      description =
          "Only rows whose keys begin with this text, or with these parts in JSON: '[\"anna\","
              + " 3]'.")
  private String prefix = "[]";

  @Option(names = "--descending", description = "Begin with the largest key.")
  private boolean isDescending;

  @Option(
      names = "--limit",
      paramLabel = "COUNT",
      defaultValue = "20",
      description = "Show at most so many rows. Default: ${DEFAULT-VALUE}.")
  private int limit;

  @Option(names = "--after", paramLabel = "CURSOR", description = "Go on after an earlier page.")
  private String after = "";

  @Option(names = "--json", description = "Print JSON.")
  private boolean isJson;

  @Override
  public Integer call() throws CommandFailure {
    if (view.isEmpty() && (!prefix.equals("[]") || isDescending || !after.isEmpty())) {
      throw CommandFailure.usage("--prefix, --descending and --after need the name of a view");
    }
    JsonNode answer =
        connection.client().send(Request.get(view.isEmpty() ? "/views" : rowsRoute()));
    try (Printer out = new Printer(spec)) {
      if (isJson) {
        out.json(answer);
      } else if (view.isEmpty()) {
        printViews(answer.path("views"), out);
      } else {
        printRows(answer, out);
      }
    }
    return ExitCode.OK;
  }

  private String rowsRoute() {
    return "/views/rows?view=%s&prefix=%s&order=%s&limit=%s%s"
        .formatted(
            Request.encoded(view),
            Request.encoded(prefix),
            isDescending ? "descending" : "ascending",
            limit,
            after.isEmpty() ? "" : "&after=" + Request.encoded(after));
  }

  private static void printViews(JsonNode views, Printer out) {
    if (views.isEmpty()) {
      out.line("the store has no view");
      return;
    }
    List<List<String>> rows = new ArrayList<>();
    for (JsonNode view : views) {
      rows.add(
          List.of(
              view.path("name").asText(),
              String.join(", ", Json.texts(view.path("types"))),
              view.path("rows").asText(),
              view.path("ready").asBoolean()
                  ? (view.path("stale").asBoolean() ? "ready, with stale rows" : "ready")
                  : Printer.step(
                      "being built", view.path("done").asLong(), view.path("total").asLong())));
    }
    out.table(Table.of("views", List.of("view", "types", "rows", "state"), rows));
    for (JsonNode view : views) {
      if (view.path("failure").isTextual()) {
        out.warning(view.path("name").asText() + ": " + view.path("failure").asText());
      }
      if (view.path("leftOut").asLong() > 0) {
        List<String> ids = Json.texts(view.path("leftOutIds"));
        out.warning(
            "%s: entities that are left out: %s%s"
                .formatted(
                    view.path("name").asText(),
                    view.path("leftOut").asText(),
                    ids.isEmpty() ? "" : " (" + String.join(", ", ids) + ")"));
      }
    }
  }

  private void printRows(JsonNode page, Printer out) {
    List<List<String>> rows = new ArrayList<>();
    for (JsonNode row : page.path("rows")) {
      JsonNode payload = row.path("payload");
      rows.add(
          List.of(
              String.join(", ", Json.texts(row.path("key"))),
              row.path("persistenceId").asText(),
              payload.path(payload.path("text").isTextual() ? "text" : "problem").asText()));
    }
    if (rows.isEmpty()) {
      out.line("no rows");
      if (page.path("hint").isTextual()) {
        out.warning(
            page.path("hint").asText()
                + ". In --prefix, write a number as '[42]', and a time as '[{\"time\":"
                + " \"2030-01-31T12:00:00Z\"}]'");
      }
    } else {
      out.table(Table.of(view, List.of("key", "entity", "value"), rows));
    }
    if (page.path("next").isTextual()) {
      out.line("there are more: add --after " + page.path("next").asText());
    }
  }
}
