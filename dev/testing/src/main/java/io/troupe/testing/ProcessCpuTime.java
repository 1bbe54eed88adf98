package io.troupe.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;

/** The CPU time of this JVM and of the processes that it has started. */
final class ProcessCpuTime {
  private static final long NANOS_PER_TICK = 10_000_000;

  private ProcessCpuTime() {}

  /** Processes that have ended count only on Linux. */
  static long nanosWithChildren() {
    ProcessHandle self = ProcessHandle.current();
    return nanosOf(self) + self.descendants().mapToLong(ProcessCpuTime::nanosOf).sum();
  }

  private static long nanosOf(ProcessHandle process) {
    try {
      String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
      String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
      // utime, stime, cutime and cstime
      return Arrays.stream(afterName, 11, 15).mapToLong(Long::parseLong).sum() * NANOS_PER_TICK;
    } catch (IOException notLinuxOrEnded) {
      return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
    }
  }
}
