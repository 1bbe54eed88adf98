package io.troupe.bench.entity;

import io.troupe.bench.driver.Benchmark;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Asks entities far more than they can answer. */
@Command(
    name = "overload",
    description = {
      "Finds the rate of events that three nodes in this JVM sustain, asks for a multiple of it,",
      "and then for half of it. Prints for each second what became of the asks."
    })
public final class OverloadBenchmark extends Benchmark {
  @Option(names = "--factor", description = "The overload, as a multiple of the sustained rate.")
  private int factor = 10;

  @Option(names = "--seconds", description = "How long the overload lasts.")
  private int seconds = 15;

  @Option(names = "--timeout", description = "Of an ask, in seconds.")
  private int timeout = 3;

  @Option(names = "--warm-up", description = "Seconds of full load before anything is measured.")
  private int warmUp = 30;

  @Override
  protected boolean run() throws Exception {
    try (Overload overload = new Overload(scratch(), Duration.ofSeconds(timeout))) {
      overload.run(warmUp, factor, seconds);
    }
    return true;
  }
}
