package io.troupe.cli.data;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.Json;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code troupe entities}. */
@Command(
    name = "entities",
    mixinStandardHelpOptions = true,
    description =
        "List the ids of the entities of a type that have events or a durable state, in order.")
public final class EntitiesCommand implements Callable<Integer> {

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Parameters(paramLabel = "TYPE", description = "The name of the entity type.")
  private String type = "";

  @Option(
      names = "--limit",
      paramLabel = "COUNT",
      defaultValue = "100",
      description = "Show at most so many. Default: ${DEFAULT-VALUE}.")
  private int limit;

  @Option(names = "--after", paramLabel = "CURSOR", description = "Go on after an earlier page.")
  private String after = "";

  @Option(names = "--json", description = "Print JSON.")
  private boolean isJson;

  @Override
  public Integer call() throws CommandFailure {
    String route =
        "/entities?type=%s&limit=%s%s"
            .formatted(
                Request.encoded(type),
                limit,
                after.isEmpty() ? "" : "&after=" + Request.encoded(after));
    JsonNode page = connection.client().send(Request.get(route));
    try (Printer out = new Printer(spec)) {
      if (isJson) {
        out.json(page);
      } else {
        Json.texts(page.path("ids")).forEach(out::line);
        if (page.path("next").isTextual()) {
          out.warning("there are more: add --after " + page.path("next").asText());
        }
      }
    }
    return ExitCode.OK;
  }
}
