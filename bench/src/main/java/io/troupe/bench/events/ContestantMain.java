package io.troupe.bench.events;

import io.troupe.bench.driver.ClosedLoop.Done;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.ResourceUse;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The program of a contestant's {@link ForkedJvm}. A request is {@link #READY}, {@link #READ_BACK},
 * or a turn as "LOAD SECONDS REST_SECONDS". The rest is the longest wait, before and after the
 * turn, for the contestant to become idle.
 */
final class ContestantMain implements ForkedJvm.Program {
  /** Is answered when the contestant has started. */
  static final String READY = "ready";

  /** Is answered with the number of writes that were read back, and with the settings. */
  static final String READ_BACK = "read-back";

  private static final Duration LOOK = Duration.ofMillis(200);

  /** Idle is below this share of one core: more than heartbeats take, less than a compiler. */
  private static final double IDLE_SHARE = 0.5;

  private final Workload workload;

  private ContestantMain(Workload workload) {
    this.workload = workload;
  }

  /** Arguments: contestant, stage, number of entities. */
  public static void main(String[] arguments) {
    ForkedJvm.shareTheCommonPool();
    System.exit(
        ForkedJvm.serve(directory -> new ContestantMain(start(arguments, directory))) ? 0 : 1);
  }

  private static Workload start(String[] arguments, Path directory) throws IOException {
    Deployment deployment = Contestant.of(arguments[0]).orElseThrow().deployment();
    return Phase.Stage.valueOf(arguments[1]) == Phase.Stage.GROUPS
        ? new GroupWorkload(directory)
        : new EntityWorkload(deployment, Integer.parseInt(arguments[2]), directory.resolve("data"));
  }

  @Override
  public void close() {
    workload.close();
  }

  @Override
  public MeasuredRun answer(String request) throws IOException {
    if (request.equals(READY)) {
      return new MeasuredRun(Map.of(), "");
    } else if (request.equals(READ_BACK)) {
      return new MeasuredRun(
          Map.of(Figure.VERIFIED, (double) workload.readBack()), workload.settings());
    }
    String[] words = request.split(" ", -1);
    return turn(Load.valueOf(words[0]), Double.parseDouble(words[1]), Double.parseDouble(words[2]));
  }

  /** CPU time counts until the contestant is idle again, so work that it puts off counts too. */
  private MeasuredRun turn(Load load, double seconds, double restSeconds) throws IOException {
    workload.prepare(load);
    awaitIdle(restSeconds);
    long storedBefore = workload.storedEvents();
    long ownBefore = ownCpuNanos();
    ResourceUse before = ResourceUse.now();
    Done done = workload.run(load, seconds);
    awaitIdle(restSeconds);
    ResourceUse used = ResourceUse.now().minus(before);
    long own = ownCpuNanos() - ownBefore;
    if (done.operations() == 0 || done.nanos() == 0) {
      throw new IllegalStateException("the requests of " + load + " failed");
    }
    long machine = Math.max(own, used.machineNanos());
    MeasuredRun run =
        MeasuredRun.of(done.operations(), done.latencies(), used, Map.of())
            .with(Figure.RATE, done.operations() * 1e9 / done.nanos())
            .with(Figure.CPU_MICROS, machine / 1e3 / done.operations())
            .with(Figure.OTHERS_PERCENT, 100.0 * (machine - own) / machine)
            .with(Figure.COMPILING_PERCENT, used.compilerMillis() * 1e8 / done.nanos())
            .with(Figure.TROUBLED, done.failures())
            .with(Figure.STORED_EVENTS, (storedBefore + workload.storedEvents()) / 2);
    workload.tidyUp(load);
    awaitIdle(restSeconds);
    return load.measuresHeap() ? withHeap(run) : run;
  }

  private MeasuredRun withHeap(MeasuredRun run) {
    System.gc();
    long bytes = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    return run.with(Figure.USED_MEBIBYTES, bytes / (double) (1 << 20))
        .with(Figure.SLEEPING_ENTITIES, workload.sleepingEntities());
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
