package io.troupe.simulator.hunt;

import io.troupe.simulator.Recipe;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/** The program of {@code dev/hunt}. Exits with 1 after a failure, and with 2 for bad arguments. */
final class HuntCommand {
  private static final Path REPORTS = Path.of("dev/simulator/target/hunt");

  private HuntCommand() {}

  public static void main(String[] arguments) throws Exception {
    System.exit(run(List.of(arguments), System.out));
  }

  static int run(List<String> arguments, PrintStream out) throws Exception {
    Callable<Boolean> command;
    try {
      command = parse(arguments, out);
    } catch (NumberFormatException bad) {
      out.println(
          "a scenario needs whole numbers, as in 5/horizon=15000/faults=3,7. " + bad.getMessage());
      return 2;
    } catch (IllegalArgumentException bad) {
      out.println(bad.getMessage() + "\n" + Options.USAGE);
      return 2;
    }
    return command.call() ? 0 : 1;
  }

  private static Callable<Boolean> parse(List<String> arguments, PrintStream out) {
    if (arguments.indexOf("--changes") == 0) {
      Iterator<String> words = arguments.listIterator(1);
      return new ChangeHunt(
              Options.number("SEED", words),
              Options.number("COUNT", words),
              Options.number("SECONDS", words),
              out)
          ::run;
    } else if (arguments.indexOf("--repeat") != 0) {
      return new Hunt(Options.parse(arguments), () -> new WorkerJvm(Worker.class), REPORTS, out)
          ::run;
    } else if (arguments.size() < 3 || arguments.size() > 4) {
      throw new IllegalArgumentException("--repeat needs a simulation and a scenario");
    }
    Simulation simulation = Simulation.named(arguments.get(1));
    String scenario = arguments.get(2);
    Recipe recipe =
        scenario.contains("/")
            ? Recipe.parse(scenario)
            : simulation.recipe(Long.parseLong(scenario));
    Optional<Path> trace = arguments.stream().skip(3).findFirst().map(Path::of);
    simulation.check(recipe);
    if (trace.filter(it -> !Files.isDirectory(it.toAbsolutePath().getParent())).isPresent()) {
      throw new IllegalArgumentException("the directory of " + trace.get() + " does not exist");
    }
    return () -> repeat(simulation, recipe, trace, out);
  }

  private static boolean repeat(
      Simulation simulation, Recipe recipe, Optional<Path> trace, PrintStream out)
      throws IOException {
    try (Writer sink = trace.isPresent() ? Files.newBufferedWriter(trace.get()) : null) {
      out.println(
          "passed: " + Outcome.Passed.of(simulation.run(recipe, Optional.ofNullable(sink))));
      return true;
    } catch (AssertionError | RuntimeException failure) {
      failure.printStackTrace(out);
      return false;
    }
  }
}
