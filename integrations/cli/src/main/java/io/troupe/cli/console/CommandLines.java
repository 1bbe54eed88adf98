package io.troupe.cli.console;

import io.troupe.persistence.Printable;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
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
      // Picocli suggests no hidden command, but a former spelling leads to the present one.
      command
          .getSubcommands()
          .values()
          .forEach(it -> it.getCommandSpec().usageMessage().hidden(false));
      List<String> nearest = unmatched.getSuggestions();
      if (!nearest.isEmpty()) {
        advice = "Did you mean %s?".formatted(presentSpelling(command, nearest.get(0)));
      }
    }
    return explain(CommandFailure.usage(message + ". " + advice), command);
  }

  private static String presentSpelling(CommandLine parent, String word) {
    CommandLine named = parent.getSubcommands().get(word);
    return parent.getSubcommands().values().stream()
        .flatMap(noun -> noun.getSubcommands().values().stream())
        .filter(verb ->
            named != null
                && verb.getCommand().getClass() == named.getCommand().getClass().getSuperclass())
        .map(verb -> verb.getCommandSpec().qualifiedName())
        .findFirst()
        .orElse(parent.getCommandSpec().qualifiedName() + " " + word);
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
