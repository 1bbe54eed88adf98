package io.troupe.bench.entity;

import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.ForkedNodes;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Nodes;
import io.troupe.bench.driver.NodesBenchmark;
import io.troupe.bench.driver.Page;
import io.troupe.bench.driver.Release;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import io.troupe.bench.entity.LoneMain.Counted;
import io.troupe.bench.entity.LoneMain.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Counts what one event costs that shares no work with another. */
@Command(
    name = "lone",
    description = "Messages, switches of threads, socket writes and CPU of one event. Linux only.")
public final class LoneBenchmark extends NodesBenchmark {
  /** A table leaves out what happens less often for each event. */
  private static final double RARE = 0.05;

  /** The journal's two answers to an entity bypass a mailbox whose class Troupe does not know. */
  private static final double UNSEEN = 2;

  private static final List<Figure> FIGURES =
      List.of(
          Figure.RATE,
          Figure.MESSAGES,
          Figure.SWITCHES,
          Figure.WAITS,
          Figure.SOCKET_WRITES,
          Figure.CPU_MICROS);

  @Option(names = "--rate", description = "The most events/s; each waits for the one before.")
  private int rate = 200;

  @Option(
      names = "--stores",
      split = ",",
      description = "troupe, the hash of a commit, or a directory of classes.")
  private List<String> stores = List.of(Release.PRESENT);

  /** The counts of all nodes for one event, by their names, and the throughput. */
  private record Counts(Map<String, Double> byName, double rate) {
    double sumOf(String ending) {
      return byName.entrySet().stream()
          .filter(count -> count.getKey().endsWith(ending))
          .mapToDouble(Map.Entry::getValue)
          .sum();
    }
  }

  public LoneBenchmark() {
    super(/* seconds= */ 10, /* warmupSeconds= */ 120, /* rounds= */ 3);
  }

  @Override
  protected void checkOptions() {
    super.checkOptions();
    requireAtLeast(1, "--rate", List.of(rate));
    requireStores(stores, List.of(Release.PRESENT));
  }

  @Override
  protected void measure(ForkedJvm.Options forks, Page page) throws RunFailed, IOException {
    if (!Files.isDirectory(ThreadUse.TASKS)) {
      throw new RunFailed(ThreadUse.TASKS + " is missing; run this command on Linux");
    }
    List<ForkedNodes> clusters = new ArrayList<>();
    for (String store : stores) {
      clusters.add(start(store, forks));
    }
    Map<String, List<MeasuredRun>> runs = new LinkedHashMap<>();
    for (int round = 0; round < rounds; round++) {
      for (int turn = 0; turn < stores.size(); turn++) {
        int store = round % 2 == 0 ? turn : stores.size() - 1 - turn;
        MeasuredRun run = turn(clusters.get(store));
        System.err.println(stores.get(store) + ": " + run);
        runs.computeIfAbsent(Release.title(stores.get(store)), first -> new ArrayList<>()).add(run);
      }
    }
    for (ForkedNodes nodes : clusters) {
      nodes.close();
    }
    Table table = new Table().text("store");
    FIGURES.forEach(figure -> table.column(figure.title()));
    StringBuilder lists = new StringBuilder();
    runs.forEach((store, own) -> {
      Stream<String> medians =
          FIGURES.stream().map(figure -> figure.show(Sample.of(own, figure).median()));
      table.row(Stream.concat(Stream.of(store), medians).toArray());
      lists.append("\n" + store + ", in its first round:\n\n" + own.get(0).settings());
    });
    page.note(table.toString() + lists);
  }

  private ForkedNodes start(String store, ForkedJvm.Options forks) throws RunFailed, IOException {
    ClusterSpec spec = ClusterSpec.onFreePorts(forks.scratch());
    ForkedNodes nodes =
        new ForkedNodes(
            forks,
            store,
            List.of(),
            LoneMain.class,
            ClusterSpec.NODES,
            node -> new Nodes.Place(node, spec).arguments());
    nodes.askAll(Step.READY.name());
    nodes.ask(0, Step.STORE + " " + warmupSeconds + " " + rate);
    return nodes;
  }

  private MeasuredRun turn(ForkedNodes nodes) throws RunFailed, IOException {
    Counts threads = count(nodes, Counted.THREADS);
    Counts messages = count(nodes, Counted.MESSAGES);
    Map<Figure, Double> figures = new EnumMap<>(Figure.class);
    figures.put(Figure.RATE, threads.rate());
    figures.put(Figure.WAITS, threads.sumOf(LoneMain.WAITS));
    figures.put(
        Figure.SWITCHES, threads.sumOf(LoneMain.WAITS) + threads.sumOf(LoneMain.PREEMPTIONS));
    figures.put(Figure.CPU_MICROS, threads.sumOf(LoneMain.CPU_NANOS) / 1e3);
    figures.put(Figure.MESSAGES, UNSEEN + messages.sumOf(""));
    figures.put(Figure.SOCKET_WRITES, count(nodes, Counted.SOCKETS).sumOf(""));
    return new MeasuredRun(figures, threadTable(threads) + "\n" + messageTable(messages));
  }

  /** All nodes count, while the first one asks entities of all. */
  private Counts count(ForkedNodes nodes, Counted counted) throws RunFailed, IOException {
    nodes.askAll(Step.BEGIN + " " + counted);
    MeasuredRun stored = nodes.ask(0, Step.STORE + " " + seconds + " " + rate);
    double events = stored.get(Figure.RATE) * stored.get(Figure.SECONDS);
    Map<String, Double> byName = new TreeMap<>();
    for (MeasuredRun answer : nodes.askAll(Step.END.name())) {
      for (String count : answer.settings().split("\t", -1)) {
        int at = count.lastIndexOf('=');
        byName.merge(
            count.substring(0, at), Long.parseLong(count.substring(at + 1)) / events, Double::sum);
      }
    }
    return new Counts(byName, stored.get(Figure.RATE));
  }

  private static Table threadTable(Counts counts) {
    Table table =
        new Table()
            .text("threads")
            .column("waits", "%.1f")
            .column("preemptions", "%.1f")
            .column("us CPU", "%.0f");
    Map<String, Double> byName = counts.byName();
    byName.forEach((key, waits) -> {
      if (key.endsWith(LoneMain.WAITS) && waits >= RARE) {
        String name = key.substring(0, key.length() - LoneMain.WAITS.length());
        table.row(
            name,
            waits,
            byName.getOrDefault(name + LoneMain.PREEMPTIONS, 0.0),
            byName.getOrDefault(name + LoneMain.CPU_NANOS, 0.0) / 1e3);
      }
    });
    return table;
  }

  private static Table messageTable(Counts counts) {
    Table table = new Table().text("actor").text("message").column("for each event", "%.2f");
    counts
        .byName()
        .forEach((key, count) -> {
          if (count >= RARE) {
            String[] words = key.split(" ", 2);
            table.row(words[0], words[1], count);
          }
        });
    table.row("tally-N", "the journal's answers", UNSEEN);
    return table;
  }
}
