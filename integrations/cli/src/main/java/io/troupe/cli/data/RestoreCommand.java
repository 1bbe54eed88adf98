package io.troupe.cli.data;

import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe backup restore SOURCE}. */
@Command(
    name = "restore",
    mixinStandardHelpOptions = true,
    description = {
      "Load a backup into a new, empty cluster.",
      "",
      "Without options, the newest whole one. A cluster that has data refuses.",
      "",
      "The restored cluster makes no durable call until `troupe calls resume --all`. Entities that"
          + " later backups in SOURCE know as erased are left out.",
      "",
      "A restore loses all writes after the backup. If one disk is lost, use `troupe nodes replace"
          + " NODE`. If most disks are lost but some survive, `troupe recover` usually loses less."
          + " If only some entities are wrong, see `troupe help mend`."
    })
public final class RestoreCommand extends JobCommand {
  @Parameters(paramLabel = "SOURCE", description = Arguments.ON_NODE)
  private String source = "";

  @Option(
      names = "--backup",
      paramLabel = "ID",
      description = "One that `troupe backup list SOURCE` shows.")
  private @Nullable String backup;

  @Option(
      names = "--before",
      paramLabel = "TIME",
      description = "The last one before this time, such as 2030-01-31T14:05:00Z.")
  private @Nullable String before;

  @Override
  Request request() throws CommandFailure {
    Map<String, Object> body = new HashMap<>(Map.of("source", Arguments.onNode(source)));
    if (backup != null && before != null) {
      throw CommandFailure.usage("give --backup or --before, not both");
    } else if (backup != null) {
      body.put("backup", backup);
    } else if (before != null) {
      body.put("before", Arguments.time("--before", before).toString());
    }
    return Request.post("/restore", body);
  }

  @Override
  String summary() {
    return "restored from " + source;
  }
}
