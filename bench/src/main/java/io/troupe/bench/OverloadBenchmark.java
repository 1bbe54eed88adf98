package io.troupe.bench;

import io.troupe.bench.entity.Overload;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Asks entities far more than they can answer. */
@Command(
    name = "overload",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    showDefaultValues = true,
    description = {
      "Finds the rate of events that three nodes in this JVM sustain, asks for a multiple of it,",
      "and then for half of it. Prints for each second what became of the asks."
    })
final class OverloadBenchmark implements Callable<Integer> {
  @Option(names = "--factor", description = "The overload, as a multiple of the sustained rate.")
  private int factor = 10;

  @Option(names = "--seconds", description = "How long the overload lasts.")
  private int seconds = 15;

  @Option(names = "--timeout", description = "Of an ask, in seconds.")
  private int timeout = 3;

  @Option(names = "--warm-up", description = "Seconds of full load before anything is measured.")
  private int warmUp = 30;

  @Override
  public Integer call() throws Exception {
    try (Overload overload =
        new Overload(ForkedJvm.scratch("overload"), Duration.ofSeconds(timeout))) {
      overload.run(warmUp, factor, seconds);
    }
    return CommandLine.ExitCode.OK;
  }
}
