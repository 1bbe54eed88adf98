package io.troupe.bench.events;

import io.troupe.bench.driver.Benchmark;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Plot;
import io.troupe.bench.driver.Release;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import io.troupe.bench.engines.EnginesBenchmark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Fills one node at full speed, and then measures the work that grows with a store. */
@Command(
    name = "fill",
    description = {
      "Fills one node with a heap of 512 MB at full speed, and reports its rate and its slowest"
          + " answers.",
      "Needs 2.5 times --gigabytes of disk."
    })
public final class FillBenchmark extends Benchmark {
  private static final List<String> FLAGS =
      List.of(
          "-Xmx512m",
          "-XX:+UseG1GC",
          "--add-opens=java.base/java.nio=ALL-UNNAMED",
          "-Dtroupe.sharding.backup.max-rate=0");
  private static final String SECONDS_OF_SAMPLE = "2";
  private static final int BAR_WIDTH = 30;

  @Option(names = "--gigabytes", description = "Size of all events.")
  private double gigabytes = 2;

  @Option(names = "--engine", description = "Of the shards' state: leveldb or rocksdb.")
  private String engine = "leveldb";

  @Option(names = "--ids", description = "Sleeping entities, each with an event of 1,500 bytes.")
  private int ids = 0;

  @Option(names = "--shards", description = "With fewer shards, each is larger.")
  private int shards = 31;

  @Option(names = "--then", split = ",", description = "What is measured on the full store.")
  private List<FillMain.Task> tasks = List.of(FillMain.Task.values());

  @Option(names = "--plot", description = "The SVG file for the picture of the fill.")
  private Path plot = Release.CHECKOUT.resolve("bench/target/fill.svg");

  @Override
  protected boolean run() throws IOException {
    require(gigabytes > 0, "--gigabytes", gigabytes, "must be above 0");
    requireAmong(EnginesBenchmark.ENGINES, "--engine", List.of(engine));
    requireAtLeast(FillMain.COPIED_SHARDS, "--shards", List.of(shards));
    require(
        ids >= 0 && ids <= gigabytes * 600_000L,
        "--ids",
        ids,
        "must be from 0 to 600,000 for each gigabyte");
    requireWritable("--plot", plot);
    try (ForkedJvm node =
        new ForkedJvm(
            new ForkedJvm.Options(FLAGS, scratch(), Optional.empty()),
            "fill",
            List.of("-Dtroupe.sharding.state.engine=" + engine),
            ForkedJvm.CLASS_PATH,
            FillMain.class,
            List.of(
                String.valueOf(Math.round(gigabytes * 1e9)),
                String.valueOf(ids),
                String.valueOf(shards)))) {
      List<MeasuredRun> samples = fill(node);
      System.out.println(byGigabyte(samples));
      Files.writeString(plot, picture(samples));
      for (FillMain.Task task : EnumSet.copyOf(tasks)) {
        System.out.println("- " + node.ask(task.name()).settings());
      }
      return true;
    } catch (RunFailed failed) {
      System.err.println("\n" + failed.getMessage());
      return false;
    }
  }

  private List<MeasuredRun> fill(ForkedJvm node) throws RunFailed, IOException {
    List<MeasuredRun> samples = new ArrayList<>();
    double stored = 0;
    while (stored < gigabytes) {
      MeasuredRun sample = node.ask(SECONDS_OF_SAMPLE);
      samples.add(sample);
      stored = sample.get(Figure.GIGABYTES);
      int done = (int) Math.min(BAR_WIDTH, BAR_WIDTH * stored / gigabytes);
      System.err.printf(
          "\r[%s%s] %5.2f GB, %,7.0f events/s; ms of silence %4.0f, write %5.0f, read %4.0f",
          "#".repeat(done),
          "-".repeat(BAR_WIDTH - done),
          stored,
          sample.get(Figure.RATE),
          sample.get(Figure.SILENCE_MILLIS),
          sample.get(Figure.MAX_MILLIS),
          sample.get(Figure.READ_MILLIS));
    }
    System.err.println();
    return samples;
  }

  /** A row has the samples from half a gigabyte below its size to half a gigabyte above. */
  private static Table byGigabyte(List<MeasuredRun> samples) {
    Table table =
        new Table()
            .column("GB")
            .column("s", "%,.0f")
            .column("events/s", "%,.0f")
            .column("µs of CPU for an event", "%,.0f")
            .column("longest silence, ms", "%,.0f")
            .column("slowest write, ms", "%,.0f")
            .column("slowest read, ms", "%,.0f")
            .column("% compiling", "%.0f")
            .column("% CPU of others", "%.0f");
    Map<Long, List<MeasuredRun>> rows =
        samples.stream()
            .collect(
                Collectors.groupingBy(
                    run -> Math.round(run.get(Figure.GIGABYTES)),
                    TreeMap::new,
                    Collectors.toList()));
    rows.forEach((size, runs) -> {
      double seconds = runs.stream().mapToDouble(run -> run.get(Figure.SECONDS)).sum();
      double events = runs.stream().mapToDouble(FillBenchmark::events).sum();
      table.row(
          size,
          seconds,
          events / seconds,
          runs.stream().mapToDouble(run -> events(run) * run.get(Figure.CPU_MICROS)).sum() / events,
          max(runs, Figure.SILENCE_MILLIS),
          max(runs, Figure.MAX_MILLIS),
          max(runs, Figure.READ_MILLIS),
          Sample.of(runs, Figure.COMPILING_PERCENT).median(),
          Sample.of(runs, Figure.OTHERS_PERCENT).median());
    });
    return table;
  }

  private String picture(List<MeasuredRun> samples) {
    Plot picture = new Plot(Plot.Axis.upTo(gigabytes));
    panel(picture, "events a second", samples, Figure.RATE);
    panel(picture, "slowest write, ms", samples, Figure.MAX_MILLIS);
    panel(picture, "slowest read, ms", samples, Figure.READ_MILLIS);
    panel(picture, "longest silence of the node, ms", samples, Figure.SILENCE_MILLIS);
    return picture.finish("GB stored");
  }

  private void panel(Plot picture, String title, List<MeasuredRun> samples, Figure figure) {
    SortedMap<Double, Double> points = new TreeMap<>();
    samples.forEach(run -> points.merge(run.get(Figure.GIGABYTES), run.get(figure), Math::max));
    picture.panel(
        title,
        Plot.Axis.upTo(Math.max(1, max(samples, figure))),
        List.of(new Plot.Line(engine, points)));
  }

  private static double events(MeasuredRun run) {
    return run.get(Figure.RATE) * run.get(Figure.SECONDS);
  }

  private static double max(List<MeasuredRun> runs, Figure figure) {
    return runs.stream().mapToDouble(run -> run.get(figure)).max().orElse(0);
  }
}
