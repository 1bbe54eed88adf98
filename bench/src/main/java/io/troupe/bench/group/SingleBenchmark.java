package io.troupe.bench.group;

import io.troupe.bench.driver.Benchmark;
import io.troupe.bench.driver.ClosedLoop.Measured;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import io.troupe.bench.jgroups.JGroupsRaftGroup;
import io.troupe.bench.troupe.TroupeGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Compares the time of a single write in many short turns. That time changes by half within a
 * minute on a shared machine, so runs in JVMs of their own cannot show a difference of a tenth.
 */
@Command(
    name = "single",
    description = {
      "One write of 128 B at a time, to Troupe and to jgroups-raft. Both run in this JVM, and take",
      "turns of a quarter of a second."
    })
public final class SingleBenchmark extends Benchmark {
  private static final int VALUE_BYTES = 128;
  private static final double TURN_SECONDS = 0.25;

  /**
   * The seconds for which each is written to before the first turn; more while the JVM compiles.
   */
  private static final double WARM_UP_SECONDS = 15;

  @Option(names = "--turns", description = "Of each system.")
  private int turns = 100;

  @Override
  protected boolean run() throws IOException {
    requireAtLeast(1, "--turns", List.of(turns));
    Path scratch = scratch();
    try (ReplicatedSystem troupe = start(TroupeGroup.NAME, scratch);
        ReplicatedSystem rival = start(JGroupsRaftGroup.NAME, scratch)) {
      LoadDriver toTroupe = new LoadDriver(troupe);
      LoadDriver toRival = new LoadDriver(rival);
      System.err.print("warming up\r");
      toTroupe.run(VALUE_BYTES, 1, WARM_UP_SECONDS, 0);
      toRival.run(VALUE_BYTES, 1, WARM_UP_SECONDS, 0);
      List<Measured> ours = new ArrayList<>();
      List<Measured> theirs = new ArrayList<>();
      for (int turn = 1; turn <= turns; turn++) {
        System.err.printf("turn %d of %d\r", turn, turns);
        ours.add(toTroupe.run(VALUE_BYTES, 1, 0, TURN_SECONDS));
        theirs.add(toRival.run(VALUE_BYTES, 1, 0, TURN_SECONDS));
      }
      toTroupe.verify(ours.get(turns - 1));
      toRival.verify(theirs.get(turns - 1));
      print(figures(ours), figures(theirs));
    }
    return true;
  }

  private static ReplicatedSystem start(String name, Path scratch) throws IOException {
    return Systems.named(name)
        .start(ClusterSpec.onFreePorts(Files.createDirectory(scratch.resolve(name))));
  }

  private static List<MeasuredRun> figures(List<Measured> turns) {
    return turns.stream().map(turn -> turn.figures(Map.of())).toList();
  }

  private static void print(List<MeasuredRun> ours, List<MeasuredRun> theirs) {
    Table table =
        new Table()
            .text("median of the turns")
            .column("troupe", "%.0f")
            .column("jgroups-raft", "%.0f")
            .column("ratio", "%.2f")
            .column("its quartiles");
    for (Figure figure : List.of(Figure.P50_MILLIS, Figure.P99_MILLIS, Figure.CPU_MICROS)) {
      int toMicros = figure == Figure.CPU_MICROS ? 1 : 1_000;
      Sample ratios = Sample.ofRatios(ours, theirs, figure);
      table.print(
          figure.title().replace("ms", "us"),
          Sample.of(ours, figure).percentile(50) * toMicros,
          Sample.of(theirs, figure).percentile(50) * toMicros,
          ratios.percentile(50),
          ratios.range("%.2f to %.2f", 25, 75));
    }
  }
}
