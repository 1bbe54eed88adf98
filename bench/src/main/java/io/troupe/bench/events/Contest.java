package io.troupe.bench.events;

import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Page;
import io.troupe.bench.driver.Rounds;
import io.troupe.bench.driver.RunFailed;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Starts and warms up contestants, and has them take turns. After a failure, their JVMs end with
 * this one.
 */
final class Contest {
  private static final double BURST_SECONDS = 1.5;
  private static final double MAX_WARM_UP_REST_SECONDS = 8;
  private static final double MAX_REST_SECONDS = 30;
  private static final double MAX_WAIT_SECONDS = 60;

  /** The share of the warm-up that another load gets: most of its code is compiled already. */
  private static final double FURTHER_WARM_UP = 0.1;

  /** The compilers have come to rest when they do little in so many passes over the loads. */
  private static final int QUIET_PASSES = 2;

  /** Stores have the same age if their numbers of events differ by less than this share. */
  private static final double AGE_TOLERANCE = 0.02;

  /** A contestant under a load. */
  record Entry(Contestant contestant, Load load) {
    @Override
    public String toString() {
      return contestant.title() + ", " + load;
    }
  }

  private final int entities;
  private final Rounds rounds;
  private final int roundsOfLoad;
  private final Duration roundTrip;
  private final ForkedJvm.Options forks;
  private final ContestReport report = new ContestReport();
  private final Map<Contestant, ContestantJvms> running = new LinkedHashMap<>();
  private final Map<Contestant, MeasuredRun> warmUps = new LinkedHashMap<>();

  /** Those who have worked since they were last seen at rest. */
  private final Set<Contestant> restless = new LinkedHashSet<>();

  private final long startNanos = System.nanoTime();

  Contest(
      int entities, Rounds rounds, int roundsOfLoad, Duration roundTrip, ForkedJvm.Options forks) {
    this.entities = entities;
    this.rounds = rounds;
    this.roundsOfLoad = roundsOfLoad;
    this.roundTrip = roundTrip;
    this.forks = forks;
  }

  /** Starts a contestant, and warms it up with these loads for about so many seconds at most. */
  void start(Contestant contestant, List<Load> loads, double seconds)
      throws RunFailed, IOException {
    if (seconds > 0) {
      awaitRest(); // the time until this one is warm must not depend on the others
    }
    say("starting " + contestant.option());
    long beganNanos = System.nanoTime();
    ContestantJvms jvms = new ContestantJvms(contestant, entities, roundTrip, forks);
    running.put(contestant, jvms);
    say(contestant.option() + " runs, with the pids " + jvms.pids());
    boolean isWarm = warmUp(contestant, loads, seconds);
    MeasuredRun counts = jvms.counts();
    double cpuSeconds =
        jvms.cpuNanosByProcess().values().stream().mapToLong(Long::longValue).sum() / 1e9;
    MeasuredRun warmUp =
        counts
            .with(Figure.SECONDS, (System.nanoTime() - beganNanos) / 1e9)
            .with(Figure.COMPILER_SHARE, 100 * counts.get(Figure.COMPILER_SECONDS) / cpuSeconds);
    warmUps.put(contestant, warmUp);
    report.addWarmUp(contestant, warmUp, isWarm);
  }

  /**
   * Returns the time from a contestant's start to the end of its warm-up, and its compilers' CPU.
   */
  MeasuredRun warmUpOf(Contestant contestant) {
    return Objects.requireNonNull(warmUps.get(contestant));
  }

  /**
   * Under unbroken load the compiler gets too little of two cores, so bursts alternate with rests.
   * Returns whether the compilers have come to rest in time.
   */
  private boolean warmUp(Contestant contestant, List<Load> loads, double seconds)
      throws RunFailed, IOException {
    restless.add(contestant);
    long endNanos = System.nanoTime() + (long) (seconds * 1e9);
    int quietPasses = 0;
    while (quietPasses < QUIET_PASSES && System.nanoTime() - endNanos < 0) {
      double percent = 0;
      for (Load load : loads) {
        double secondsLeft = Math.max(0, (endNanos - System.nanoTime()) / 1e9);
        double rest = Math.min(secondsLeft / loads.size(), MAX_WARM_UP_REST_SECONDS);
        MeasuredRun burst = jvmsOf(contestant).turn(load, BURST_SECONDS, rest);
        percent += burst.get(Figure.COMPILING_PERCENT) / loads.size();
      }
      say("warming up %s: %.0f %% compiling".formatted(contestant.option(), percent));
      quietPasses = percent < ContestReport.WARM_PERCENT ? quietPasses + 1 : 0;
    }
    return quietPasses == QUIET_PASSES;
  }

  /** Warms contestants up for new loads, after a first warm-up of so many seconds. */
  void warmUpFurther(List<Entry> entries, double firstSeconds) throws RunFailed, IOException {
    for (Contestant contestant : running.keySet()) {
      List<Load> loads =
          entries.stream()
              .filter(it -> it.contestant().equals(contestant))
              .map(Entry::load)
              .toList();
      warmUp(contestant, loads, firstSeconds * FURTHER_WARM_UP);
    }
  }

  /** Gives each entry a turn of so many seconds in each round, and returns the turns. */
  Map<Entry, List<MeasuredRun>> compare(List<Entry> entries, double seconds)
      throws RunFailed, IOException {
    Map<Entry, List<MeasuredRun>> turns = new LinkedHashMap<>();
    for (int round = 0; round < roundsOfLoad; round++) {
      equalizeAges(entries.stream().map(Entry::contestant).distinct().toList());
      rounds
          .compare(1, entries, entry -> turn(entry, seconds))
          .forEach(
              (entry, runs) -> turns.computeIfAbsent(entry, _ -> new ArrayList<>()).addAll(runs));
    }
    report.add(turns);
    return turns;
  }

  /** A faster store has taken more events, and a larger store is slower. The others catch up. */
  private void equalizeAges(List<Contestant> contestants) throws RunFailed, IOException {
    Map<Contestant, Double> events = new LinkedHashMap<>();
    for (Contestant contestant : running.keySet()) {
      events.put(contestant, jvmsOf(contestant).counts().get(Figure.STORED));
    }
    double most = Collections.max(events.values());
    for (Contestant contestant : contestants) {
      long lacking = Math.round(most - Objects.requireNonNull(events.get(contestant)));
      if (lacking > AGE_TOLERANCE * most) {
        say("%s catches up by %,d events".formatted(contestant.option(), lacking));
        jvmsOf(contestant).age(lacking);
        restless.add(contestant);
      }
    }
  }

  /** Returns the turns of all contestants without requests. */
  Map<Contestant, List<MeasuredRun>> idle(double seconds) throws RunFailed, IOException {
    awaitRest();
    Map<Contestant, List<MeasuredRun>> turns = new LinkedHashMap<>();
    for (int round = 0; round < roundsOfLoad; round++) {
      Iterator<MeasuredRun> runs =
          ContestantJvms.idle(List.copyOf(running.values()), seconds).iterator();
      running
          .keySet()
          .forEach(it -> turns.computeIfAbsent(it, _ -> new ArrayList<>()).add(runs.next()));
    }
    return turns;
  }

  /** The compilers and compactions of one contestant must not take the next one's cores. */
  private void awaitRest() {
    restless.forEach(contestant -> jvmsOf(contestant).awaitRest(MAX_WAIT_SECONDS));
    restless.clear();
  }

  private MeasuredRun turn(Entry entry, double seconds) throws RunFailed, IOException {
    awaitRest();
    // A lone caller leaves little work, for which its turn waits.
    if (entry.load().call().isEmpty()) {
      restless.add(entry.contestant());
    }
    MeasuredRun run = jvmsOf(entry.contestant()).turn(entry.load(), seconds, MAX_REST_SECONDS);
    say(entry + ": " + ContestReport.summary(run));
    return run;
  }

  private ContestantJvms jvmsOf(Contestant contestant) {
    return Objects.requireNonNull(running.get(contestant));
  }

  /**
   * Reads all events back, stops the contestants, and tells the page how far to trust the run.
   *
   * @throws RunFailed if an answer was wrong
   */
  void finish(Page page) throws RunFailed, IOException {
    double wrong = 0;
    for (Contestant contestant : running.keySet()) {
      say("reading back from " + contestant.option());
      MeasuredRun counts = jvmsOf(contestant).counts();
      wrong += counts.get(Figure.WRONG);
      report.addReadBack(contestant, jvmsOf(contestant).readBack(), counts);
      jvmsOf(contestant).close();
    }
    System.err.print("\n" + report.details());
    page.note(report.checks());
    if (wrong > 0) {
      throw new RunFailed("the run has failed, as answers were wrong");
    }
  }

  private void say(String what) {
    Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
    System.err.printf("[%d:%02d] %s%n", elapsed.toMinutes(), elapsed.toSecondsPart(), what);
  }
}
