package io.troupe.bench.driver;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** A benchmark whose contestants stay up in {@link ForkedNodes} for all rounds. */
public abstract class NodesBenchmark extends Benchmark {

  @Option(names = "--seconds", description = "Measured time of each turn.")
  protected double seconds;

  @Option(
      names = "--warmup",
      description = "Seconds of warm-up; bench/README.md says how each command uses them.")
  protected double warmupSeconds;

  @Option(names = "--rounds", description = "Turns of each store under each load; medians count.")
  protected int rounds;

  @Option(
      names = "--jfr",
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description = "Record each node into this directory.")
  private Optional<Path> recordings = Optional.empty();

  @Option(names = "--jvm", split = " ", description = "Flags of each node's JVM, in one argument.")
  private List<String> jvmFlags =
      List.of("-Xms1g", "-Xmx1g", "-XX:+UseG1GC", "--add-opens=java.base/java.nio=ALL-UNNAMED");

  @Option(
      names = "--quick-compiler",
      description = "Switch the optimizing compiler off for all. The warm-up is then short.")
  private boolean isQuickCompiler;

  /** Sets the defaults of the options. */
  protected NodesBenchmark(double seconds, double warmupSeconds, int rounds) {
    this.seconds = seconds;
    this.warmupSeconds = warmupSeconds;
    this.rounds = rounds;
  }

  /** Measures with JVMs of these options, and adds the tables to the page. */
  protected abstract void measure(ForkedJvm.Options forks, Page page) throws RunFailed, IOException;

  /** Refuses a store that comes twice, or is neither one of these names nor another build. */
  protected final void requireStores(List<String> stores, List<String> names) {
    Set<String> titles = new HashSet<>();
    for (String store : stores) {
      require(
          names.contains(store) || Release.isOtherBuild(store),
          "--stores",
          store,
          "is no commit's hash, no path of a directory, and none of " + names);
      requireAvailableCommit("--stores", store);
      require(titles.add(Release.title(store)), "--stores", store, "has the name of another store");
    }
  }

  @Override
  protected void checkOptions() {
    require(seconds > 0, "--seconds", seconds, "must be above 0");
    require(warmupSeconds >= 0, "--warmup", warmupSeconds, "must not be negative");
    requireAtLeast(1, "--rounds", List.of(rounds));
    recordings.ifPresent(directory -> createWritableDirectory("--jfr", directory));
  }

  @Override
  protected final void run(Path scratch, Page page) throws RunFailed, IOException {
    List<String> flags = new ArrayList<>(jvmFlags);
    if (isQuickCompiler) {
      flags.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:ReservedCodeCacheSize=240m"));
    }
    page.note(
        "Each node has its own JVM (`%s`). Medians of %d round(s)."
            .formatted(String.join(" ", flags), rounds));
    measure(new ForkedJvm.Options(flags, scratch, recordings), page);
  }
}
