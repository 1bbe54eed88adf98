package io.troupe.bench.driver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/**
 * A benchmark that measures in JVMs of its own. Its options say how long and how often, on which
 * disk, with which flags, and where the report goes.
 */
public abstract class ForkingBenchmark extends Benchmark {

  @Option(names = "--seconds", description = "Measured time of each run.")
  protected double seconds;

  @Option(
      names = "--warmup",
      description = "Seconds of warm-up; bench/README.md says how each command uses them.")
  protected double warmupSeconds;

  @Option(names = "--rounds", description = "Runs of each in each cell; medians count.")
  protected int rounds;

  @Option(names = "--dir", description = "Data goes below this directory, on the disk to measure.")
  private Path parentDirectory = Path.of(System.getProperty("java.io.tmpdir"));

  @Option(
      names = "--out",
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description = "Also write the report to this file.")
  private Optional<Path> out = Optional.empty();

  @Option(
      names = "--jfr",
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description = "Record each run's JVM into this directory.")
  private Optional<Path> recordings = Optional.empty();

  @Option(names = "--jvm", split = " ", description = "Flags of each run's JVM, in one argument.")
  private List<String> jvmFlags;

  /** Sets the defaults of the options. */
  protected ForkingBenchmark(double seconds, double warmupSeconds, int rounds) {
    this(seconds, warmupSeconds, rounds, /* heap= */ "2g");
  }

  ForkingBenchmark(double seconds, double warmupSeconds, int rounds, String heap) {
    this.jvmFlags =
        List.of(
            "-Xms" + heap,
            "-Xmx" + heap,
            "-XX:+UseG1GC",
            "--add-opens=java.base/java.nio=ALL-UNNAMED");
    this.seconds = seconds;
    this.warmupSeconds = warmupSeconds;
    this.rounds = rounds;
  }

  /** Refuses wrong options of the subclass, before anything is measured. */
  protected abstract void checkOptions();

  /** Measures, and returns the report without the lines about machine and command. */
  protected abstract String report(ForkedJvm.Options forks) throws RunFailed, IOException;

  @Override
  protected boolean run() throws IOException {
    checkOptions();
    checkCommonOptions();
    Path scratch = Scratch.below(parentDirectory);
    Machine machine = Machine.withDiskOf(scratch);
    require(
        !machine.keepsFilesInMemory(),
        "--dir",
        parentDirectory,
        "is in memory, where a sync costs nothing; name a disk");
    String command =
        spec.commandLine().getParseResult().originalArgs().stream()
            .map(ForkingBenchmark::quoted)
            .collect(Collectors.joining(" "));
    String report = "Machine: %s.%n%nCommand: `bench/run %s`%n%n".formatted(machine, command);
    try {
      report += report(new ForkedJvm.Options(jvmFlags, scratch, recordings));
    } catch (RunFailed e) {
      System.err.println("\n" + e.getMessage());
      return false;
    }
    System.out.print(report);
    if (out.isPresent()) {
      Files.writeString(out.get(), report);
    }
    return true;
  }

  private void checkCommonOptions() {
    require(seconds > 0, "--seconds", seconds, "must be above 0");
    require(warmupSeconds >= 0, "--warmup", warmupSeconds, "must not be negative");
    requireAtLeast(1, "--rounds", List.of(rounds));
    requireWritableDirectory("--dir", parentDirectory);
    out.ifPresent(file -> requireWritable("--out", file));
    recordings.ifPresent(directory -> createWritableDirectory("--jfr", directory));
  }

  /** Returns an argument as a shell needs it. */
  private static String quoted(String argument) {
    return argument.matches("[\\w@%+=:,./-]+")
        ? argument
        : "'" + argument.replace("'", "'\\''") + "'";
  }
}
