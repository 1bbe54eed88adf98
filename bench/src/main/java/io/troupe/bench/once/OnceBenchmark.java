package io.troupe.bench.once;

import io.troupe.bench.driver.Benchmark;
import io.troupe.bench.once.ManyBacklogs.Load;
import io.troupe.bench.once.Wallets.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what keys, sends and timers cost. */
@Command(
    name = "once",
    description = {
      "Compares asks with a key, and transfers by sends, with plain asks that persist, on three",
      "nodes in this JVM. Then measures many keys, timers that are due together, timers that",
      "wait, a receiver that stashes, and a receiver with a backlog. The phase SPREAD, with the",
      "backlogs of many receivers, runs only if it is named, and not together with BACKLOG."
    })
public final class OnceBenchmark extends Benchmark {
  private static final double WARM_UP_TURN_SECONDS = 2;

  /** The parts of the benchmark, in the order in which they run. */
  enum Phase {
    RATES,
    KEYS,
    DUE,
    WAITING,
    STASH,
    BACKLOG,
    SPREAD
  }

  @Option(names = "--phases", split = ",", description = "What is measured.")
  private List<Phase> phases = List.copyOf(EnumSet.range(Phase.RATES, Phase.BACKLOG));

  @Option(
      names = "--kinds",
      split = ",",
      description = "The requests of the warm-up and of RATES, which compares with the first.")
  private List<Kind> kinds = List.of(Kind.values());

  @Option(names = "--entities", description = "How many; each has one caller.")
  private int entities = 1_000;

  @Option(names = "--warm-up", description = "Seconds of full load before anything is measured.")
  private int warmUp = 80;

  @Option(
      names = "--rounds",
      description = "Turns of each kind in RATES and STASH, and of each store in KEYS.")
  private int rounds = 5;

  @Option(names = "--seconds", description = "Of a turn in RATES.")
  private double seconds = 3;

  @Option(
      names = "--keys",
      description = "In the smaller store of KEYS; the other has ten times as many.")
  private int keys = 30_000;

  @Option(names = "--due", description = "The timers that are due together.")
  private int due = 100_000;

  @Option(names = "--due-each", description = "How many of those belong to one entity.")
  private int dueEach = 10;

  @Option(names = "--waiting", description = "The timers that wait.")
  private int waiting = 1_000_000;

  @Option(names = "--backlogs", split = ",", description = "The sends that wait for one receiver.")
  private List<Integer> backlogs = List.of(0, 20_000, 200_000);

  @Option(
      names = "--spreads",
      split = ",",
      description = "SENDERSxRECEIVERS of each case of SPREAD.")
  private List<String> spreads = List.of("120x500", "12x50000");

  @Option(names = "--probing", description = "Seconds of SPREAD after a case's sends are written.")
  private double probing = 20;

  @Option(
      names = "--hand-over",
      description = "In SPREAD, all shards change their leaders after a quarter of --probing.")
  private boolean handsOver;

  @Option(names = "--idle", description = "Seconds for which the idle CPU is measured.")
  private int idle = 10;

  @Override
  protected boolean run() throws IOException {
    checkOptions();
    Path directory = scratch();
    try (Wallets wallets = new Wallets(directory.resolve("main"), entities)) {
      wallets.startWallets();
      System.out.printf("warming up for %d s ...%n%n", warmUp);
      for (int turn = 0; turn < warmUp / WARM_UP_TURN_SECONDS; turn++) {
        wallets.run(kinds.get(turn % kinds.size()), WARM_UP_TURN_SECONDS);
      }
      if (phases.contains(Phase.RATES)) {
        AskTurns.compareKinds(wallets, kinds, rounds, seconds);
      }
      if (phases.contains(Phase.KEYS)) {
        try (Wallets few = new Wallets(directory.resolve("few"), entities)) {
          few.startWallets();
          AskTurns.compareKeys(few, wallets, keys, rounds);
          few.requireAllEvents();
        }
      }
      TimerLoads timers = new TimerLoads(wallets, dueEach);
      if (phases.contains(Phase.DUE)) {
        timers.warmUp(due / 10);
        timers.compareDue(due);
      }
      if (phases.contains(Phase.WAITING)) {
        timers.compareWaiting(waiting, idle);
      }
      BusyReceivers busy = new BusyReceivers(wallets);
      if (phases.contains(Phase.STASH)) {
        busy.compareStashing(rounds);
      }
      if (phases.contains(Phase.BACKLOG)) {
        busy.compareBacklogs(backlogs);
      }
      if (phases.contains(Phase.SPREAD)) {
        new ManyBacklogs(wallets)
            .compare(
                spreads.stream().flatMap(it -> Load.parse(it).stream()).toList(),
                probing,
                handsOver);
      }
      wallets.requireAllEvents();
    }
    return true;
  }

  private void checkOptions() {
    requireAtLeast(1, "--entities", List.of(entities));
    requireAtLeast(0, "--warm-up", List.of(warmUp));
    requireAtLeast(1, "--rounds", List.of(rounds));
    requireAtLeast(1, "--keys", List.of(keys));
    requireAtLeast(0, "--backlogs", backlogs);
    requireAtLeast(1, "--idle", List.of(idle));
    requireAtLeast(10, "--due", List.of(due));
    requireAtLeast(1_000, "--waiting", List.of(waiting));
    require(probing > 0, "--probing", probing, "must be above 0");
    require(
        spreads.stream().allMatch(it -> Load.parse(it).isPresent()),
        "--spreads",
        spreads,
        "must be as 120x500, with up to 9999 senders and 999999 receivers");
    require(
        !phases.containsAll(List.of(Phase.BACKLOG, Phase.SPREAD)),
        "--phases",
        phases,
        "must not have both BACKLOG and SPREAD, as each leaves a backlog");
    require(seconds > 0, "--seconds", seconds, "must be above 0");
    require(dueEach >= 1 && dueEach <= 1_000, "--due-each", dueEach, "must be from 1 to 1000");
    require(
        kinds.stream().distinct().count() == kinds.size(), "--kinds", kinds, "has a kind twice");
  }
}
