package io.troupe.bench;

import io.troupe.bench.entity.EntityReport;
import io.troupe.bench.entity.MetricsCost;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Kills the nodes of entities, Troupe's and those of Pekko's Cluster Sharding. */
@Command(
    name = "entities",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    showDefaultValues = true,
    description = {
      "How long entities are silent when their node is killed: Troupe's beside those of Pekko's",
      "Cluster Sharding with the split brain resolver, both with default settings. Three JVMs"
          + " each,",
      "under load. Takes about a minute for each kill of Pekko's."
    })
final class EntityBenchmark implements Callable<Integer> {
  @Option(names = "--kills", description = "Of Troupe's nodes, one after the other.")
  private int kills = 10;

  @Option(names = "--rival-kills", description = "Of Pekko's nodes.")
  private int rivalKills = 3;

  @Option(
      names = "--freeze",
      description =
          "Stop the nodes with SIGSTOP, and let them go on later, instead of killing them.")
  private boolean isFreezing;

  @Option(
      names = "--metrics",
      description =
          "Kill nothing: measure the rate of events in turns with and without metrics. Takes two"
              + " and a half minutes.")
  private boolean measuresMetrics;

  @Option(names = "--pairs", description = "With --metrics: pairs of turns of one second.")
  private int pairs = 56;

  @Option(names = "--warm-up", description = "With --metrics: seconds of load before them.")
  private int warmUp = 14;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws Exception {
    if (pairs < 2) {
      throw Session.wrong(spec, "--pairs", pairs, "must be at least 2");
    }
    Path scratch = ForkedJvm.scratch("entities");
    if (measuresMetrics) {
      try (MetricsCost benchmark = new MetricsCost(scratch)) {
        benchmark.run(Duration.ofSeconds(warmUp), pairs);
      }
      return CommandLine.ExitCode.OK;
    }
    return new EntityReport(scratch, isFreezing).run(kills, rivalKills)
        ? CommandLine.ExitCode.OK
        : CommandLine.ExitCode.SOFTWARE;
  }
}
