package io.troupe.bench.driver;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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
  private static final double TICKS_PER_SECOND = 100;
  private static final int MAX_ATTEMPTS = 10;

  /** Where the user's time and then the kernel's stand, behind the name of a process. */
  private static final int OWN_TICKS = 12;

  private static final int TICKS_OF_ENDED_CHILDREN = 14;

  public static ProcessUse of(long pid) {
    Duration cpu = ProcessHandle.of(pid).flatMap(it -> it.info().totalCpuDuration()).orElseThrow();
    long compilers =
        Stream.ofNullable(new File("/proc/" + pid + "/task").listFiles())
            .flatMap(Stream::of)
            .mapToLong(thread -> ForkedNodes.compilerCpuNanos(thread.toPath()))
            .sum();
    long written = field(Path.of("/proc/" + pid + "/io"), WRITTEN);
    return new ProcessUse((cpu.toNanos() - compilers) / 1e9, compilers / 1e9, written);
  }

  /** Returns the bytes that the threads of a process have written whose names begin with a text. */
  public static long writtenByThreads(long pid, String name) {
    return Stream.ofNullable(new File("/proc/" + pid + "/task").listFiles())
        .flatMap(Stream::of)
        .map(File::toPath)
        .filter(thread -> linesOf(thread.resolve("comm")).anyMatch(line -> line.startsWith(name)))
        .mapToLong(thread -> field(thread.resolve("io"), WRITTEN))
        .sum();
  }

  /** Returns the resident memory of a process without its mapped files; 0 if it has ended. */
  public static long anonymousBytes(long pid) {
    return field(Path.of("/proc/" + pid + "/status"), "RssAnon:") << 10;
  }

  private static long field(Path file, String name) {
    return linesOf(file)
        .filter(line -> line.startsWith(name))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .sum();
  }

  private static Stream<String> linesOf(Path file) {
    try {
      return Files.readAllLines(file).stream();
    } catch (IOException ended) {
      return Stream.empty();
    }
  }

  /** Returns the CPU of all processes that stem from this JVM, also of those that have ended. */
  public static double cpuSecondsOfChildren() throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return ticksOfChildren() / TICKS_PER_SECOND;
      } catch (IOException ended) { // a child's time has just passed to its parent
        if (attempt == MAX_ATTEMPTS) {
          throw ended;
        }
      }
    }
  }

  private static long ticksOfChildren() throws IOException {
    List<ProcessHandle> children = ProcessHandle.current().descendants().toList();
    long ticks = ticksOf(ProcessHandle.current(), TICKS_OF_ENDED_CHILDREN);
    for (ProcessHandle child : children) {
      ticks += ticksOf(child, OWN_TICKS) + ticksOf(child, TICKS_OF_ENDED_CHILDREN);
    }
    return ticks;
  }

  private static long ticksOf(ProcessHandle process, int place) throws IOException {
    String line = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
    String[] fields = line.substring(line.lastIndexOf(')')).split(" ", -1);
    return Long.parseLong(fields[place]) + Long.parseLong(fields[place + 1]);
  }

  /** Returns the figures as words of a report. */
  public String describe() {
    return "%.1f s of CPU and %.1f s of compilers, %,.0f MB written"
        .formatted(cpuSeconds, compilerSeconds, writtenBytes / 1e6);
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
