package io.troupe.compatibility.documented;

import io.troupe.app.cli.TroupeCommand;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The commands of {@code ./troupe}, each with its flags, its arguments and its exit codes. */
final class Commands {
  private Commands() {}

  static Map<String, Set<String>> today() {
    Map<String, Set<String>> commands = new TreeMap<>();
    add("command troupe", new TroupeCommand().commandLine(), commands);
    return commands;
  }

  private static void add(String name, CommandLine command, Map<String, Set<String>> commands) {
    CommandSpec spec = command.getCommandSpec();
    if (spec.usageMessage().hidden()) {
      return;
    }
    Set<String> facts = new TreeSet<>();
    for (OptionSpec option : spec.options()) {
      for (String flag : option.hidden() ? new String[0] : option.names()) {
        facts.add("flag " + flag + (option.arity().min() > 0 ? " VALUE" : ""));
      }
    }
    for (PositionalParamSpec argument : spec.positionalParameters()) {
      facts.add("argument " + argument.index());
    }
    // A command line of a release lacks whatever was made obligatory after it.
    facts.add(
        "requires "
            + spec.args().stream().filter(ArgSpec::required).map(Commands::name).sorted().toList());
    spec.usageMessage().exitCodeList().keySet().forEach(code -> facts.add("exit code " + code));
    commands.put(name, facts);
    command.getSubcommands().forEach((word, next) -> add(name + " " + word, next, commands));
  }

  private static String name(ArgSpec argument) {
    return argument instanceof OptionSpec option
        ? option.longestName()
        : "argument " + ((PositionalParamSpec) argument).index();
  }
}
