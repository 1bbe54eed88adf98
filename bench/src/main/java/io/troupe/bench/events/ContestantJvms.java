package io.troupe.bench.events;

import io.troupe.bench.driver.ClosedLoop.Done;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.DelayedNetwork;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.ForkedNodes;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.ResourceUse;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.driver.Share;
import io.troupe.bench.events.NodeMain.Step;
import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A running contestant: a JVM with a {@link NodeMain} for each node, the servers of its database,
 * and the network between all of them. After a failure, its processes end with this JVM.
 */
final class ContestantJvms implements AutoCloseable {
  private static final Duration LOOK = Duration.ofMillis(200);

  /** Idle is below this share of one core: more than heartbeats take, less than a compiler. */
  private static final double IDLE_SHARE = 0.5;

  /** A compaction may wait for the disk for longer than one {@link #LOOK}. */
  private static final Duration LOOK_FOR_REST = Duration.ofSeconds(2);

  private static final double REST_SHARE = 0.25;

  /**
   * Lets the compiler use the rests of the warm-up: it works on two cores, and does not drop a
   * method from its queue because nobody has called it for 50 ms. Its threads stay, so that their
   * CPU time can be read.
   */
  private static final List<String> WARM_UP_FLAGS =
      List.of(
          "-XX:CICompilerCount=3",
          "-XX:-UseDynamicNumberOfCompilerThreads",
          "-XX:TieredCompileTaskTimeout=600000");

  private final Store store;
  private final DelayedNetwork network;
  private final Optional<Postgres> database;
  private final ForkedNodes nodes;

  /** Starts all processes, and returns when an entity has answered each node. */
  ContestantJvms(Contestant contestant, int entities, Duration roundTrip, ForkedJvm.Options forks)
      throws RunFailed, IOException {
    Deployment deployment = contestant.deployment();
    this.store = deployment.store();
    this.network = new DelayedNetwork(roundTrip);
    Path directory = Files.createDirectories(forks.scratch().resolve(contestant.title()));
    this.database =
        store == Store.POSTGRESQL
            ? Optional.of(new Postgres(directory, deployment.standbys(), network::publish))
            : Optional.empty();
    List<Integer> bound = FreePorts.take(deployment.nodes());
    ClusterSpec spec = new ClusterSpec(directory, bound.stream().map(network::publish).toList());
    String settings = Application.settings(deployment, spec, database.map(Postgres::url));
    this.nodes =
        new ForkedNodes(
            forks,
            contestant.option(),
            WARM_UP_FLAGS,
            NodeMain.class,
            deployment.nodes(),
            node ->
                Stream.of(
                        store,
                        node,
                        deployment.nodes(),
                        entities,
                        spec.ports().get(node),
                        settings + ForkedNodes.SETTINGS + ownPorts(bound.get(node)))
                    .map(String::valueOf)
                    .toList());
    if (database.isPresent()) {
      nodes.ask(0, Step.CREATE_SCHEMA.name());
    }
    nodes.askAll(Step.READY.name());
  }

  /** Returns the settings that put a node behind its proxies. */
  private String ownPorts(int arteryPort) {
    int direct = FreePorts.take(1).get(0);
    String settings = "pekko.remote.artery.bind.port = " + arteryPort + "\n";
    return store == Store.TROUPE
        ? settings
            + "troupe.gateway.direct { port = %d, bind-port = %d }"
                .formatted(network.publish(direct), direct)
        : settings;
  }

  /** Returns the ids of the nodes' processes, in the order of the nodes. */
  List<Long> pids() {
    return nodes.processes().map(ProcessHandle::pid).toList();
  }

  /** Returns when the entities of a load are in memory, and all that it reads is stored. */
  void prepare(Load load) throws RunFailed, IOException {
    if (load.call().isPresent()) {
      nodes.askAll(Step.START_CALLS.name());
      nodes.ask(0, Step.PREPARE_CALL + " " + load.call().get());
    } else {
      nodes.askAll(Step.PREPARE + " " + load.kind());
    }
  }

  /** Stores about so many more events. */
  void age(long events) throws RunFailed, IOException {
    nodes.askAll(Step.AGE + " " + events);
  }

  /**
   * Puts a load on. CPU time counts until the contestant is idle again, so work that it puts off
   * counts too.
   *
   * @param restSeconds the longest wait for that, before and after the turn
   */
  MeasuredRun turn(Load load, double seconds, double restSeconds) throws RunFailed, IOException {
    prepare(load);
    if (load.kind() == Load.Kind.CALL) {
      // Autovacuum may not have seen the new rows yet, and a query would get a bad plan.
      database.ifPresent(server -> server.execute("analyze"));
    }
    awaitIdle(restSeconds);

    MeasuredRun countsBefore = counts();
    Map<Long, Long> cpuBefore = cpuNanosByProcess();
    long networkBefore = network.cpuNanos();
    ResourceUse before = ResourceUse.now();
    Done done = Share.sum(run(load, seconds));
    awaitIdle(restSeconds);
    ResourceUse used = ResourceUse.now().minus(before);
    long own = cpuNanosSince(cpuBefore);
    MeasuredRun counts = counts();
    if (done.operations() == 0) {
      throw new RunFailed("all requests have failed: " + load + "; " + counts.settings());
    }
    ToDoubleFunction<Figure> added = figure -> counts.get(figure) - countsBefore.get(figure);
    double compilers = added.applyAsDouble(Figure.COMPILER_SECONDS) * 1e9;
    double wrong = added.applyAsDouble(Figure.WRONG);
    double missing = added.applyAsDouble(Figure.MISSING);
    double coreNanos = Runtime.getRuntime().availableProcessors() * (double) used.wallNanos();
    long others = Math.max(0, used.machineNanos() - used.cpuNanos() - own);
    return MeasuredRun.of(done.operations(), done.latencies(), used, Map.of())
        .with(Figure.RATE, done.operations() * 1e9 / done.nanos())
        .with(Figure.CPU_MICROS, (own - compilers) / 1e3 / done.operations())
        .with(Figure.HEAP_BYTES, added.applyAsDouble(Figure.HEAP_BYTES) / done.operations())
        .with(Figure.PROXY_MICROS, (network.cpuNanos() - networkBefore) / 1e3 / done.operations())
        .with(Figure.CPU_PERCENT, 100 * own / coreNanos)
        .with(Figure.OTHERS_PERCENT, 100 * others / coreNanos)
        .with(
            Figure.COMPILING_PERCENT,
            added.applyAsDouble(Figure.SECONDS) / size() * 1e11 / done.nanos())
        .with(Figure.COMPILER_SHARE, 100 * compilers / own)
        .with(Figure.SECONDS, done.nanos() / 1e9)
        .with(Figure.STORED, countsBefore.get(Figure.STORED))
        .with(Figure.WRONG, wrong)
        .with(Figure.MISSING, missing)
        .with(Figure.REFUSED, done.failures() - wrong - missing);
  }

  /**
   * Returns the sums of the nodes' counts since their start, with {@link Figure#COMPILER_SECONDS}.
   * The text describes the first bad answers.
   */
  MeasuredRun counts() throws RunFailed, IOException {
    Map<Figure, Double> sums = new HashMap<>();
    List<MeasuredRun> all = nodes.askAll(Step.COUNTS.name());
    all.forEach(
        node -> node.figures().forEach((figure, count) -> sums.merge(figure, count, Double::sum)));
    String problems =
        all.stream()
            .map(MeasuredRun::settings)
            .filter(it -> !it.isEmpty())
            .collect(Collectors.joining("; "));
    return new MeasuredRun(sums, problems)
        .with(Figure.COMPILER_SECONDS, nodes.compilerCpuNanos() / 1e9);
  }

  private List<MeasuredRun> run(Load load, double seconds) throws RunFailed, IOException {
    if (load.call().isPresent()) {
      return List.of(nodes.ask(0, Step.CALL + " " + load.call().get() + " " + seconds));
    }
    return nodes.askAll(Step.RUN + " " + load.kind() + " " + load.perSecond() + " " + seconds);
  }

  /** Waits until compilers, compactions and standbys have caught up, for some seconds at most. */
  void awaitIdle(double maxSeconds) {
    awaitLessThan(IDLE_SHARE, LOOK, maxSeconds);
  }

  /** Does the same, but takes no pause between two compactions for their end. */
  void awaitRest(double maxSeconds) {
    awaitLessThan(REST_SHARE, LOOK_FOR_REST, maxSeconds);
  }

  private void awaitLessThan(double shareOfCore, Duration look, double maxSeconds) {
    long endNanos = System.nanoTime() + (long) (maxSeconds * 1e9);
    boolean isIdle = false;
    while (!isIdle && System.nanoTime() - endNanos < 0) {
      Map<Long, Long> before = cpuNanosByProcess();
      Waiting.pause(look.toNanos());
      isIdle = cpuNanosSince(before) < shareOfCore * look.toNanos();
    }
  }

  /**
   * Measures contestants without requests. They leave the cores free, so all are measured in the
   * same seconds. The CPU is that for one node, with its share of the database.
   */
  static List<MeasuredRun> idle(List<ContestantJvms> all, double seconds)
      throws RunFailed, IOException {
    record Begin(ContestantJvms jvms, MeasuredRun counts, Map<Long, Long> cpuNanos, long nanos) {}
    List<Begin> begins = new ArrayList<>();
    for (ContestantJvms jvms : all) {
      begins.add(new Begin(jvms, jvms.counts(), jvms.cpuNanosByProcess(), System.nanoTime()));
    }
    Waiting.pause((long) (seconds * 1e9));
    List<MeasuredRun> runs = new ArrayList<>();
    for (Begin begin : begins) {
      ContestantJvms jvms = begin.jvms();
      double nanos = (double) (System.nanoTime() - begin.nanos()) * jvms.size();
      long cpuNanos = jvms.cpuNanosSince(begin.cpuNanos());
      MeasuredRun counts = jvms.counts();
      double compilers =
          (counts.get(Figure.COMPILER_SECONDS) - begin.counts().get(Figure.COMPILER_SECONDS)) * 1e9;
      double compiling = counts.get(Figure.SECONDS) - begin.counts().get(Figure.SECONDS);
      runs.add(
          MeasuredRun.NONE
              .with(Figure.IDLE_PERCENT, 100 * (cpuNanos - compilers) / nanos)
              .with(Figure.COMPILING_PERCENT, compiling * 1e11 / nanos));
    }
    return runs;
  }

  /** Returns the CPU time of the nodes and of the database's servers, by their process ids. */
  Map<Long, Long> cpuNanosByProcess() {
    Map<Long, Long> nanos = new HashMap<>();
    Stream.concat(nodes.processes(), database.stream().flatMap(Postgres::processes))
        .forEach(process ->
            process
                .info()
                .totalCpuDuration()
                .ifPresent(time -> nanos.put(process.pid(), time.toNanos())));
    return nanos;
  }

  /** Returns the CPU time that the processes have taken meanwhile, without those that ended. */
  private long cpuNanosSince(Map<Long, Long> before) {
    return cpuNanosByProcess().entrySet().stream()
        .mapToLong(now -> now.getValue() - before.getOrDefault(now.getKey(), 0L))
        .sum();
  }

  /** Returns the number of nodes. */
  private int size() {
    return nodes.size();
  }

  /**
   * Returns the number of events that were read back, and the settings that decide the result.
   * Fails if an acknowledged event is missing, or a standby has been lost. Call it once.
   */
  MeasuredRun readBack() throws RunFailed, IOException {
    StringBuilder request = new StringBuilder(Step.READ_BACK.name());
    for (int node = 1; node < nodes.size(); node++) {
      request.append(' ').append(nodes.ask(node, Step.WRITES.name()).settings());
    }
    MeasuredRun read = nodes.ask(0, request.toString());
    database.ifPresent(Postgres::awaitStandbys);
    return new MeasuredRun(
        read.figures(), database.map(Postgres::settings).orElse(read.settings()));
  }

  @Override
  public void close() throws IOException {
    nodes.close();
    database.ifPresent(Postgres::close);
    network.close();
  }
}
