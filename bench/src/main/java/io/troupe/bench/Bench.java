package io.troupe.bench;

import io.troupe.bench.entity.FailoverBenchmark;
import io.troupe.bench.entity.LoneBenchmark;
import io.troupe.bench.entity.RestartBenchmark;
import io.troupe.bench.events.MigrateBenchmark;
import io.troupe.bench.events.RatiosBenchmark;
import io.troupe.bench.size.SizeBenchmark;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Entry point of {@code bench/run}. */
@Command(
    name = "bench/run",
    description = "Benchmarks of Troupe beside Cluster Sharding and PostgreSQL.",
    mixinStandardHelpOptions = true,
    subcommands = {
      PageBenchmark.class,
      RatiosBenchmark.class,
      FailoverBenchmark.class,
      RestartBenchmark.class,
      SizeBenchmark.class,
      MigrateBenchmark.class,
      LoneBenchmark.class
    })
final class Bench {

  private Bench() {}

  static CommandLine commands() {
    return new CommandLine(new Bench()).setCaseInsensitiveEnumValuesAllowed(true);
  }

  public static void main(String[] args) {
    CommandLine commands = commands();
    if (args.length == 0) {
      commands.usage(System.out);
      System.exit(CommandLine.ExitCode.USAGE);
    }
    // Explicit: systems under test leave threads behind.
    System.exit(commands.execute(args));
  }
}
