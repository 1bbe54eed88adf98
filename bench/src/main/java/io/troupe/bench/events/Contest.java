package io.troupe.bench.events;

import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Release;
import io.troupe.bench.driver.ResourceUse;
import io.troupe.bench.driver.RunFailed;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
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
  private static final double MAX_REST_SECONDS = 3;
  private static final double LOOK_SECONDS = 0.4;
  private static final int MAX_LOOKS = 50;

  /** The machine is idle below this share of its cores: waiting contestants send heartbeats. */
  private static final double IDLE_SHARE = 0.25;

  /**
   * Lets the compiler use the rests of the warm-up: it works on two cores, and does not drop a
   * method from its queue because nobody has called it for 50 ms.
   */
  private static final List<String> WARM_UP_FLAGS =
      List.of("-XX:CICompilerCount=3", "-XX:TieredCompileTaskTimeout=600000");

  /** A contestant under a load. */
  record Entry(Contestant contestant, Load load) {
    @Override
    public String toString() {
      return contestant.title() + ", " + load;
    }
  }

  private final int entities;
  private final int rounds;
  private final ForkedJvm.Options forks;
  private final ContestReport report = new ContestReport();
  private final Map<Contestant, ForkedJvm> running = new LinkedHashMap<>();
  private final long startNanos = System.nanoTime();
  private int roundsDone;

  Contest(int entities, int rounds, ForkedJvm.Options forks) {
    this.entities = entities;
    this.rounds = rounds;
    this.forks = forks;
  }

  /** Starts a contestant, and warms it up with these loads for about so many seconds at most. */
  void start(Contestant contestant, List<Load> loads, double seconds)
      throws RunFailed, IOException {
    String name = contestant.option();
    ForkedJvm jvm =
        new ForkedJvm(
            forks,
            name,
            WARM_UP_FLAGS,
            Release.classPath(name),
            ContestantMain.class,
            List.of(name, String.valueOf(entities)));
    running.put(contestant, jvm);
    say("starting " + name + ", pid " + jvm.pid());
    jvm.ask(ContestantMain.READY);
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
        MeasuredRun burst = measure(jvmOf(contestant), load, BURST_SECONDS, rest);
        percent += burst.get(Figure.COMPILING_PERCENT) / loads.size();
      }
      say("warming up %s: %.0f %% compiling".formatted(contestant.option(), percent));
      isWarm = percent < ContestReport.WARM_PERCENT || System.nanoTime() - endNanos > 0;
    }
  }

  /** Gives each entry a turn of so many seconds in each round, and returns the turns. */
  Map<Entry, List<MeasuredRun>> compare(List<Entry> entries, double seconds)
      throws RunFailed, IOException {
    Map<Entry, List<MeasuredRun>> turns = new LinkedHashMap<>();
    entries.forEach(entry -> turns.put(entry, new ArrayList<>()));
    for (int round = 0; round < rounds; round++) {
      List<Entry> order = new ArrayList<>(entries);
      if (roundsDone++ % 2 == 1) {
        Collections.reverse(order); // so that a slow drift of the machine favours none
      }
      for (Entry entry : order) {
        awaitIdleMachine();
        MeasuredRun run =
            measure(jvmOf(entry.contestant()), entry.load(), seconds, MAX_REST_SECONDS);
        say(entry + ": " + ContestReport.summary(run));
        Objects.requireNonNull(turns.get(entry)).add(run);
      }
    }
    report.add(turns);
    return turns;
  }

  private static MeasuredRun measure(ForkedJvm jvm, Load load, double seconds, double restSeconds)
      throws RunFailed, IOException {
    return jvm.ask(load.kind() + " " + load.perSecond() + " " + seconds + " " + restSeconds);
  }

  /** The compilers and compactions of one contestant must not take the next one's cores. */
  private static void awaitIdleMachine() {
    for (int looks = 0; looks < MAX_LOOKS; looks++) {
      if (ResourceUse.during(LOOK_SECONDS).shareOfOthers() < IDLE_SHARE) {
        return;
      }
    }
  }

  private ForkedJvm jvmOf(Contestant contestant) {
    return Objects.requireNonNull(running.get(contestant));
  }

  /** Reads all events back, stops the contestants, and returns the report. */
  String finish() throws RunFailed, IOException {
    for (Contestant contestant : running.keySet()) {
      say("reading back from " + contestant.option());
      report.addReadBack(contestant, jvmOf(contestant).ask(ContestantMain.READ_BACK));
      jvmOf(contestant).close();
    }
    return report.toString();
  }

  private void say(String what) {

    Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
    System.err.printf("[%d:%02d] %s%n", elapsed.toMinutes(), elapsed.toSecondsPart(), what);
  }
}
