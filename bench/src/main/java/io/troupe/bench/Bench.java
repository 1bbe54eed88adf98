package io.troupe.bench;

import io.troupe.bench.entity.BackupBenchmark;
import io.troupe.bench.entity.EntityBenchmark;
import io.troupe.bench.entity.LoneBenchmark;
import io.troupe.bench.entity.RestartBenchmark;
import io.troupe.bench.events.BusyBenchmark;
import io.troupe.bench.events.ColdBenchmark;
import io.troupe.bench.events.EventsBenchmark;
import io.troupe.bench.events.IdleBenchmark;
import io.troupe.bench.events.LatencyBenchmark;
import io.troupe.bench.events.MigrateBenchmark;
import io.troupe.bench.events.MoveBenchmark;
import io.troupe.bench.events.RatiosBenchmark;
import io.troupe.bench.events.TripsBenchmark;
import io.troupe.bench.events.ViewsBenchmark;
import io.troupe.bench.group.GroupBenchmark;
import io.troupe.bench.journal.JournalBenchmark;
import io.troupe.bench.once.CallsBenchmark;
import io.troupe.bench.once.OnceBenchmark;
import io.troupe.bench.ring.RingBenchmark;
import io.troupe.bench.size.SizeBenchmark;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Entry point of {@code bench/run}. */
@Command(
    name = "bench/run",
    description = "Benchmarks of Troupe beside its rivals.",
    mixinStandardHelpOptions = true,
    subcommands = {
      PageBenchmark.class,
      RatiosBenchmark.class,
      GroupBenchmark.class,
      JournalBenchmark.class,
      RingBenchmark.class,
      EntityBenchmark.class,
      RestartBenchmark.class,
      LatencyBenchmark.class,
      EventsBenchmark.class,
      TripsBenchmark.class,
      ColdBenchmark.class,
      BusyBenchmark.class,
      SizeBenchmark.class,
      OnceBenchmark.class,
      CallsBenchmark.class,
      ViewsBenchmark.class,
      IdleBenchmark.class,
      LoneBenchmark.class,
      BackupBenchmark.class,
      MoveBenchmark.class,
      MigrateBenchmark.class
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
