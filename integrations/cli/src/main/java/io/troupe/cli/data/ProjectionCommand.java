package io.troupe.cli.data;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.Json;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.Confirmation;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import io.troupe.cli.console.Table;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code troupe projection}. */
@Command(
    name = "projection",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description =
        "List, pause, resume, reset or divide the projections whose offsets are in Troupe.")
public final class ProjectionCommand {
  private static final String NAME = "As `troupe projection list` shows it.";

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  /** A projection, or one of its workers. */
  static final class Which {
    @Parameters(index = "0", paramLabel = "NAME", description = NAME)
    private String name = "";

    @Option(names = "--worker", paramLabel = "KEY", description = "Only this worker. Default: all.")
    private @Nullable String key;

    private Map<String, Object> body() throws CommandFailure {
      Map<String, Object> body = new HashMap<>(Map.of("name", Arguments.decoded(name)));
      if (key != null) {
        body.put("key", Arguments.decoded(key));
      }
      return body;
    }
  }

  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = "Show the state, the offset and the lag of each worker of each projection.")
  int list(@Option(names = "--json", description = "Print JSON.") boolean isJson)
      throws CommandFailure {
    JsonNode answer = connection.client().send(Request.get("/projections"));
    List<List<String>> rows = new ArrayList<>();
    answer.path("projections").forEach(worker -> rows.add(rowOf(worker)));
    try (Printer out = new Printer(spec)) {
      if (isJson) {
        out.json(answer);
      } else if (rows.isEmpty()) {
        out.line("no projection has its offset in this store");
      } else {
        out.table(
            Table.of(
                "projections",
                List.of("name", "key", "state", "node", "offset", "waiting", "lag"),
                rows));
        answer.path("projections").forEach(worker -> printNext(worker, out));
      }
    }
    return ExitCode.OK;
  }

  private static void printNext(JsonNode worker, Printer out) {
    JsonNode next = worker.path("next");
    if (next.isObject()) {
      out.warning(
          ("the worker %1$s of %2$s stands before number %3$s of %4$s. If the log blames that"
               + " event, and you can do without it, reset the projection with --worker %1$s --to"
               + " %5$s")
              .formatted(
                  worker.path("key").asText(),
                  worker.path("name").asText(),
                  next.path("sequenceNr").asText(),
                  next.path("persistenceId").asText(),
                  next.path("offset").asText()));
    }
  }

  private static List<String> rowOf(JsonNode worker) {
    JsonNode lag = worker.path("lag");
    String failure = worker.path("failure").asText("");
    return List.of(
        worker.path("name").asText(),
        worker.path("key").asText(),
        worker.path("state").asText() + (failure.isEmpty() ? "" : ": " + failure),
        worker.path("node").asText("-"),
        worker.path("offset").asText("-"),
        lag.isObject()
            ? lag.path("waiting").asText() + (lag.path("more").asBoolean() ? "+" : "")
            : "?",
        lag.isObject()
            ? String.format(Locale.ROOT, "%.1f s", lag.path("millis").asLong() / 1e3)
            : "?");
  }

  @Command(
      name = "pause",
      mixinStandardHelpOptions = true,
      description = "Let a projection store its offset and stop, until it is resumed.")
  int pause(@Mixin Which which) throws CommandFailure {
    return change("pause", which.body(), "paused");
  }

  @Command(
      name = "resume",
      mixinStandardHelpOptions = true,
      description = "Let a projection go on that is paused, or that an import holds.")
  int resume(@Mixin Which which) throws CommandFailure {
    return change("resume", which.body(), "resumed");
  }

  @Command(
      name = "reset",
      mixinStandardHelpOptions = true,
      description = "Let a projection begin again, or go on after another offset.")
  int reset(
      @Mixin Which which,
      @Option(
              names = "--to",
              paramLabel = "OFFSET",
              description = "The number of a Sequence offset. Default: the beginning.")
          @Nullable String offset,
      @Mixin Confirmation confirmation)
      throws CommandFailure {
    Map<String, Object> body = which.body();
    if (offset != null && !offset.matches("[1-9][0-9]{0,18}")) {
      throw CommandFailure.usage("--to takes a whole number above 0; leave it out to begin again");
    } else if (offset != null) {
      body.put("offset", offset);
    }
    confirmation.require(
        "The handler of %s gets all events after %s, and no others, whatever it has got before."
            .formatted(which.name, offset == null ? "the beginning" : "offset " + offset));
    return change("reset", body, "reset");
  }

  @Command(
      name = "ranges",
      mixinStandardHelpOptions = true,
      description = "Change the number of slice ranges of a projection, while it runs.")
  int ranges(
      @Parameters(index = "0", paramLabel = "NAME", description = NAME) String name,
      @Parameters(index = "1", paramLabel = "COUNT", description = "From 1 to 256.") int count)
      throws CommandFailure {
    return change("ranges", Map.of("name", name, "ranges", count), "divided");
  }

  private int change(String route, Map<String, Object> body, String done) throws CommandFailure {
    JsonNode changed = connection.client().send(Request.post("/projections/" + route, body));
    try (Printer out = new Printer(spec)) {
      out.done(
          "%s %s: %s"
              .formatted(
                  done,
                  changed.path("name").asText(),
                  String.join(", ", Json.texts(changed.path("keys")))));
    }
    return ExitCode.OK;
  }
}
