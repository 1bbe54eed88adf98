package io.troupe.cli.data;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.Json;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code troupe deliveries}. */
@Command(
    name = "deliveries",
    subcommands = {DropDeliveryCommand.class, DropStuckCommand.class},
    mixinStandardHelpOptions = true,
    description = {
      "List or drop the outbox messages, timers and calls that fail or are overdue.",
      "",
      "The list has those of all entities, the oldest first. Of the outbox messages from one entity"
          + " to another it has only the first, which holds up the others. Paused calls are listed"
          + " too. Exits with 1 if a shard does not answer."
    })
public final class DeliveriesCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();
  @Mixin private DeliveryFilterOptions filter = new DeliveryFilterOptions();

  @Option(
      names = "--after",
      paramLabel = "PLACE",
      description = "Go on where an earlier page has ended. Give the same filters.")
  private @Nullable String from;

  @Option(
      names = "--limit",
      paramLabel = "COUNT",
      defaultValue = "20",
      description = "Show at most so many. Default: ${DEFAULT-VALUE}.")
  private int limit;

  @Option(names = "--all", description = "Also list those that are young, or not yet due.")
  private boolean isAll;

  @Option(names = "--json", description = "Print JSON.")
  private boolean isJson;

  @Override
  public Integer call() throws CommandFailure {
    if (limit < 1 || limit > DeliveryFilterOptions.MAX_LIMIT) {
      throw CommandFailure.usage("--limit lies between 1 and " + DeliveryFilterOptions.MAX_LIMIT);
    }
    String route = isAll ? "/deliveries/all" : "/deliveries";
    JsonNode stuck = filter.read(connection.client(), route, Optional.ofNullable(from), limit);
    List<String> silent = Json.texts(stuck.path("silentShards"));
    try (Printer out = new Printer(spec)) {
      if (isJson) {
        out.json(stuck);
      } else if (!stuck.path("deliveries").isEmpty() || stuck.path("more").asBoolean()) {
        print(stuck, out);
      } else if (silent.isEmpty()) {
        out.line(textOfNone(filter.isEmpty() && from == null));
      }
    }
    if (!silent.isEmpty()) {
      throw new CommandFailure(
          ExitCode.NO,
          "the list lacks the shards %s, which do not answer: see `troupe status`"
              .formatted(silent));
    }
    return ExitCode.OK;
  }

  private String textOfNone(boolean isWholeList) {
    if (isAll) {
      return "no outbox message, timer or call " + (isWholeList ? "waits" : "fits these options");
    }
    return isWholeList
        ? "no outbox message or timer fails or is overdue"
        : "no outbox message or timer that fails or is overdue fits these options";
  }

  private void print(JsonNode stuck, Printer out) {
    JsonNode deliveries = stuck.path("deliveries");
    out.line(
        "%s: %d shown%s"
            .formatted(
                isAll
                    ? "outbox messages, timers and calls that wait"
                    : "outbox messages and timers that fail or are overdue",
                deliveries.size(),
                stuck.path("more").asBoolean() ? "; there may be more" : ""));
    for (JsonNode delivery : deliveries) {
      EntityText.printDelivery(delivery, " of " + delivery.path("persistenceId").asText(), out);
    }
    Json.text(stuck.path("next"))
        .ifPresent(next -> out.line("for the next page, add --after " + next));
  }
}
