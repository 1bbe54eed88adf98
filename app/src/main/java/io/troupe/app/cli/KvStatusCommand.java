package io.troupe.app.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.store.StatusCommand;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code ./troupe status}: shows the key-value store. Given a management port, it is the operator's
 * command of that name.
 */
@Command(
    name = "status",
    mixinStandardHelpOptions = true,
    description = {
      "Show each node's role in the key-value store; with --at, --check or --watch, the shards and"
          + " problems.",
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  ./troupe status",
      "  ./troupe status --json --url http://127.0.0.1:8082",
      "  ./troupe status --at 127.0.0.1:8081",
      "",
      "Returns 0 if at least one node answered, 3 if none did."
    })
final class KvStatusCommand extends StatusCommand {
  private static final String ROW = "%-28s %-10s %-10s %6s  %-10s %12s%n";

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--url",
      paramLabel = "URL",
      split = ",",
      defaultValue =
          "${env:TROUPE_URL:-"
              + "http://127.0.0.1:8081,http://127.0.0.1:8082,http://127.0.0.1:8083}",
      description = {
        "A node to ask; can be given several times.",
        "Default: $TROUPE_URL, else the three of conf/."
      })
  private List<String> urls = new ArrayList<>();

  @Override
  public Integer call() throws CommandFailure {
    if (namesManagement() && !spec.commandLine().getParseResult().hasMatchedOption("--url")) {
      return super.call();
    } else if (isChecked()) {
      throw new CommandFailure(
          ExitCode.USAGE, "--check is about the shards: name the node with --at in place of --url");
    }
    PrintWriter out = spec.commandLine().getOut();
    if (!isJson()) {
      out.printf(ROW, "URL", "NODE", "ROLE", "TERM", "LEADER", "COMMITTED");
    }
    int answered = 0;
    for (String url : urls) {
      answered += show(url, out);
    }
    if (answered == 0) {
      throw new CommandFailure(
          ExitCode.UNAVAILABLE,
          "no node answers. Start one with ./troupe node conf/node-1.conf, or give its --url.");
    }
    if (!isJson()) {
      spec.commandLine().getErr().println("Shards and problems: ./troupe status --check");
    }
    return ExitCode.OK;
  }

  private int show(String url, PrintWriter out) throws CommandFailure {
    KvClient client = new KvClient(url, Optional.empty());
    try {
      JsonNode status = client.status();
      if (isJson()) {
        out.println(status.toPrettyString());
      } else {
        out.printf(
            ROW,
            url,
            status.path("node").asText(),
            status.path("role").asText(),
            status.path("term").asText(),
            status.path("leader").asText("none"),
            status.path("commitIndex").asText());
      }
      return 1;
    } catch (CommandFailure e) {
      if (isJson()) {
        spec.commandLine().getErr().println("troupe: " + e.getMessage());
      } else {
        out.printf("%-28s %s%n", url, "does not answer");
      }
      return 0;
    }
  }
}
