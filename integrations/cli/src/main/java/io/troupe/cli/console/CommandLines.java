package io.troupe.cli.console;

import io.troupe.persistence.Printable;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Runs command lines, so that each error ends as one line and an {@link ExitCode}. */
public final class CommandLines {
  private static final int HELP_WIDTH = 100;

  private CommandLines() {}

  /**
   * Adds the subcommands that a command line needs: only the one that it begins with, or all if it
   * begins with none. Picocli is slow to read the annotations of a command.
   */
  public static void addNeeded(CommandLine root, List<Class<?>> commands, String... arguments) {
    String first = arguments.length == 0 ? "" : arguments[0];
    List<Class<?>> named = commands.stream().filter(type -> nameOf(type).equals(first)).toList();
    boolean isKnown = !named.isEmpty() || root.getSubcommands().containsKey(first);
    (isKnown ? named : commands).forEach(root::addSubcommand);
  }

  static String nameOf(Class<?> command) {
    return command.getAnnotation(CommandLine.Command.class).name();
  }

  /** Runs a command line, and returns its exit code. {@code help X} means {@code X --help}. */
  public static int run(CommandLine root, PrintWriter out, PrintWriter err, String... arguments) {
    List<String> words = new ArrayList<>(List.of(arguments));
    if (!words.isEmpty() && words.get(0).equals("help")) {
      words.remove(0);
      words.add("--help");
    }
    OptionalVerbs.removeIfUnused(root, words);
    return root.setOut(out)
        .setErr(err)
        .setUsageHelpWidth(HELP_WIDTH)
        .setExecutionStrategy(CommandLines::execute)
        .setParameterExceptionHandler((wrong, all) -> explainUsage(wrong))
        .setExecutionExceptionHandler((failure, command, parsed) -> explain(failure, command))
        .execute(words.toArray(String[]::new));
  }

  private static int execute(CommandLine.ParseResult parsed) {
    OptionalVerbs.refuseIgnoredArguments(parsed);
    return new CommandLine.RunLast().execute(parsed);
  }

  private static int explainUsage(ParameterException wrong) {
    CommandLine command = wrong.getCommandLine();
    String name = command.getCommandSpec().qualifiedName();
    String message = String.valueOf(wrong.getMessage());
    if (message.startsWith("Missing required subcommand")) {
      command.usage(command.getErr());
      return ExitCode.USAGE;
    }
    String advice = "See " + name + " --help";
    if (wrong instanceof UnmatchedArgumentException unmatched) {
      advice = suggestion(unmatched).map("Did you mean %s?"::formatted).orElse(advice);
    }
    return explain(CommandFailure.usage(message + ". " + advice), command);
  }

  /** Returns the nearest option or command, or the nearest verb under each noun that has it. */
  private static Optional<String> suggestion(UnmatchedArgumentException wrong) {
    CommandLine command = wrong.getCommandLine();
    if (wrong.isUnknownOption() || wrong.getUnmatched().isEmpty()) {
      return wrong.getSuggestions().stream()
          .findFirst()
          .map(option -> command.getCommandSpec().qualifiedName() + " " + option);
    }
    Map<String, String> spellings = new LinkedHashMap<>();
    for (CommandLine noun : command.getSubcommands().values()) {
      noun.getSubcommands()
          .forEach((name, verb) ->
              spellings.merge(name, verb.getCommandSpec().qualifiedName(), "%s or %s"::formatted));
    }
    command
        .getSubcommands()
        .forEach((name, own) -> spellings.put(name, own.getCommandSpec().qualifiedName()));
    // Picocli compares a word only with the subcommands of one command.
    CommandLine all = new CommandLine(CommandSpec.create());
    spellings.keySet().forEach(name -> all.addSubcommand(name, CommandSpec.create()));
    // It compares pairs of letters, and so underrates a name of which two letters were swapped.
    List<Integer> typed = lettersOf(wrong.getUnmatched().getFirst());
    List<String> nearest =
        new UnmatchedArgumentException(all, wrong.getUnmatched()).getSuggestions();
    return nearest.stream()
        .filter(name -> lettersOf(name).equals(typed))
        .findFirst()
        .or(() -> nearest.stream().findFirst())
        .map(spellings::get);
  }

  private static List<Integer> lettersOf(String word) {
    return word.chars().sorted().boxed().toList();
  }

  private static int explain(Exception failure, CommandLine command) {
    PrintWriter err = command.getErr();
    if (failure instanceof CommandFailure expected) {
      err.println("troupe: " + Printable.of(String.valueOf(expected.getMessage())));
      return expected.exitCode();
    }
    // The exit code 1, which picocli would choose, promises that nothing was changed.
    StringWriter trace = new StringWriter();
    failure.printStackTrace(new PrintWriter(trace));
    err.println("troupe: this is a bug of the command; please report it");
    trace.toString().lines().forEach(line -> err.println(Printable.of(line.replace('\t', ' '))));
    return ExitCode.FAILED;
  }
}
