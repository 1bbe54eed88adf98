package io.troupe.bench.entity;

import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.ForkingBenchmark;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Release;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Counts what one event costs that shares no work with another. */
@Command(
    name = "lone",
    description = "Messages, switches of threads, socket writes and CPU of one event. Linux only.")
public final class LoneBenchmark extends ForkingBenchmark {
  private static final List<Figure> FIGURES =
      List.of(
          Figure.RATE,
          Figure.MESSAGES,
          Figure.SWITCHES,
          Figure.WAITS,
          Figure.SOCKET_WRITES,
          Figure.CPU_MICROS);

  @Option(
      names = "--rate",
      description = "The most events a second; each waits for the one before.")
  private int rate = 200;

  @Option(names = "--stores", split = ",", description = "troupe, or the hash of a commit.")
  private List<String> stores = List.of(Release.PRESENT, "b4105cb2");

  public LoneBenchmark() {
    super(/* seconds= */ 10, /* warmupSeconds= */ 120, /* rounds= */ 3);
  }

  @Override
  protected void checkOptions() {
    requireAtLeast(1, "--rate", List.of(rate));
    for (String store : stores) {
      require(
          store.equals(Release.PRESENT) || Release.isCommit(store),
          "--stores",
          store,
          "is neither troupe nor the hash of a commit");
    }
  }

  @Override
  protected String report(ForkedJvm.Options forks) throws RunFailed, IOException {
    if (!Files.isDirectory(ThreadUse.TASKS)) {
      throw new RunFailed(ThreadUse.TASKS + " is missing; run this command on Linux");
    }
    Map<String, List<MeasuredRun>> runs = new LinkedHashMap<>();
    for (int round = 0; round < rounds; round++) {
      for (int turn = 0; turn < stores.size(); turn++) {
        String store = stores.get(round % 2 == 0 ? turn : stores.size() - 1 - turn);
        runs.computeIfAbsent(store, first -> new ArrayList<>()).add(measure(store, forks));
      }
    }
    Table table = new Table().text("store");
    FIGURES.forEach(figure -> table.column(figure.title()));
    StringBuilder lists = new StringBuilder();
    runs.forEach(
        (store, own) -> {
          Stream<String> medians =
              FIGURES.stream().map(figure -> figure.show(Sample.of(own, figure).median()));
          table.row(Stream.concat(Stream.of(store), medians).toArray());
          lists.append("\n" + store + ", in its first round:\n\n" + own.get(0).settings());
        });
    return table.toString() + lists;
  }

  private MeasuredRun measure(String store, ForkedJvm.Options forks) throws RunFailed, IOException {
    Map<Figure, Double> figures = new EnumMap<>(Figure.class);
    StringBuilder lists = new StringBuilder();
    try (ForkedJvm jvm =
        new ForkedJvm(
            forks, store, List.of(), Release.classPath(store), LoneMain.class, List.of())) {
      jvm.ask(request(LoneMain.Step.THREADS, warmupSeconds));
      for (LoneMain.Step step : LoneMain.Step.values()) {
        MeasuredRun run = jvm.ask(request(step, seconds));
        figures.putAll(run.figures());
        lists.append(run.settings().replace('\t', '\n')).append('\n');
      }
    }
    MeasuredRun all = new MeasuredRun(figures, lists.toString());
    System.err.println(store + ": " + all);
    return all;
  }

  private String request(LoneMain.Step step, double forSeconds) {
    return step + " " + Math.max(1, Math.round(forSeconds * rate)) + " " + rate;
  }
}
