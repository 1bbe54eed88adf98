package io.troupe.app.cli;

import io.troupe.app.journal.JournalCommand;
import io.troupe.app.node.NodeStartException;
import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.console.ExitCode;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.UsageMessageSpec;

/** {@code ./troupe}: runs nodes, and talks to them. */
@Command(
    name = "troupe",
    mixinStandardHelpOptions = true,
    version = "troupe 0.1.0-SNAPSHOT",
    synopsisSubcommandLabel = "COMMAND",
    description = "Accounts and a key-value store on three nodes that act as one.",
    subcommands = {
      StartNodeCommand.class,
      PutCommand.class,
      GetCommand.class,
      DeleteCommand.class,
      StatusCommand.class,
      GroupCommand.class,
      ShardsCommand.class,
      JournalCommand.class
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:done",
      "1:the answer is no: no such key, condition failed, no agreement, data lost or damaged",
      "2:the command line or a configuration file is wrong",
      "3:no node could answer put, get, delete or status; nothing was done, try again",
      "4:a write or a change may have been carried out, or not: read, or look at the status",
      "5:a node or the demo stopped because of an error"
    },
    footerHeading = "%nStart here:%n",
    footer = {
      "  ./troupe node conf/node-1.conf      one node; start all three, in three terminals",
      "  curl -X PUT 'http://127.0.0.1:8081/accounts/anna/deposits/1?amount=100'",
      "  curl -X PUT 'http://127.0.0.1:8082/accounts/anna/transfers/2?to=ben&amount=30'",
      "  curl http://127.0.0.1:8083/accounts/ben",
      "  ./troupe put greeting hello",
      "  ./troupe get greeting",
      "  ./troupe status",
      "  ./troupe group status               who the members are; add, remove, replace them",
      "  ./troupe shards status              which node holds how many shards; drain a node"
    })
public final class TroupeCommand {
  private final InputStream valuesIn;
  private final OutputStream valuesOut;

  /** Creates the command for this process's standard input and output. */
  public TroupeCommand() {
    this(System.in, System.out);
  }

  TroupeCommand(InputStream valuesIn, OutputStream valuesOut) {
    this.valuesIn = valuesIn;
    this.valuesOut = valuesOut;
  }

  /** Returns where {@code put} reads a value, byte for byte. */
  InputStream valuesIn() {
    return valuesIn;
  }

  /** Returns where {@code get} writes a value, byte for byte. */
  OutputStream valuesOut() {
    return valuesOut;
  }

  /** Runs a command line, and returns its exit code. All text goes to the given writers. */
  public static int run(PrintWriter out, PrintWriter err, String... arguments) {
    return new TroupeCommand().execute(out, err, arguments);
  }

  /** Returns this command with all its subcommands, including the {@link ExtraCommands}. */
  public CommandLine commandLine() {
    CommandLine command = new CommandLine(this);
    UsageMessageSpec usage = command.getCommandSpec().usageMessage();
    List<String> examples = new ArrayList<>(List.of(usage.footer()));
    for (ExtraCommands extra : ServiceLoader.load(ExtraCommands.class)) {
      extra.commands().forEach(command::addSubcommand);
      examples.addAll(0, extra.examples());
    }
    usage.footer(examples.toArray(String[]::new));
    return command;
  }

  int execute(PrintWriter out, PrintWriter err, String... arguments) {
    return commandLine()
        .setOut(out)
        .setErr(err)
        .setUsageHelpWidth(100)
        .setExecutionExceptionHandler(TroupeCommand::explain)
        .execute(arguments);
  }

  private static int explain(Exception failure, CommandLine command, CommandLine.ParseResult parsed)
      throws Exception {
    PrintWriter err = command.getErr();
    if (failure instanceof CommandFailure expected) {
      err.println("troupe: " + expected.getMessage());
      return expected.exitCode();
    } else if (failure instanceof NodeStartException) {
      err.println("troupe: " + failure.getMessage());
      return ExitCode.USAGE;
    }
    throw failure;
  }
}
