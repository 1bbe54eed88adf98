package io.troupe.bench;

import io.troupe.bench.LoadDriver.Measured;
import io.troupe.bench.jgroups.JGroupsRaftGroup;
import io.troupe.bench.troupe.TroupeGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.IntToDoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Compares the time of a single write in many short turns. That time changes by half within a
 * minute on a shared machine, so runs in JVMs of their own cannot show a difference of a tenth.
 */
@Command(
    name = "single",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    showDefaultValues = true,
    description = {
      "One write of 128 B at a time, to Troupe and to jgroups-raft. Both run in this JVM, and take",
      "turns of a quarter of a second."
    })
final class SingleBenchmark implements Callable<Integer> {
  private static final Cell LOAD = new Cell(128, 1);
  private static final double TURN_SECONDS = 0.25;

  /**
   * The seconds for which each is written to before the first turn; more while the JVM compiles.
   */
  private static final double WARM_UP_SECONDS = 15;

  @Option(names = "--turns", description = "Of each system.")
  private int turns = 100;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (turns < 1) {
      throw Session.wrong(spec, "--turns", turns, "must be at least 1");
    }
    Path scratch = ForkedJvm.scratch("single");
    try (ReplicatedSystem troupe = start(TroupeGroup.NAME, scratch);
        ReplicatedSystem rival = start(JGroupsRaftGroup.NAME, scratch);
        LoadDriver toTroupe = new LoadDriver(troupe);
        LoadDriver toRival = new LoadDriver(rival)) {
      System.err.print("warming up\r");
      toTroupe.run(LOAD, WARM_UP_SECONDS, 0);
      toRival.run(LOAD, WARM_UP_SECONDS, 0);
      List<Measured> ours = new ArrayList<>();
      List<Measured> theirs = new ArrayList<>();
      for (int turn = 1; turn <= turns; turn++) {
        System.err.printf("turn %d of %d\r", turn, turns);
        ours.add(toTroupe.run(LOAD, 0, TURN_SECONDS));
        theirs.add(toRival.run(LOAD, 0, TURN_SECONDS));
      }
      CellCommand.verify(troupe, toTroupe, ours.get(turns - 1));
      CellCommand.verify(rival, toRival, theirs.get(turns - 1));
      System.out.println("| median of the turns | troupe | jgroups-raft | ratio | its quartiles |");
      System.out.println("|---|--:|--:|--:|--:|");
      print("p50, us", ours, theirs, turn -> turn.latencies().getValueAtPercentile(50));
      print("p99, us", ours, theirs, turn -> turn.latencies().getValueAtPercentile(99));
      print("CPU each, us", ours, theirs, SingleBenchmark::cpuNanosEach);
    }
    return CommandLine.ExitCode.OK;
  }

  private static ReplicatedSystem start(String name, Path scratch) throws IOException {
    return Systems.named(name)
        .start(ClusterSpec.onFreePorts(Files.createDirectory(scratch.resolve(name))));
  }

  private static double cpuNanosEach(Measured turn) {
    return (double) turn.used().cpuNanos() / turn.latencies().getTotalCount();
  }

  private void print(
      String what, List<Measured> ours, List<Measured> theirs, ToDoubleFunction<Measured> nanos) {
    IntToDoubleFunction our = turn -> nanos.applyAsDouble(ours.get(turn));
    IntToDoubleFunction their = turn -> nanos.applyAsDouble(theirs.get(turn));
    double[] ratios = sorted(turn -> our.applyAsDouble(turn) / their.applyAsDouble(turn));
    System.out.printf(
        "| %s | %.0f | %.0f | %.2f | %.2f to %.2f |%n",
        what,
        sorted(our)[turns / 2] / 1e3,
        sorted(their)[turns / 2] / 1e3,
        ratios[turns / 2],
        ratios[turns / 4],
        ratios[turns * 3 / 4]);
  }

  private double[] sorted(IntToDoubleFunction ofTurn) {
    return IntStream.range(0, turns).mapToDouble(ofTurn).sorted().toArray();
  }
}
