package io.troupe.bench.driver;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * What another JVM has used since its start. Needs Linux.
 *
 * @param cpuSeconds without those of its compilers
 * @param writtenBytes to files, also to those that were deleted before they reached the disk
 */
public record ProcessUse(double cpuSeconds, double compilerSeconds, long writtenBytes) {
  public static final ProcessUse NONE = new ProcessUse(0, 0, 0);

  private static final String WRITTEN = "write_bytes: ";

  public static ProcessUse of(long pid) throws IOException {
    Duration cpu = ProcessHandle.of(pid).flatMap(it -> it.info().totalCpuDuration()).orElseThrow();
    long compilers =
        Stream.ofNullable(new File("/proc/" + pid + "/task").listFiles())
            .flatMap(Stream::of)
            .mapToLong(thread -> ForkedNodes.compilerCpuNanos(thread.toPath()))
            .sum();
    long written =
        Files.readAllLines(Path.of("/proc/" + pid + "/io")).stream()
            .filter(line -> line.startsWith(WRITTEN))
            .mapToLong(line -> Long.parseLong(line.substring(WRITTEN.length())))
            .sum();
    return new ProcessUse((cpu.toNanos() - compilers) / 1e9, compilers / 1e9, written);
  }

  public ProcessUse plus(ProcessUse other) {
    return new ProcessUse(
        cpuSeconds + other.cpuSeconds,
        compilerSeconds + other.compilerSeconds,
        writtenBytes + other.writtenBytes);
  }

  public ProcessUse minus(ProcessUse other) {
    return plus(new ProcessUse(-other.cpuSeconds, -other.compilerSeconds, -other.writtenBytes));
  }
}
