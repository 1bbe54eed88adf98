package io.troupe.cli.data;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.Json;
import io.troupe.cli.client.NodeClient;
import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.Confirmation;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code troupe mend TYPE ID}. */
@Command(
    name = "mend",
    mixinStandardHelpOptions = true,
    description = {
      "Repair entities after a bad release, while all others run.",
      "",
      "Shows both states first. Removes no event, can be undone, and is safe to repeat.",
      "",
      "To take the whole store back to an earlier time, use `troupe backup restore SOURCE`. If one"
          + " disk is lost, use `troupe nodes replace NODE`. If most disks are lost, use `troupe"
          + " recover`."
    })
public final class MendCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();
  @Mixin private Confirmation confirmation = new Confirmation();

  @Parameters(index = "0", paramLabel = "TYPE", description = "The name of the entity type.")
  private String type = "";

  @Parameters(index = "1", arity = "0..1", paramLabel = "ID", description = "The entity's id.")
  private @Nullable String id;

  @Option(
      names = "--ids",
      paramLabel = "FILE",
      description = "A file on this machine, with an id on each line.")
  private @Nullable Path idFile;

  @Mixin private IdFile idReader = new IdFile();

  @Option(names = "--all", description = "All entities of the type.")
  private boolean isAll;

  @Option(
      names = "--drop-snapshots",
      description = "Replay the events of wrong snapshots. Needs --since.")
  private boolean dropsSnapshots;

  @Option(names = "--since", paramLabel = "TIME", description = "Such as 2030-01-31T14:00:00Z.")
  private @Nullable String since;

  @Option(names = "--to-event", paramLabel = "N", description = "Take the state after this event.")
  private @Nullable Long toEvent;

  @Option(
      names = "--from-backup",
      paramLabel = "TARGET",
      description =
          "Take the state from a backup. Needs --before or --backup. " + Arguments.ON_NODE)
  private @Nullable String source;

  @Option(
      names = "--before",
      paramLabel = "TIME",
      description = "The last backup before this time.")
  private @Nullable String before;

  @Option(
      names = "--backup",
      paramLabel = "ID",
      description = "One that `troupe backup list TARGET` shows.")
  private @Nullable String backup;

  @Option(
      names = "--trust-unencrypted",
      description = "With --from-backup: also take a backup from before the encryption.")
  private boolean trustsUnencrypted;

  @Option(
      names = "--taken-back",
      paramLabel = "EVENTS",
      description =
          "If the plan asks: the events that earlier repairs have taken back, such as 3,6-7, or"
              + " none.")
  private @Nullable String takenBack;

  @Option(
      names = "--keep-timers",
      description = "Let the timers and calls of the writes that are taken back go on.")
  private boolean keepsTimers;

  @Option(names = "--undo", description = "Bring back what the last repair has replaced.")
  private boolean isUndo;

  @Option(
      names = "--even-if-written",
      description =
          "Also repair an entity that has written since the plan, and so loses those writes.")
  private boolean isEvenIfWritten;

  @Option(names = "--plan", description = "Show the plan, and change nothing.")
  private boolean isPlan;

  @Override
  public Integer call() throws CommandFailure {
    Map<String, Object> mend = mend();
    NodeClient client = connection.client();
    List<String> ids = ids(client);
    try (Printer out = new Printer(spec)) {
      MendBatches batches = new MendBatches(client, type, mend, isEvenIfWritten, ids, out);
      while (batches.planNext()) {
        if (confirmation.isGiven() && !isPlan) {
          batches.mendPlanned(); // at once, so that few entities write in between
        }
      }
      if (!isPlan && batches.planned() > 0) {
        confirmation.require(
            batches.planned() == 1
                ? "The entity gets the state that is shown."
                : "%d entities get the states that are shown.".formatted(batches.planned()));
        batches.mendPlanned();
      }
      batches.end(isPlan);
    }
    return ExitCode.OK;
  }

  private Map<String, Object> mend() throws CommandFailure {
    if (!isOne(dropsSnapshots, toEvent != null, source != null, isUndo)) {
      throw CommandFailure.usage(
          "give one of --drop-snapshots, --to-event, --from-backup and --undo");
    } else if (dropsSnapshots != (since != null)) {
      throw CommandFailure.usage("give --drop-snapshots and --since together");
    } else if (!isOne(source == null, before != null, backup != null)) {
      throw CommandFailure.usage("give --from-backup together with either --before or --backup");
    } else if (toEvent != null && toEvent < 0) {
      throw CommandFailure.usage("--to-event is " + toEvent + ": give 0 or more");
    }
    Map<String, Object> body = new HashMap<>(Map.of("type", Arguments.decoded(type)));
    if (source != null) {
      body.put("source", Arguments.onNode(source));
      if (trustsUnencrypted) {
        body.put("trustUnencrypted", true);
      }
    }
    if (takenBack != null) {
      body.put("takenBack", takenBack);
    }
    if (keepsTimers) {
      body.put("keepTimers", true);
    }
    if (since != null) {
      body.put("dropSnapshotsSince", Arguments.time("--since", since).toString());
    } else if (toEvent != null) {
      body.put("toEvent", toEvent);
    } else if (before != null) {
      body.put("before", Arguments.time("--before", before).toString());
    } else if (backup != null) {
      body.put("backup", backup);
    } else {
      body.put("undo", true);
    }
    return body;
  }

  private List<String> ids(NodeClient client) throws CommandFailure {
    if (!isOne(id != null, idFile != null, isAll)) {
      throw CommandFailure.usage("give one of an ID, --ids FILE and --all");
    } else if (id != null) {
      return List.of(Arguments.decoded(id));
    } else if (idFile != null) {
      try (Printer out = new Printer(spec)) {
        return idReader.entityIds(idFile, type, out::warning);
      }
    }
    String route = "/entities?limit=1000&type=" + Request.encoded(type);
    JsonNode page = client.send(Request.get(route));
    List<String> ids = new ArrayList<>(Json.texts(page.path("ids")));
    while (page.path("next").isTextual()) {
      page =
          client.send(Request.get(route + "&after=" + Request.encoded(page.path("next").asText())));
      ids.addAll(Json.texts(page.path("ids")));
    }
    if (ids.isEmpty()) {
      throw new CommandFailure(
          ExitCode.NO, "no entity of type " + type + " is stored under TYPE|ID: check the name");
    }
    return List.copyOf(ids);
  }

  private static boolean isOne(Boolean... given) {
    return Stream.of(given).filter(it -> it).count() == 1;
  }
}
