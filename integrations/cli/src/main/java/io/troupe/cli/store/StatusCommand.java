package io.troupe.cli.store;

import io.troupe.cli.client.ConnectionOptions;
import io.troupe.cli.client.NodeClient;
import io.troupe.cli.client.Polling;
import io.troupe.cli.client.StatusView;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.Printer;
import io.troupe.persistence.Printable;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code troupe status}. */
@Command(
    name = "status",
    mixinStandardHelpOptions = true,
    description = "Show how many shards each node holds and leads, and what is degraded.")
public class StatusCommand implements Callable<Integer> {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Option(names = "--json", description = "Print JSON; with --watch, one line for each change.")
  private boolean isJson;

  @Option(names = "--watch", description = "Show each change, until Ctrl-C.")
  private boolean isWatched;

  @Option(names = "--check", description = "Exit with 1 if the store has a problem.")
  private boolean isChecked;

  protected final boolean isChecked() {
    return isChecked;
  }

  protected final boolean isJson() {
    return isJson;
  }

  /** Returns whether the command line asks for the status of a management port. */
  protected final boolean namesManagement() {
    return isWatched || isChecked || connection.hasAddress();
  }

  @Override
  public Integer call() throws CommandFailure {
    if (isChecked && isWatched) {
      throw new CommandFailure(
          ExitCode.USAGE, "--check asks once, and --watch does not end: leave one of them out");
    }
    NodeClient client = connection.client();
    try (Printer out = new Printer(spec)) {
      if (isWatched) {
        watch(client, out);
      } else {
        show(client, out);
      }
    }
    return ExitCode.OK;
  }

  private void show(NodeClient client, Printer out) throws CommandFailure {
    StatusView status = client.status();
    if (isJson) {
      out.json(status.json());
    } else {
      StatusTable.print(status, client.address(), out);
    }
    int problems = status.problems().size();
    if (isChecked && problems > 0) {
      throw new CommandFailure(
          ExitCode.NO, "the store has " + problems + (problems == 1 ? " problem" : " problems"));
    } else if (isChecked && !status.isCurrent()) {
      throw new CommandFailure(
          ExitCode.NO,
          "the node has not heard from the group ring since its start, so its status may be old:"
              + " ask again, or ask another node");
    }
  }

  /** Ends if the first request fails, or when nobody reads the output any more. */
  private void watch(NodeClient client, Printer out) throws CommandFailure {
    Object shown = null;
    while (!spec.commandLine().getOut().checkError() && !System.out.checkError()) {
      try {
        StatusView status = client.status();
        // Indices of replicas change with every write.
        Object now =
            List.of(
                status.nodes(),
                status.moving(),
                status.problems(),
                status.recentProblems(),
                client.address());
        if (!now.equals(shown) && isJson) {
          out.line(status.json().toString());
        } else if (!now.equals(shown)) {
          out.clear();
          out.line("at " + LocalTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.SECONDS));
          StatusTable.print(status, client.address(), out);
        }
        shown = now;
      } catch (CommandFailure e) {
        String now = String.valueOf(e.getMessage());
        if (shown == null || !client.isTemporary(e)) {
          throw e;
        } else if (!now.equals(shown)) {
          spec.commandLine().getErr().println("troupe: " + Printable.of(now) + "; asking again");
        }
        shown = now;
      }
      Polling.pause(INTERVAL);
    }
  }
}
