package io.troupe.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.bench.events.EntityWorkload;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The program of a {@link ContestantJvm}. Each line of its input asks for a turn, as "LOAD SECONDS
 * REST_SECONDS", or for reading back. It saves the result, and then prints {@link #DONE}. It ends
 * with its input.
 */
final class ContestantMain {
  static final String DONE = "done";
  static final String READ_BACK = "read-back";
  static final String RESULT = "result.properties";

  private static final Duration LOOK = Duration.ofMillis(200);

  /** Idle is below this share of one core: more than heartbeats take, less than a compiler. */
  private static final double IDLE_SHARE = 0.5;

  private final Workload workload;

  private ContestantMain(Workload workload) {
    this.workload = workload;
  }

  /** Arguments: contestant, stage, number of entities, an empty directory. */
  public static void main(String[] args) {
    Bench.shareTheCommonPool();
    PrintStream replies = System.out;
    System.setOut(System.err);
    Path directory = Path.of(args[3]);
    try (Workload workload =
        Phase.Stage.valueOf(args[1]) == Phase.Stage.GROUPS
            ? new GroupWorkload(directory)
            : new EntityWorkload(
                Contestant.valueOf(args[0]).deployment(),
                Integer.parseInt(args[2]),
                directory.resolve("data"))) {
      new ContestantMain(workload).serve(directory.resolve(RESULT), replies);
    } catch (IOException | InterruptedException | RuntimeException | LinkageError failure) {
      failure.printStackTrace();
      System.err.println(CellRun.FAILED + failure);
      System.exit(CellRun.EXIT_LOST);
    }
    System.exit(0);
  }

  private void serve(Path result, PrintStream replies) throws IOException, InterruptedException {
    BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    replies.println(DONE);
    for (String line = requests.readLine(); line != null; line = requests.readLine()) {
      answer(line).save(result);
      replies.println(DONE);
    }
  }

  private MeasuredRun answer(String request) throws IOException, InterruptedException {
    if (request.equals(READ_BACK)) {
      return new MeasuredRun(
          Map.of(Figure.VERIFIED, (double) workload.readBack()), workload.settings());
    }
    String[] words = request.split(" ", -1);
    return turn(Load.valueOf(words[0]), Double.parseDouble(words[1]), Double.parseDouble(words[2]));
  }

  /** CPU time counts until the contestant is idle again, so work that it puts off counts too. */
  private MeasuredRun turn(Load load, double seconds, double restSeconds)
      throws IOException, InterruptedException {
    workload.prepare(load);
    awaitIdle(restSeconds);
    long storedBefore = workload.storedEvents();
    long ownBefore = ownCpuNanos();
    ResourceUse before = ResourceUse.now();
    Workload.Done done = workload.run(load, seconds);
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
  private static void awaitIdle(double maxSeconds) throws InterruptedException {
    long endNanos = System.nanoTime() + (long) (maxSeconds * 1e9);
    boolean isIdle = false;
    while (!isIdle && System.nanoTime() - endNanos < 0) {
      long before = ownCpuNanos();
      TimeUnit.NANOSECONDS.sleep(LOOK.toNanos());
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
