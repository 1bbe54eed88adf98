package io.troupe.bench;

import io.troupe.bench.troupe.GroupFailover;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Kills nodes that lead many groups. */
@Command(
    name = "failover",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    showDefaultValues = true,
    description = {
      "How long groups are silent when the node is killed that leads a third of them. Three JVMs",
      "with a replica of each group, and a client in a fourth that writes to all of them."
    })
final class FailoverBenchmark implements Callable<Integer> {
  @Option(names = "--groups", description = "How many.")
  private int groups = 1_000;

  @Option(names = "--kills", description = "One node after the other.")
  private int kills = 6;

  @Option(
      names = "--asked",
      description = "Of the groups that a killed node led, so many are written to at once.")
  private int asked = 1_000;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws Exception {
    if (groups < ClusterSpec.NODES || kills < 1 || asked < 1) {
      throw Session.wrong(
          spec,
          "--groups, --kills, --asked",
          List.of(groups, kills, asked),
          "must be at least 3, 1 and 1");
    }
    Path scratch = ForkedJvm.scratch("failover");
    try (GroupFailover failover = new GroupFailover(scratch, groups)) {
      return failover.run(kills, asked) ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }
  }
}
