package io.troupe.bench.events;

import io.troupe.bench.driver.ClosedLoop.Done;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.ResourceUse;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The program of a contestant's {@link ForkedJvm}. A request is {@link #READY}, {@link #READ_BACK},
 * or a turn as "KIND PER_SECOND SECONDS REST_SECONDS". The rest is the longest wait, before and
 * after the turn, for the contestant to become idle.
 */
final class ContestantMain implements ForkedJvm.Program {
  /** Is answered when the contestant has started. */
  static final String READY = "ready";

  /** Is answered with the number of writes that were read back, and with the settings. */
  static final String READ_BACK = "read-back";

  private static final Duration LOOK = Duration.ofMillis(200);

  /** Idle is below this share of one core: more than heartbeats take, less than a compiler. */
  private static final double IDLE_SHARE = 0.5;

  private final EntityWorkload workload;

  private ContestantMain(EntityWorkload workload) {
    this.workload = workload;
  }

  /** Arguments: contestant, number of entities. */
  public static void main(String[] arguments) {
    ForkedJvm.shareTheCommonPool();
    System.exit(
        ForkedJvm.serve(directory -> new ContestantMain(start(arguments, directory))) ? 0 : 1);
  }

  private static EntityWorkload start(String[] arguments, Path directory) throws IOException {
    Deployment deployment = Contestant.of(arguments[0]).orElseThrow().deployment();
    return new EntityWorkload(
        deployment, Integer.parseInt(arguments[1]), directory.resolve("data"));
  }

  @Override
  public void close() {
    workload.close();
  }

  @Override
  public MeasuredRun answer(String request) {
    if (request.equals(READY)) {
      return new MeasuredRun(Map.of(), "");
    } else if (request.equals(READ_BACK)) {
      return new MeasuredRun(
          Map.of(Figure.VERIFIED, (double) workload.readBack()), workload.settings());
    }
    String[] words = request.split(" ", -1);
    Load load = new Load(Load.Kind.valueOf(words[0]), Integer.parseInt(words[1]));
    return turn(load, Double.parseDouble(words[2]), Double.parseDouble(words[3]));
  }

  /** CPU time counts until the contestant is idle again, so work that it puts off counts too. */
  private MeasuredRun turn(Load load, double seconds, double restSeconds) {
    workload.prepare(load);
    awaitIdle(restSeconds);

    long ownBefore = ownCpuNanos();
    ResourceUse before = ResourceUse.now();
    Done done = workload.run(load, seconds);
    awaitIdle(restSeconds);
    ResourceUse used = ResourceUse.now().minus(before);
    long own = ownCpuNanos() - ownBefore;
    if (done.operations() == 0) {
      throw new IllegalStateException("all requests have failed: " + load);
    }
    double cores = Runtime.getRuntime().availableProcessors();
    long others = Math.max(0, used.machineNanos() - own);
    return MeasuredRun.of(done.operations(), done.latencies(), used, Map.of())
        .with(Figure.RATE, done.operations() * 1e9 / done.nanos())
        .with(Figure.CPU_MICROS, own / 1e3 / done.operations())
        .with(Figure.CPU_PERCENT, 100 * own / cores / used.wallNanos())
        .with(Figure.OTHERS_PERCENT, 100 * others / cores / used.wallNanos())
        .with(Figure.COMPILING_PERCENT, used.compilerMillis() * 1e8 / done.nanos())
        .with(Figure.TROUBLED, done.failures());
  }

  /** Waits until compilers, compactions and standbys have caught up, for some seconds at most. */
  private static void awaitIdle(double maxSeconds) {
    long endNanos = System.nanoTime() + (long) (maxSeconds * 1e9);
    boolean isIdle = false;
    while (!isIdle && System.nanoTime() - endNanos < 0) {
      long before = ownCpuNanos();
      Waiting.pause(LOOK.toNanos());
      isIdle = ownCpuNanos() - before < IDLE_SHARE * LOOK.toNanos();
    }
  }

  /** Returns the CPU time of this JVM and of its database servers. */
  private static long ownCpuNanos() {
    ProcessHandle self = ProcessHandle.current();
    return Stream.concat(Stream.of(self), self.descendants())
        .flatMap(process -> process.info().totalCpuDuration().stream())
        .mapToLong(Duration::toNanos)
        .sum();
  }
}
