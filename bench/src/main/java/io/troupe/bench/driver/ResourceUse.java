package io.troupe.bench.driver;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The resources that this process has used since it started, or between two moments.
 *
 * @param wallNanos elapsed time
 * @param cpuNanos of all threads, native ones and the collector's included
 * @param machineNanos of CPU time that all processes of this machine used, and that its host took
 *     away; 0 where the system does not tell
 * @param compilerMillis elapsed while the JVM compiled, summed over its compilers
 * @param allocatedBytes by the Java threads alive at the time of reading; a thread that ended in
 *     between is missing
 */
public record ResourceUse(
    long wallNanos, long cpuNanos, long machineNanos, long compilerMillis, long allocatedBytes) {

  private static final Path MACHINE_TIMES = Path.of("/proc/stat");
  private static final long NANOS_PER_TICK = 10_000_000;

  public static ResourceUse now() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    OperatingSystemMXBean system =
        (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    long[] ids = threads.getAllThreadIds();
    long allocated = LongStream.of(threads.getThreadAllocatedBytes(ids)).filter(b -> b > 0).sum();
    return new ResourceUse(
        System.nanoTime(),
        system.getProcessCpuTime(),
        machineNanosNow(),
        ManagementFactory.getCompilationMXBean().getTotalCompilationTime(),
        allocated);
  }

  public ResourceUse minus(ResourceUse earlier) {
    return new ResourceUse(
        wallNanos - earlier.wallNanos,
        cpuNanos - earlier.cpuNanos,
        machineNanos - earlier.machineNanos,
        compilerMillis - earlier.compilerMillis,
        allocatedBytes - earlier.allocatedBytes);
  }

  /** Lets some seconds pass, and returns what was used in them. */
  public static ResourceUse during(double seconds) {
    ResourceUse before = now();
    Waiting.pause((long) (seconds * 1e9));
    return now().minus(before);
  }

  /** CPU time that went elsewhere, as a share of the cores: what disturbed the measurement. */
  public double shareOfOthers() {
    double cores = Runtime.getRuntime().availableProcessors();
    return Math.max(0, (machineNanos - cpuNanos) / (wallNanos * cores));
  }

  /** Returns the share of the time in which the JVM compiled. */
  double shareOfCompiler() {
    return compilerMillis * 1e6 / wallNanos;
  }

  private static long machineNanosNow() {
    if (!Files.exists(MACHINE_TIMES)) {
      return 0;
    }
    try (Stream<String> lines = Files.lines(MACHINE_TIMES)) {
      // cpu user nice system idle iowait irq softirq steal
      String[] ticks = lines.findFirst().orElseThrow().split("\\s+", -1);
      return IntStream.of(1, 2, 3, 6, 7, 8).mapToLong(i -> Long.parseLong(ticks[i])).sum()
          * NANOS_PER_TICK;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + MACHINE_TIMES, e);
    }
  }
}
