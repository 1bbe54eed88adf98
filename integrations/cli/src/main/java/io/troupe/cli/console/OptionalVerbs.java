package io.troupe.cli.console;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;

/** The rules for a noun that has verbs and also runs alone, as {@code troupe deliveries} does. */
final class OptionalVerbs {
  private OptionalVerbs() {}

  /**
   * Takes the noun's verbs away if the command line is valid without them, as {@code deliveries
   * --cause drop} is. So a new verb never changes what a script does.
   */
  static void removeIfUnused(CommandLine root, List<String> words) {
    CommandLine noun = words.isEmpty() ? null : root.getSubcommands().get(words.get(0));
    if (noun != null
        && runsAlone(noun)
        && !Collections.disjoint(words, noun.getSubcommands().keySet())
        && isValidAlone(noun, words.subList(1, words.size()))) {
      removeVerbs(noun);
    }
  }

  /** Refuses the noun's own arguments before a verb: a drop would ignore such a filter. */
  static void refuseIgnoredArguments(ParseResult root) {
    ParseResult noun = root.subcommand();
    if (noun == null
        || !noun.hasSubcommand()
        || noun.isUsageHelpRequested()
        || !runsAlone(noun.commandSpec().commandLine())) {
      return;
    }
    CommandLine verb = noun.subcommand().commandSpec().commandLine();
    for (ArgSpec argument : noun.matchedArgs()) {
      if (argument.scopeType() != ScopeType.INHERIT) {
        String name =
            argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
        throw new ParameterException(
            verb,
            "%s stands before %s: write the verb first".formatted(name, verb.getCommandName()));
      }
    }
  }

  private static boolean runsAlone(CommandLine noun) {
    return noun.getCommand() instanceof Callable<?>;
  }

  private static boolean isValidAlone(CommandLine noun, List<String> arguments) {
    CommandLine trial =
        new CommandLine(noun.getCommand().getClass()).setExpandAtFiles(noun.isExpandAtFiles());
    removeVerbs(trial);
    try {
      return !trial.parseArgs(arguments.toArray(String[]::new)).isUsageHelpRequested();
    } catch (ParameterException needsVerb) {
      return false;
    }
  }

  private static void removeVerbs(CommandLine noun) {
    List.copyOf(noun.getSubcommands().keySet()).forEach(noun.getCommandSpec()::removeSubcommand);
  }
}
