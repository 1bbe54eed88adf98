package io.troupe.bench.driver;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Option;

/** A benchmark whose contestants stay up in {@link ForkedNodes} for all rounds. */
public abstract class NodesBenchmark extends ForkingBenchmark {
  @Option(
      names = "--quick-compiler",
      description = "Switch the optimizing compiler off for all. The warm-up is then short.")
  private boolean isQuickCompiler;

  /** Sets the defaults of the options. */
  protected NodesBenchmark(double seconds, double warmupSeconds, int rounds) {
    super(seconds, warmupSeconds, rounds, /* heap= */ "1g");
  }

  /** Measures with JVMs of these options, and returns the tables of the report. */
  protected abstract String measure(ForkedJvm.Options forks) throws RunFailed, IOException;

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
  protected final String report(ForkedJvm.Options forks) throws RunFailed, IOException {
    List<String> flags = new ArrayList<>(forks.flags());
    if (isQuickCompiler) {
      flags.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:ReservedCodeCacheSize=240m"));
    }
    return "Each node has its own JVM (`%s`). %s%n%n%s"
        .formatted(
            String.join(" ", flags),
            describeRounds(),
            measure(new ForkedJvm.Options(flags, forks.scratch(), forks.recordings())));
  }

  /** Returns the sentence of the report that says which figures come from several rounds. */
  protected String describeRounds() {
    return "Medians of %d round(s).".formatted(rounds);
  }
}
