package io.troupe.bench.events;

import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.NodesBenchmark;
import io.troupe.bench.driver.ResourceUse;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what a node costs that has no requests. */
@Command(name = "idle", description = "CPU of a node without requests, beside Cluster Sharding.")
public final class IdleBenchmark extends NodesBenchmark {
  /** So many that each node has used most shards. */
  private static final int ENTITIES = 300;

  @Option(names = "--nodes", description = "All are founders.")
  private int nodes = 3;

  @Option(names = "--shards", description = "A prime.")
  private int shards = 31;

  @Option(names = "--stop-one", description = "Measure while one node is away.")
  private boolean stopsOne;

  @Option(
      names = "--stores",
      split = ",",
      description =
          "troupe, sharding (Cluster Sharding that stores nothing), the hash of a commit, or a"
              + " directory of classes. Ratios are to the last.")
  private List<String> stores = List.of(Contestant.TROUPE.option(), Contestant.SHARDING.option());

  /** A store whose nodes run, and its rounds. */
  private record Idler(
      String title, ContestantJvms jvms, double startSeconds, List<MeasuredRun> runs) {}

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
    requireStores(stores, List.of(Contestant.TROUPE.option(), Contestant.SHARDING.option()));
  }

  @Override
  protected String measure(ForkedJvm.Options forks) throws RunFailed, IOException {
    List<Idler> idlers = new ArrayList<>();
    for (String store : stores) {
      idlers.add(start(Contestant.of(store).orElseThrow(), forks));
    }
    ResourceUse.during(warmupSeconds);
    for (int round = 0; round < rounds; round++) {
      measureRound(idlers);
    }
    for (Idler idler : idlers) {
      idler.jvms().checkAway(stopsOne ? 1 : 0);
      idler.jvms().close();
    }
    return table(idlers).toString();
  }

  private Idler start(Contestant named, ForkedJvm.Options forks) throws RunFailed, IOException {
    Deployment size = new Deployment(named.deployment().store(), nodes, 0, shards);
    long beganNanos = System.nanoTime();
    ContestantJvms jvms =
        new ContestantJvms(
            new Contestant(named.option(), named.title(), size),
            ENTITIES,
            Duration.ZERO,
            forks,
            ContestantJvms.WARM_UP_FLAGS);
    jvms.prepare(Load.atFullSpeed(Load.Kind.ANSWERS));
    double startSeconds = (System.nanoTime() - beganNanos) / 1e9;
    System.err.println(named.title() + " runs, with the pids " + jvms.pids());
    if (stopsOne) {
      jvms.stopLastNode();
    }
    return new Idler(named.title(), jvms, startSeconds, new ArrayList<>());
  }

  private void measureRound(List<Idler> idlers) throws RunFailed, IOException {
    List<MeasuredRun> runs =
        ContestantJvms.idle(idlers.stream().map(Idler::jvms).toList(), seconds);
    for (int place = 0; place < idlers.size(); place++) {
      System.err.println(idlers.get(place).title() + ": " + runs.get(place));
      idlers.get(place).runs().add(runs.get(place));
    }
  }

  private static Table table(List<Idler> idlers) {
    Table table =
        new Table()
            .text("store")
            .column("ready after, s", "%.0f")
            .column("% of a core for a node", "%.1f")
            .column("range")
            .column("against the last")
            .column("% compiling", "%.1f");
    List<MeasuredRun> last = idlers.get(idlers.size() - 1).runs();
    for (Idler idler : idlers) {
      Sample idle = Sample.of(idler.runs(), Figure.IDLE_PERCENT);
      table.row(
          idler.title(),
          idler.startSeconds(),
          idle.median(),
          idle.range("%.1f to %.1f", 0, 100),
          Sample.ofRatios(idler.runs(), last, Figure.IDLE_PERCENT).medianAndRange(),
          Sample.of(idler.runs(), Figure.COMPILING_PERCENT).median());
    }
    return table;
  }
}
