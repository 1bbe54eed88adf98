package io.troupe.bench.group;

import io.troupe.bench.driver.Benchmark;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.troupe.GroupFailover;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Kills nodes that lead many groups. */
@Command(
    name = "failover",
    description = {
      "How long groups are silent when the node is killed that leads a third of them. Three JVMs",
      "with a replica of each group, and a client in a fourth that writes to all of them."
    })
public final class FailoverBenchmark extends Benchmark {
  @Option(names = "--groups", description = "How many.")
  private int groups = 1_000;

  @Option(names = "--kills", description = "One node after the other.")
  private int kills = 6;

  @Option(
      names = "--asked",
      description = "Of the groups that a killed node led, so many are written to at once.")
  private int asked = 1_000;

  @Override
  protected boolean run() throws Exception {
    requireAtLeast(ClusterSpec.NODES, "--groups", List.of(groups));
    requireAtLeast(1, "--kills", List.of(kills));
    requireAtLeast(1, "--asked", List.of(asked));
    Path scratch = scratch();
    try (GroupFailover failover = new GroupFailover(scratch, groups)) {
      return failover.run(kills, asked);
    }
  }
}
