package io.troupe.bench.driver;

import io.troupe.persistence.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * A benchmark that puts several loads on several contestants, with a new JVM and an empty directory
 * for each run. So no contestant inherits the heap, the compiled code or the threads of another.
 *
 * <p>The JVM of a run gets the same command line, makes the same {@link Plan}, and is asked for one
 * of its turns by number.
 */
public abstract class Comparison extends ForkingBenchmark {
  /** Set in the JVM of a run. */
  private static final String IS_FORKED = "bench.forked";

  /**
   * The runs to make, and their table.
   *
   * @param method a sentence for the report
   * @param heads of the columns that have the cells' parameters
   */
  public record Plan(
      String method,
      List<String> contestants,
      List<String> heads,
      List<Cell> cells,
      List<Figure> figures,
      List<Ratio> ratios) {}

  /** A column with the ratio of a figure to that of the contestant named {@code to}. */
  public record Ratio(Figure figure, String to) {}

  /** Sets the defaults of the options. */
  protected Comparison(double seconds, double warmupSeconds, int rounds) {
    super(seconds, warmupSeconds, rounds);
  }

  /** Returns the plan, which must depend only on the options. */
  protected abstract Plan plan();

  /**
   * Runs a warm-up, unless {@code --warmup} is 0. Its data is in a directory beside the run's, and
   * is deleted so that nothing compacts it during the measurement.
   */
  protected final void warmUp(Path directoryOfRun, Consumer<Path> warmUp) {
    if (warmupSeconds > 0) {
      Path throwaway = directoryOfRun.resolveSibling("warm-up");
      warmUp.accept(throwaway);
      try {
        Directories.deleteAll(throwaway);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Override
  protected final boolean run() throws IOException {
    if (!Boolean.getBoolean(IS_FORKED)) {
      return super.run();
    }
    ProcessHandle.current().parent().ifPresent(Comparison::haltAfter);
    checkOptions();
    return ForkedJvm.serve(directory ->
        number -> {
          Turn turn = turns(plan()).get(Integer.parseInt(number));
          return turn.cell().run().measure(turn.name(), directory.resolve("measured"));
        });
  }

  private static void haltAfter(ProcessHandle parent) {
    var _ = parent.onExit().thenRun(() -> Runtime.getRuntime().halt(1));
  }

  private List<Turn> turns(Plan plan) {
    return Turn.interleaved(plan.cells(), plan.contestants(), rounds);
  }

  @Override
  protected final String report(ForkedJvm.Options forks) throws RunFailed, IOException {
    Plan plan = plan();
    List<Turn> turns = turns(plan);
    Results results = new Results();
    for (int number = 0; number < turns.size(); number++) {
      Turn turn = turns.get(number);
      System.err.printf("[%d/%d] %s ... ", number + 1, turns.size(), turn);
      try (ForkedJvm jvm = fork(forks, turn)) {
        MeasuredRun run = jvm.ask(String.valueOf(number));
        System.err.println(run);
        results.add(turn, run);
      }
    }
    return "%s A fresh JVM (`%s`) for each run, %s s of warm-up, %s s measured,"
            .formatted(plan.method(), String.join(" ", forks.flags()), warmupSeconds, seconds)
        + " median of "
        + rounds
        + " round(s).\n\n"
        + results.settings()
        + "\n"
        + results.table(plan.heads(), plan.figures(), plan.ratios());
  }

  private ForkedJvm fork(ForkedJvm.Options forks, Turn turn) throws IOException {
    return new ForkedJvm(
        forks,
        turn.fileName(),
        List.of("-D" + IS_FORKED + "=true"),
        ForkedJvm.CLASS_PATH,
        spec.root().userObject().getClass(),
        spec.root().commandLine().getParseResult().expandedArgs());
  }
}
