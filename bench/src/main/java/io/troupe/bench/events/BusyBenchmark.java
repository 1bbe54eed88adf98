package io.troupe.bench.events;

import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.NodesBenchmark;
import io.troupe.bench.driver.Release;
import io.troupe.bench.driver.ResourceUse;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.driver.Share;
import io.troupe.bench.events.BusyMain.Step;
import io.troupe.persistence.Directories;
import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;

/** Measures what the callers of an old store notice of each kind of background {@link Work}. */
@Command(
    name = "busy",
    description = {
      "Three JVMs with a million events get 200 asks a second, while each kind of background",
      "work runs in turn. Needs 8 GB of disk."
    })
public final class BusyBenchmark extends NodesBenchmark {
  @Option(
      names = "--entities",
      description = "Old ones with ten events each; as many others are remembered.")
  private int entities = 100_000;

  @Option(
      names = "--timers",
      showDefaultValue = Visibility.NEVER,
      description = "That are due together. Default: a tenth of --entities.")
  private Optional<Integer> timers = Optional.empty();

  @Option(
      names = "--kinds",
      split = ",",
      description = "Of work. There are also tables, and expiry, which first waits for 11 minutes.")
  private List<Work> kinds =
      List.copyOf(EnumSet.complementOf(EnumSet.of(Work.EXPIRY, Work.TABLES)));

  @Option(names = "--rate", description = "Asks a second; 0 times the work on an idle store.")
  private int rate = 200;

  @Option(names = "--one-node", description = "One JVM, without refill and kill.")
  private boolean isOneNode;

  @Option(names = "--one-core", description = "After the warm-up, all nodes share one core.")
  private boolean isOneCore;

  @Option(
      names = "--keep",
      showDefaultValue = Visibility.NEVER,
      description = "Keep the filled store below this directory, or use the one that is there.")
  private Optional<Path> keep = Optional.empty();

  @Option(
      names = "--build",
      description = "Of the nodes: troupe, the hash of a commit, or a directory of classes.")
  private String build = Release.PRESENT;

  @Option(
      names = "--class-path",
      showDefaultValue = Visibility.NEVER,
      description =
          "Of the nodes, in place of --build: absolute paths, with the benchmarks' classes.")
  private Optional<String> classPath = Optional.empty();

  @Option(names = "--limit", description = "Seconds after which a work fails the run.")
  private int limitSeconds = 600;

  private final BusyReport report = new BusyReport();

  public BusyBenchmark() {
    super(/* seconds= */ 10, /* warmupSeconds= */ 20, /* rounds= */ 1);
  }

  @Override
  protected void checkOptions() {
    requireAtLeast(1_000, "--entities", List.of(entities));
    requireAtLeast(1, "--timers", timers.stream().toList());
    requireAtLeast(0, "--rate", List.of(rate));
    requireAtLeast(1, "--limit", List.of(limitSeconds));
    require(
        build.equals(Release.PRESENT) || Release.isOtherBuild(build),
        "--build",
        build,
        "is not troupe, no commit's hash and no path of a directory");
    requireAvailableCommit("--build", build);
    if (keep.isPresent()) {
      require(!Files.isRegularFile(keep.get()), "--keep", keep.get(), "is no directory");
      KeptStore kept = storeBelow(keep.get());
      require(
          kept.exists() || !Files.exists(kept.directory()),
          "--keep",
          kept.directory(),
          "is not a whole store; delete it");
    }
  }

  private int nodes() {
    return isOneNode ? 1 : ClusterSpec.NODES;
  }

  private KeptStore storeBelow(Path parent) {
    return new KeptStore(parent.toAbsolutePath().resolve(entities + "-on-" + nodes()));
  }

  @Override
  protected String measure(ForkedJvm.Options forks) throws RunFailed, IOException {
    List<String> flags = new ArrayList<>(forks.flags());
    if (isOneCore) {
      flags.add("-XX:ActiveProcessorCount=1");
    }
    BusyCluster.Setup setup =
        new BusyCluster.Setup(
            new ForkedJvm.Options(flags, forks.scratch(), forks.recordings()),
            classPath.isPresent() ? classPath.get() : Release.classPath(build),
            entities,
            timers.orElse(entities / 10),
            Duration.ofSeconds(limitSeconds));
    KeptStore store = storeBelow(keep.orElse(forks.scratch()));
    if (!store.exists()) {
      fill(setup, store);
    }
    for (int round = 1; round <= rounds; round++) {
      say("starting the nodes on a copy of " + store.directory());
      ClusterSpec spec = store.copyTo(forks.scratch().resolve("round" + round));
      try (BusyCluster cluster = new BusyCluster(setup, spec)) {
        runRound(cluster);
      }
      Directories.deleteAll(spec.directory());
    }
    return report.toString();
  }

  private void fill(BusyCluster.Setup setup, KeptStore store) throws RunFailed, IOException {
    say("founding a store");
    ClusterSpec spec =
        new ClusterSpec(setup.forks().scratch().resolve("fill"), FreePorts.take(nodes()));
    try (BusyCluster cluster = new BusyCluster(setup, spec)) {
      say("filling the store");
      cluster.askAll(Step.FILL);
      say("stopping the nodes");
      cluster.askAll(Step.STOP);
    }
    store.keep(spec);
    Directories.deleteAll(spec.directory());
  }

  private void runRound(BusyCluster cluster) throws RunFailed, IOException {
    say("warming up");
    cluster.askAll(Step.WARM_UP, Work.NONE, warmupSeconds);
    heapOf(cluster);
    for (Work work : Work.values()) {
      boolean isPossible = !(work.isEndless() && rate == 0) && !(work.killsNode() && isOneNode);
      if (isPossible && (work == Work.NONE || kinds.contains(work))) {
        cluster.settle();
        long dueMillis = prepare(cluster, work);
        if (isOneCore) {
          cluster.shareOneCore();
        }
        Waiting.pause(TimeUnit.MILLISECONDS.toNanos(dueMillis - System.currentTimeMillis()));
        say(work + " begins");
        say(work + ": " + report.add(work, turn(cluster, work)));
        cleanUp(cluster, work);
      }
    }
  }

  /** Returns the time of day at which the work begins. */
  private static long prepare(BusyCluster cluster, Work work) throws RunFailed, IOException {
    switch (work) {
      case LIVE -> {
        cluster.declare(work);
        cluster.awaitEnd(work);
        cluster.settle();
        cluster.askAll(Step.LAGS);
      }
      case TIMERS, FAILING -> {
        // A first pass shows how long it takes to set the timers.
        long began = System.currentTimeMillis();
        schedule(cluster, work, Duration.ofDays(1));
        return schedule(
            cluster,
            work,
            Duration.ofMillis((System.currentTimeMillis() - began) * 3).plusSeconds(1));
      }
      case EXPIRY -> {
        return schedule(cluster, work, ExpiringKeys.LIFE);
      }
      case REFILL -> cluster.loseLastDisk();
      case KILL -> {
        cluster.declare(Work.REMEMBERED);
        cluster.awaitEnd(Work.REMEMBERED);
        cluster.settle();
        cluster.awaitEnd(Work.REMEMBERED);
      }
      default -> {}
    }
    return System.currentTimeMillis();
  }

  private static long schedule(BusyCluster cluster, Work work, Duration delay)
      throws RunFailed, IOException {
    cluster.declare(work);
    long dueMillis = System.currentTimeMillis() + delay.toMillis();
    cluster.askAll(Step.SCHEDULE, work, dueMillis);
    if (System.currentTimeMillis() > dueMillis) {
      throw new RunFailed(work + " began before all of it was stored; free the cores, and repeat");
    }
    return dueMillis;
  }

  private MeasuredRun turn(BusyCluster cluster, Work work) throws RunFailed, IOException {
    int asking = nodes() - (work.killsNode() ? 1 : 0);
    int staying = nodes() - (work == Work.KILL ? 1 : 0);
    for (int node = 0; node < asking; node++) {
      cluster.ask(node, Step.OFFER, work, (double) rate / asking);
    }
    long cpuBefore = cluster.cpuNanos(staying);
    ResourceUse before = ResourceUse.now();
    if (work == Work.KILL) {
      cluster.killLast();
    }
    cluster.declare(work);
    cluster.ask(0, Step.BEGIN, work, 0);
    if (work.isEndless()) {
      Waiting.pause((long) (seconds * 1e9));
    }
    cluster.awaitEnd(work);
    ResourceUse used = ResourceUse.now().minus(before);
    long own = cluster.cpuNanos(staying) - cpuBefore;
    double coreNanos = Runtime.getRuntime().availableProcessors() * (double) used.wallNanos();

    if (work == Work.REFILL) {
      cluster.settle(); // the callers also meet the hand-overs to the cold node
    }
    Map<Figure, Double> figures = BusyReport.figuresOf(Share.sum(cluster.askAll(Step.OFFER)));
    if (work == Work.LIVE) {
      report.addLags(Share.sum(cluster.askAll(Step.LAGS)));
    }
    figures.putAll(heapOf(cluster));
    return new MeasuredRun(figures, "")
        .with(Figure.SECONDS, used.wallNanos() / 1e9)
        .with(Figure.CPU_PERCENT, 100 * own / coreNanos)
        .with(Figure.OTHERS_PERCENT, Math.max(0, 100 * (used.shareOfOthers() - own / coreNanos)));
  }

  /**
   * Returns the figures of the fullest node. One node collects at a time, so that its pause is
   * short.
   */
  private static Map<Figure, Double> heapOf(BusyCluster cluster) throws RunFailed, IOException {
    Map<Figure, Double> most = new EnumMap<>(Figure.class);
    for (int node = 0; node < cluster.size(); node++) {
      cluster
          .ask(node, Step.HEAP, Work.NONE, 0)
          .figures()
          .forEach((figure, value) -> most.merge(figure, value, Math::max));
    }
    return most;
  }

  private void cleanUp(BusyCluster cluster, Work work) throws RunFailed, IOException {
    cluster.askAll(Step.END, work, 0);
    if (work == Work.FAILING) {
      cluster.awaitEnd(work);
    } else if (work == Work.REFILL
        && (kinds.contains(Work.REMEMBERED) || kinds.contains(Work.KILL))) {
      cluster.settle();
      cluster.askAll(Step.WARM_UP, Work.NONE, warmupSeconds / 2); // one JVM is new
    }
  }

  /** The time of day finds a work in a flight recording. */
  private static void say(String what) {
    System.err.printf("[%tT] %s%n", LocalTime.now(ZoneId.systemDefault()), what);
  }
}
