package io.troupe.cli;

import io.troupe.cli.client.Program;
import io.troupe.cli.console.CommandLines;
import io.troupe.cli.console.HelpSection;
import io.troupe.cli.data.AuditCommand;
import io.troupe.cli.data.BackupCommand;
import io.troupe.cli.data.CallsCommand;
import io.troupe.cli.data.CopyCommand;
import io.troupe.cli.data.DeliveriesCommand;
import io.troupe.cli.data.EntitiesCommand;
import io.troupe.cli.data.EntityCommand;
import io.troupe.cli.data.EraseCommand;
import io.troupe.cli.data.ExportCommand;
import io.troupe.cli.data.ImportCommand;
import io.troupe.cli.data.JobsCommand;
import io.troupe.cli.data.MendCommand;
import io.troupe.cli.data.MigrateCommand;
import io.troupe.cli.data.ProjectionCommand;
import io.troupe.cli.data.TopCommand;
import io.troupe.cli.data.ViewsCommand;
import io.troupe.cli.group.GroupCommand;
import io.troupe.cli.store.DoctorCommand;
import io.troupe.cli.store.InitCommand;
import io.troupe.cli.store.NodesCommand;
import io.troupe.cli.store.RecoverCommand;
import io.troupe.cli.store.ReplicasCommand;
import io.troupe.cli.store.StatusCommand;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code troupe}: the root of the operator's commands. */
@Command(
    name = "troupe",
    mixinStandardHelpOptions = true,
    version = OperatorCommand.VERSION,
    synopsisSubcommandLabel = "COMMAND",
    description = "Operate an application that has troupe-management, through its management port.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:done; or the answer is yes",
      "1:refused, and nothing was changed; the answer is no; or the ids that are listed were left"
          + " out",
      "2:the command line is wrong, or --yes is missing",
      "3:no node answers; nothing was done",
      "4:unknown: a change may be done, now or later, or not. It is safe to repeat",
      "5:the command failed"
    },
    footerHeading = "%nStart here:%n",
    footer = {
      "  troupe status --at node-1:7626",
      "  export TROUPE_AT=node-1:7626,node-2:7626 TROUPE_TOKEN_FILE=/etc/bank/token",
      "  troupe nodes can-stop node-2 --wait",
      "  troupe help nodes drain"
    })
public final class OperatorCommand implements Program {
  public static final String VERSION = "troupe 0.1.0-SNAPSHOT";

  /** The commands that the help lists, by task. */
  public static final List<HelpSection> SECTIONS =
      List.of(
          HelpSection.of(
              "Monitor the cluster",
              StatusCommand.class,
              DoctorCommand.class,
              TopCommand.class,
              JobsCommand.class),
          HelpSection.of(
              "Bootstrap, restart and scale",
              InitCommand.class,
              NodesCommand.class,
              ReplicasCommand.class,
              GroupCommand.class),
          HelpSection.of(
              "Browse data",
              EntityCommand.class,
              EntitiesCommand.class,
              ViewsCommand.class,
              AuditCommand.class),
          HelpSection.of(
              "Manage the outbox, calls and projections",
              DeliveriesCommand.class,
              CallsCommand.class,
              ProjectionCommand.class),
          HelpSection.of(
              "Back up and repair", BackupCommand.class, RecoverCommand.class, MendCommand.class),
          HelpSection.of(
              "Migrate and erase data",
              MigrateCommand.class,
              CopyCommand.class,
              ExportCommand.class,
              ImportCommand.class,
              EraseCommand.class));

  /** All commands at the top level, in the order of the help. */
  public static final List<Class<?>> COMMANDS =
      SECTIONS.stream().flatMap(it -> it.commands().stream()).toList();

  private final Map<String, String> environment;

  public OperatorCommand(Map<String, String> environment) {
    this.environment = Map.copyOf(environment);
  }

  @Override
  public Map<String, String> environment() {
    return environment;
  }

  /** Returns this command with all its subcommands. */
  public CommandLine commandLine() {
    return commandLineFor();
  }

  private CommandLine commandLineFor(String... arguments) {
    CommandLine root = new CommandLine(this);
    CommandLines.addNeeded(root, COMMANDS, arguments);
    HelpSection.show(root, SECTIONS);
    // An id may begin with @, and must not be taken for a file of arguments.
    return root.setExpandAtFiles(false);
  }

  /** Runs a command line, and returns its exit code. All text goes to the given writers. */
  public int run(PrintWriter out, PrintWriter err, String... arguments) {
    return CommandLines.run(commandLineFor(arguments), out, err, arguments);
  }
}
