package io.troupe.bench.once;

import io.troupe.bench.driver.Benchmark;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what durable calls cost. */
@Command(
    name = "calls",
    description = {
      "Compares calls with timers, on three nodes in this JVM: their CPU, and the time of many",
      "slow calls. Then measures a rate, other work beside a provider that is down, and good",
      "calls beside a group whose calls time out."
    })
public final class CallsBenchmark extends Benchmark {
  private static final int CALLERS = 1_000;
  private static final int CALLS_OF_RATE = 500;

  /** The parts of the benchmark, in the order in which they run. */
  enum Phase {
    CPU,
    SLOW,
    RATE,
    OUTAGE,
    GROUP
  }

  @Option(names = "--phases", split = ",", description = "What is measured.")
  private List<Phase> phases = List.of(Phase.values());

  @Option(names = "--warm-up", description = "Seconds of full load before anything is measured.")
  private int warmUp = 70;

  @Option(
      names = "--calls",
      description = "The calls, or the timers, of a turn; the bad calls of GROUP.")
  private int calls = 10_000;

  @Option(names = "--rounds", description = "Pairs of turns in CPU. SLOW has half as many.")
  private int rounds = 6;

  @Option(names = "--millis", description = "The time that a call of SLOW takes.")
  private int millis = 300;

  @Option(names = "--at-once", description = "The calls of a kind that each node has under way.")
  private int atOnce = 256;

  @Option(names = "--backlog", description = "The calls to the provider that is down.")
  private int backlog = 200_000;

  @Option(
      names = "--probing",
      description = "Seconds of GROUP, and of OUTAGE after all calls have failed once.")
  private int probing = 20;

  @Override
  protected boolean run() throws IOException {
    checkOptions();
    Providers providers = new Providers(Duration.ofMillis(millis), atOnce);
    try (Wallets wallets = new Wallets(scratch(), CALLERS, providers::serve)) {
      wallets.startWallets();
      CallLoads loads = new CallLoads(wallets, calls);
      System.out.printf("warming up for %d s ...%n%n", warmUp);
      loads.warmUp(Duration.ofSeconds(warmUp));
      if (phases.contains(Phase.CPU)) {
        loads.compareCpu(rounds);
      }
      if (phases.contains(Phase.SLOW)) {
        loads.compareSlow((rounds + 1) / 2, providers.leastSecondsOfSlow(calls));
      }
      if (phases.contains(Phase.RATE)) {
        new CallLimits(wallets, providers).measureRate(CALLS_OF_RATE);
      }
      if (phases.contains(Phase.OUTAGE)) {
        new Outage(wallets, providers).measure(backlog, probing);
      }
      if (phases.contains(Phase.GROUP)) {
        new CallLimits(wallets, providers).measureBesideBadGroup(calls, probing);
      }
      wallets.requireAllEvents();
    }
    return true;
  }

  private void checkOptions() {
    requireAtLeast(0, "--warm-up", List.of(warmUp));
    requireAtLeast(1, "--calls", List.of(calls));
    requireAtLeast(1, "--rounds", List.of(rounds));
    requireAtLeast(1, "--backlog", List.of(backlog));
    requireAtLeast(1, "--probing", List.of(probing));
    require(millis >= 1 && millis <= 10_000, "--millis", millis, "must be from 1 to 10000");
    require(atOnce >= 1 && atOnce <= 4_096, "--at-once", atOnce, "must be from 1 to 4096");
  }
}
