package io.troupe.bench.events;

import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Rounds;
import io.troupe.bench.driver.RunFailed;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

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
    start(contestant, /* pastEntities= */ 0, loads, seconds);
  }

  /** Does the same on a store that begins with the {@link Past} of so many entities. */
  void start(Contestant contestant, int pastEntities, List<Load> loads, double seconds)
      throws RunFailed, IOException {
    say("starting " + contestant.option());
    ContestantJvms jvms = new ContestantJvms(contestant, entities, roundTrip, forks);
    running.put(contestant, jvms);
    say(contestant.option() + " runs, with the pids " + jvms.pids());
    jvms.fill(pastEntities);
    warmUp(contestant, loads, seconds);
  }

  /**
   * Under unbroken load the compiler gets too little of two cores, so bursts alternate with rests.
   */
  private void warmUp(Contestant contestant, List<Load> loads, double seconds)
      throws RunFailed, IOException {
    long endNanos = System.nanoTime() + (long) (seconds * 1e9);
    boolean isWarm = seconds == 0;
    while (!isWarm) {
      double percent = 0;
      for (Load load : loads) {
        double secondsLeft = Math.max(0, (endNanos - System.nanoTime()) / 1e9);
        double rest = Math.min(secondsLeft / loads.size(), MAX_WARM_UP_REST_SECONDS);
        MeasuredRun burst = jvmsOf(contestant).turn(load, BURST_SECONDS, rest);
        percent += burst.get(Figure.COMPILING_PERCENT) / loads.size();
      }
      say("warming up %s: %.0f %% compiling".formatted(contestant.option(), percent));
      isWarm = percent < ContestReport.WARM_PERCENT || System.nanoTime() - endNanos > 0;
    }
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
    Map<Entry, List<MeasuredRun>> turns =
        rounds.compare(roundsOfLoad, entries, entry -> turn(entry, seconds));
    report.add(turns);
    return turns;
  }

  private MeasuredRun turn(Entry entry, double seconds) throws RunFailed, IOException {
    // The compilers and compactions of one contestant must not take the next one's cores.
    running.values().forEach(jvms -> jvms.awaitRest(MAX_WAIT_SECONDS));
    MeasuredRun run = jvmsOf(entry.contestant()).turn(entry.load(), seconds, MAX_REST_SECONDS);
    say(entry + ": " + ContestReport.summary(run));
    return run;
  }

  private ContestantJvms jvmsOf(Contestant contestant) {
    return Objects.requireNonNull(running.get(contestant));
  }

  /** Reads all events back, stops the contestants, and returns the report. */
  String finish() throws RunFailed, IOException {
    for (Contestant contestant : running.keySet()) {
      say("reading back from " + contestant.option());
      report.addReadBack(contestant, jvmsOf(contestant).readBack());
      jvmsOf(contestant).close();
    }
    return report.toString();
  }

  private void say(String what) {
    Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
    System.err.printf("[%d:%02d] %s%n", elapsed.toMinutes(), elapsed.toSecondsPart(), what);
  }
}
