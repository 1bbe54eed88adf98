package io.troupe.bench.events;

import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.ForkingBenchmark;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Release;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what a node costs that has no requests. */
@Command(name = "idle", description = "CPU of a node without requests while another is away.")
public final class IdleBenchmark extends ForkingBenchmark {
  @Option(names = "--nodes", description = "All are founders, and share one JVM.")
  private int nodes = 9;

  @Option(names = "--shards", description = "A prime.")
  private int shards = 509;

  @Option(names = "--stores", split = ",", description = "troupe, or the hash of a commit.")
  private List<String> stores = List.of(Release.PRESENT);

  public IdleBenchmark() {
    super(/* seconds= */ 20, /* warmupSeconds= */ 60, /* rounds= */ 3);
  }

  @Override
  protected void checkOptions() {
    requireAtLeast(3, "--nodes", List.of(nodes));
    require(
        shards > 0 && BigInteger.valueOf(shards).isProbablePrime(20),
        "--shards",
        shards,
        "is no prime");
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
    List<List<MeasuredRun>> runs = new ArrayList<>();
    stores.forEach(store -> runs.add(new ArrayList<>()));
    for (int round = 0; round < rounds; round++) {
      for (int turn = 0; turn < stores.size(); turn++) {
        int store = round % 2 == 0 ? turn : stores.size() - 1 - turn;
        runs.get(store).add(measure(stores.get(store), forks));
      }
    }
    Table table =
        new Table()
            .text("store")
            .column("ready after, s", "%.0f")
            .column("% of a core for a node", "%.1f")
            .column("range")
            .column("against the last", "%.2f")
            .column("% compiling", "%.0f");
    for (int store = 0; store < stores.size(); store++) {
      List<MeasuredRun> own = runs.get(store);
      Sample idle = Sample.of(own, Figure.IDLE_PERCENT);
      table.row(
          stores.get(store),
          Sample.of(own, Figure.START_SECONDS).median(),
          idle.median(),
          idle.range("%.1f to %.1f", 0, 100),
          Sample.ofRatios(own, runs.get(runs.size() - 1), Figure.IDLE_PERCENT).median(),
          Sample.of(own, Figure.COMPILING_PERCENT).median());
    }
    return table.toString();
  }

  private MeasuredRun measure(String store, ForkedJvm.Options forks) throws RunFailed, IOException {
    String classPath = Release.classPath(store);
    List<String> size = List.of(String.valueOf(nodes), String.valueOf(shards));
    try (ForkedJvm jvm = new ForkedJvm(forks, store, List.of(), classPath, IdleMain.class, size)) {
      jvm.ask(IdleMain.Step.STOP_A_NODE + " " + warmupSeconds);
      MeasuredRun run = jvm.ask(IdleMain.Step.NOTHING + " " + seconds);
      System.err.println(store + ": " + run + "; " + run.settings());
      return run;
    }
  }
}
