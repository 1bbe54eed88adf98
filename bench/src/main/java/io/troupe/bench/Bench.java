package io.troupe.bench;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Entry point of {@code bench/run}. */
@Command(
    name = "bench/run",
    description = "Benchmarks of Troupe beside its rivals.",
    mixinStandardHelpOptions = true,
    subcommands = {
      GroupBenchmark.class,
      GroupsBenchmark.class,
      SingleBenchmark.class,
      FailoverBenchmark.class,
      JournalBenchmark.class,
      RegisterBenchmark.class,
      RingBenchmark.class,
      EntityBenchmark.class,
      EventsBenchmark.class,
      StoreBenchmark.class,
      OverloadBenchmark.class,
      QueriesBenchmark.class,
      BackupBenchmark.class,
      CellCommand.class,
      GroupsCellCommand.class,
      JournalCellCommand.class,
      RegisterCellCommand.class
    })
final class Bench {

  private Bench() {}

  public static void main(String[] args) {
    shareTheCommonPool();
    CommandLine commands = new CommandLine(new Bench()).setCaseInsensitiveEnumValuesAllowed(true);
    if (args.length == 0) {
      commands.usage(System.out);
      System.exit(CommandLine.ExitCode.USAGE);
    }
    // Explicit: systems under test leave threads behind.
    System.exit(commands.execute(args));
  }

  /**
   * With a smaller pool, the JVM starts a thread whenever a client handles the answer to an ask.
   */
  static void shareTheCommonPool() {
    System.setProperty("java.util.concurrent.ForkJoinPool.common.parallelism", "2");
  }
}
