package io.troupe.bench.once;

import io.troupe.bench.driver.Benchmark;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Pairs;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import io.troupe.bench.once.KeysNode.Request;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what a day of stored keys adds to an ask with a key. */
@Command(
    name = "keys",
    description = {
      "Compares the CPU time of an ask with a key on a node that has a day of keys, and on a node",
      "that begins with none. Each node has a JVM of its own, and they take turns."
    })
public final class KeysBenchmark extends Benchmark {
  @Option(names = "--keys", description = "Of the day. A million take about 300 MB of disk.")
  private int keys = 30_000_000;

  @Option(names = "--warm-up", description = "Asks to each node before anything is measured.")
  private int warmUp = 400_000;

  @Option(names = "--rounds", description = "Turns of each node without expiry, and again with it.")
  private int rounds = 6;

  @Option(names = "--asks", description = "Of a turn.")
  private int asks = 100_000;

  @Option(names = "--jvm", split = " ", description = "Flags of each node's JVM, in one argument.")
  private List<String> jvmFlags =
      List.of("-Xms512m", "-Xmx512m", "-XX:+UseG1GC", "--add-opens=java.base/java.nio=ALL-UNNAMED");

  @Override
  protected boolean run() throws IOException {
    requireAtLeast(100_000, "--keys", List.of(keys));
    requireAtLeast(1, "--warm-up", List.of(warmUp));
    requireAtLeast(1, "--rounds", List.of(rounds));
    requireAtLeast(1, "--asks", List.of(asks));
    require(keys >= (long) rounds * asks, "--keys", keys, "must be at least --rounds times --asks");
    ForkedJvm.Options options = new ForkedJvm.Options(jvmFlags, scratch(), Optional.empty());
    try (ForkedJvm none = start(options, "none", 0);
        ForkedJvm day = start(options, "day", keys)) {
      Table table =
          new Table()
              .text("figure")
              .column("no keys", "%,.1f")
              .column("a day of keys", "%,.1f")
              .column("ratio", "%.2f")
              .column("range");
      double startOfNone = cpuMicros(none, Request.START, 1) / 1e6;
      cpuMicros(none, Request.ASK, warmUp);
      double startOfDay = cpuMicros(day, Request.START, 1) / 1e6;
      cpuMicros(day, Request.ASK, warmUp);
      cpuMicros(day, Request.SETTLE, 1);
      cpuMicros(none, Request.SETTLE, 1);
      table.print("s CPU to restart", startOfNone, startOfDay, startOfDay / startOfNone, "");
      compare(table, "us CPU for an ask", none, day, Request.ASK);
      compare(table, "while as many expire", none, day, Request.ASK_AND_EXPIRE);
      double heapOfNone = ask(none, Request.CHECK, 1).get(Figure.USED_MEBIBYTES);
      double heapOfDay = ask(day, Request.CHECK, 1).get(Figure.USED_MEBIBYTES);
      table.print("live heap, MiB", heapOfNone, heapOfDay, heapOfDay / heapOfNone, "");
    }
    return true;
  }

  private static ForkedJvm start(ForkedJvm.Options options, String name, int keys)
      throws IOException {
    return new ForkedJvm(
        options,
        name,
        List.of(),
        ForkedJvm.CLASS_PATH,
        KeysNode.class,
        List.of(String.valueOf(keys)));
  }

  /** Compactions come in few turns, which a median would leave out. So this compares the means. */
  private void compare(Table table, String title, ForkedJvm none, ForkedJvm day, Request toDay) {
    Pairs micros =
        new Pairs(
            rounds, () -> cpuMicros(none, Request.ASK, asks), () -> cpuMicros(day, toDay, asks));
    double ofDay = micros.meanWith() + cpuMicros(day, Request.SETTLE, asks) / rounds;
    double ofNone = micros.meanWithout() + cpuMicros(none, Request.SETTLE, asks) / rounds;
    table.print(
        title,
        ofNone,
        ofDay,
        ofDay / ofNone,
        new Sample(micros.map((without, with) -> with / without)).range("%.2f to %.2f", 0, 100));
  }

  private static double cpuMicros(ForkedJvm node, Request request, int count) {
    return ask(node, request, count).get(Figure.CPU_MICROS);
  }

  private static MeasuredRun ask(ForkedJvm node, Request request, int count) {
    try {
      return node.ask(request + " " + count);
    } catch (RunFailed | IOException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }
}
