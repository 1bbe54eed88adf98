package io.troupe.app.cli;

import io.troupe.app.journal.JournalCommand;
import io.troupe.cli.OperatorCommand;
import io.troupe.cli.client.Program;
import io.troupe.cli.console.CommandLines;
import io.troupe.cli.console.ExitCode;
import io.troupe.cli.console.HelpSection;
import io.troupe.cli.store.StatusCommand;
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
    version = OperatorCommand.VERSION,
    synopsisSubcommandLabel = "COMMAND",
    description = "Accounts and a key-value store on three nodes that act as one.",
    subcommands = {
      StartNodeCommand.class,
      PutCommand.class,
      GetCommand.class,
      DeleteCommand.class,
      KvStatusCommand.class,
      JournalCommand.class
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:done",
      "1:the answer is no: refused, no such key, condition failed, no agreement, data lost or"
          + " damaged",
      "2:the command line or a configuration file is wrong",
      "3:no node could answer (5 for group); nothing was done, try again",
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
      "  ./troupe status --watch             which node holds how many shards, and what is wrong",
      "  ./troupe entity account anna        the events of an account"
    })
public final class TroupeCommand implements Program {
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
    return commandLineFor();
  }

  private CommandLine commandLineFor(String... arguments) {
    CommandLine command = new CommandLine(this);
    List<Class<?>> further = new ArrayList<>(OperatorCommand.COMMANDS);
    further.remove(StatusCommand.class);
    UsageMessageSpec usage = command.getCommandSpec().usageMessage();
    List<String> examples = new ArrayList<>(List.of(usage.footer()));
    List<HelpSection> sections = new ArrayList<>();
    for (ExtraCommands extra : ServiceLoader.load(ExtraCommands.class)) {
      further.addAll(extra.commands());
      sections.add(new HelpSection(extra.heading(), extra.commands()));
      examples.addAll(0, extra.examples());
    }
    CommandLines.addNeeded(command, further, arguments);
    sections.add(
        HelpSection.of(
            "Run a demo node, and use its key-value store",
            StartNodeCommand.class,
            PutCommand.class,
            GetCommand.class,
            DeleteCommand.class));
    sections.addAll(OperatorCommand.SECTIONS);
    sections.add(HelpSection.of("Work on files", JournalCommand.class));
    HelpSection.show(command, sections);
    usage.footer(examples.toArray(String[]::new));
    // A key or an id may begin with @, and must not be taken for a file of arguments.
    return command.setExpandAtFiles(false);
  }

  @Override
  public String defaultAddress() {
    return NodeUrl.DEFAULT;
  }

  int execute(PrintWriter out, PrintWriter err, String... arguments) {
    int exitCode = CommandLines.run(commandLineFor(arguments), out, err, arguments);
    boolean isOfGroup = arguments.length > 0 && arguments[0].equals("group");
    return exitCode == ExitCode.UNAVAILABLE && isOfGroup ? ExitCode.FAILED : exitCode;
  }
}
