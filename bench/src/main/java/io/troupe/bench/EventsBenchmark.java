package io.troupe.bench;

import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures Troupe beside the database that it replaces, and beside its last release. */
@Command(
    name = "events",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    showDefaultValues = true,
    description = {
      "Event-sourced entities on three nodes of Troupe, beside Cluster Sharding with",
      "pekko-persistence-jdbc, and beside release 58752d80. All sync every event.",
      "Needs Debian's package postgresql, and the git history."
    })
final class EventsBenchmark implements Callable<Integer> {
  @Option(
      names = "--stores",
      split = ",",
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description =
          "Who takes part: troupe, postgresql-3 (three nodes, a server with two standbys),"
              + " postgresql (one node, one server), 58752d80, nothing-3 and nothing (three nodes"
              + " and one that forget all events). Default: the usual rivals of each phase.")
  private List<String> stores = List.of();

  @Option(names = "--phases", split = ",", description = "What is measured.")
  private List<Phase> phases = List.of(Phase.values());

  @Option(names = "--entities", split = ",", description = "How many; each has one caller.")
  private List<Integer> entities = List.of(1000);

  @Mixin private Session session = new Session(4, 60, 3);

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (!Contestant.options().containsAll(stores)) {
      throw Session.wrong(spec, "--stores", stores, "must be some of " + Contestant.options());
    } else if (entities.stream().anyMatch(count -> count < 1)) {
      throw Session.wrong(spec, "--entities", entities, "must be at least 1");
    }
    Map<Phase, List<Contestant>> chosen = new EnumMap<>(Phase.class);
    List<Contestant> named = stores.stream().distinct().map(Contestant::ofOption).toList();
    phases.forEach(phase -> chosen.put(phase, named.isEmpty() ? phase.usualContestants() : named));
    if (phases.stream().allMatch(phase -> phase.entries(named).isEmpty()) && !named.isEmpty()) {
      throw Session.wrong(spec, "--stores", stores, "take no part in " + phases + "; add troupe");
    }
    return session.report(spec, forks -> measure(chosen, forks));
  }

  private String measure(Map<Phase, List<Contestant>> chosen, ForkedJvm forks)
      throws ForkedJvm.RunFailed, IOException, InterruptedException {
    // PostgreSQL's user must get to its directories.
    forks.scratch().toFile().setExecutable(true, false);
    StringBuilder report =
        new StringBuilder(
            String.format(
                Locale.ROOT,
                "Each contestant has its nodes in one JVM (`%s`), over loopback. About %s s of"
                    + " warm-up at most, turns of %s s, medians of %d round(s). CPU is the whole"
                    + " machine's.%n",
                String.join(" ", forks.jvmFlags()),
                session.warmupSeconds(),
                session.seconds(),
                session.rounds()));
    for (int count : entities) {
      report.append(String.format(Locale.ROOT, "%nWith %,d entities:%n%n", count));
      report.append(new Contest(chosen, count, session, forks).run());
    }
    return report.toString();
  }
}
