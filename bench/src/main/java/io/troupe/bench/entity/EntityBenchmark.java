package io.troupe.bench.entity;

import io.troupe.bench.driver.Benchmark;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.Release;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import io.troupe.bench.entity.EntityFailover.Kill;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Kills the nodes of entities, Troupe's and those of Pekko's Cluster Sharding. */
@Command(
    name = "entities",
    description = {
      "How long entities are silent when their node is killed: Troupe's beside those of Pekko's",
      "Cluster Sharding with the split brain resolver, both with default settings. Three JVMs"
          + " each,",
      "under load. Takes about a minute for each kill of Pekko's."
    })
public final class EntityBenchmark extends Benchmark {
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
      names = "--build",
      description = "Run nodes and client without metrics, on troupe or on the hash of a commit.")
  private String build = "";

  /** Runs this command alone: the others need classes that an earlier commit lacks. */
  public static void main(String[] arguments) {
    System.exit(new CommandLine(new EntityBenchmark()).execute(arguments));
  }

  @Override
  protected boolean run() throws Exception {
    requireAtLeast(1, "--kills", List.of(kills));
    if (!build.isEmpty()) {
      return runOnBuild();
    }
    Path scratch = scratch();
    Table table =
        new Table()
            .text("entities of")
            .column("kill")
            .column("HTTP handlers: median, ms", "%,.0f")
            .column("client: median, ms", "%,.0f")
            .column("longest, ms", "%,.0f");
    boolean isComplete = measure(ShardingContestant.TROUPE, kills, scratch, table);
    if (rivalKills > 0) {
      measure(ShardingContestant.PEKKO, rivalKills, scratch, table);
    }
    return isComplete;
  }

  private boolean runOnBuild() throws Exception {
    require(
        build.equals(Release.PRESENT) || Release.isCommit(build),
        "--build",
        build,
        "is neither troupe nor the hash of a commit");
    requireAvailableCommit("--build", build);
    Process process =
        new ProcessBuilder(
                ForkedJvm.JAVA,
                "-cp",
                Release.classPath(build),
                EntityBenchmark.class.getName(),
                "--kills=" + kills,
                "--rival-kills=" + rivalKills,
                "--freeze=" + isFreezing)
            .inheritIO()
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
    return process.waitFor() == 0;
  }

  /** Prints a row for each kill, and returns whether no acknowledged event is missing. */
  private boolean measure(ShardingContestant contestant, int count, Path scratch, Table table)
      throws Exception {
    Path directory = Files.createDirectory(scratch.resolve(contestant.name()));
    try (EntityFailover failover =
        new EntityFailover(contestant, ClusterSpec.NODE_OPTIONS, directory)) {
      failover.begin();
      failover.recover(Duration.ofMinutes(1));
      List<Kill> all = new ArrayList<>();
      for (int number = 1; number <= count; number++) {
        Kill kill = failover.kill(isFreezing);
        all.add(kill);
        table.print(
            contestant, number, kill.byHttp().median(), kill.byClient().median(), kill.longest());
        failover.recover(Duration.ofMinutes(1));
      }
      table.print(
          contestant,
          "all",
          new Sample(all.stream().mapToDouble(kill -> kill.byHttp().median())).median(),
          new Sample(all.stream().mapToDouble(kill -> kill.byClient().median())).median(),
          new Sample(all.stream().mapToDouble(Kill::longest)).percentile(100));
      if (contestant != ShardingContestant.TROUPE) {
        return true;
      }
      failover.killAll();
      long missing = failover.missing();
      System.out.printf(
          "%nOf %,d acknowledged events %,d are missing, also after all nodes were killed.%n%n",
          failover.acknowledged(), missing);
      return missing == 0;
    }
  }
}
