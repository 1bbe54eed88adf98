package io.troupe.bench.events;

import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.ForkingBenchmark;
import io.troupe.bench.driver.RunFailed;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures Troupe beside the database that it replaces, and beside its last release. */
@Command(
    name = "events",
    description = {
      "Event-sourced entities on three nodes of Troupe, beside Cluster Sharding with",
      "pekko-persistence-jdbc, and beside release 58752d80. All sync every event.",
      "Needs Debian's package postgresql, and the git history."
    })
public final class EventsBenchmark extends ForkingBenchmark {
  @Option(
      names = "--stores",
      split = ",",
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description =
          "Who takes part: troupe, postgresql-3 (three nodes, a server with two standbys),"
              + " postgresql (one node, one server), nothing-3 and nothing (three nodes and one"
              + " that forget all events), or the hash of a commit, such as 58752d80."
              + " Default: the usual rivals of each phase.")
  private List<String> stores = List.of();

  @Option(
      names = "--phases",
      split = ",",
      description = "What is measured; there are also MINUTE and LARGE.")
  private List<Phase> phases = Phase.USUAL;

  @Option(names = "--entities", split = ",", description = "How many; each has one caller.")
  private List<Integer> entities = List.of(1000);

  public EventsBenchmark() {
    super(4, 60, 3);
  }

  @Override
  protected void checkOptions() {
    for (String store : stores) {
      require(
          Contestant.of(store).isPresent(),
          "--stores",
          store,
          "is no commit's hash, and none of " + Contestant.names());
    }
    requireAtLeast(1, "--entities", entities);
    require(
        stores.isEmpty() || phases.stream().anyMatch(phase -> !phase.entries(named()).isEmpty()),
        "--stores",
        stores,
        "take no part in " + phases + "; add troupe");
  }

  private List<Contestant> named() {
    return stores.stream().distinct().flatMap(store -> Contestant.of(store).stream()).toList();
  }

  @Override
  protected String report(ForkedJvm.Options forks) throws RunFailed, IOException {
    Map<Phase, List<Contestant>> chosen = new EnumMap<>(Phase.class);
    phases.forEach(
        phase -> chosen.put(phase, stores.isEmpty() ? phase.usualContestants() : named()));
    Contest.Times times = new Contest.Times(seconds, warmupSeconds, rounds);
    // PostgreSQL's user must get to its directories.
    forks.scratch().toFile().setExecutable(true, false);
    StringBuilder report =
        new StringBuilder(
            String.format(
                Locale.ROOT,
                "Each contestant has its nodes in one JVM (`%s`), over loopback. About %s s of"
                    + " warm-up at most, turns of %s s, medians of %d round(s). CPU is the whole"
                    + " machine's.%n",
                String.join(" ", forks.flags()),
                warmupSeconds,
                seconds,
                rounds));
    for (int count : entities) {
      report.append(String.format(Locale.ROOT, "%nWith %,d entities:%n%n", count));
      report.append(new Contest(chosen, count, times, forks).run());
    }
    return report.toString();
  }
}
