package io.troupe.cli.data;

import io.troupe.cli.client.Request;
import io.troupe.cli.console.CommandFailure;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code troupe copy}. */
@Command(
    name = "copy",
    mixinStandardHelpOptions = true,
    description = {
      "Copy all data into other persistence plugins, such as a database's.",
      "",
      "The plugins must be configured on the node that is asked. A copy that broke off goes on when"
          + " this is repeated."
    })
public final class CopyCommand extends JobCommand {
  @Option(
      names = "--journal",
      paramLabel = "PLUGIN",
      description = "Copy events to the plugin with this id, such as jdbc-journal.")
  private @Nullable String journal;

  @Option(
      names = "--snapshot-store",
      paramLabel = "PLUGIN",
      description = "Copy snapshots to this plugin.")
  private @Nullable String snapshotStore;

  @Option(
      names = "--state-store",
      paramLabel = "PLUGIN",
      description = "Copy durable states to this plugin.")
  private @Nullable String stateStore;

  @Option(
      names = "--leave-sends-and-timers",
      description = "Copy although durable sends or timers wait, which other plugins cannot hold.")
  private boolean leaveSendsAndTimers;

  @Override
  Request request() throws CommandFailure {
    Map<String, Object> body = new HashMap<>();
    if (journal != null) {
      body.put("journal", journal);
    }
    if (snapshotStore != null) {
      body.put("snapshotStore", snapshotStore);
    }
    if (stateStore != null) {
      body.put("stateStore", stateStore);
    }
    if (body.isEmpty()) {
      throw CommandFailure.usage("name a plugin: --journal, --snapshot-store or --state-store");
    }
    if (leaveSendsAndTimers) {
      body.put("leaveSendsAndTimers", true);
    }
    return Request.post("/copy", body);
  }

  @Override
  String summary() {
    return "copied";
  }
}
