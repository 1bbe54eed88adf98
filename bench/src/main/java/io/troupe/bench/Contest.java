package io.troupe.bench;

import io.troupe.bench.ForkedJvm.RunFailed;
import io.troupe.bench.Phase.Entry;
import io.troupe.bench.Phase.Stage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Starts and warms up contestants, and has them take turns in one phase after the other. */
final class Contest {
  private static final double BURST_SECONDS = 1.5;
  private static final double MAX_WARM_UP_REST_SECONDS = 8;
  private static final double MAX_REST_SECONDS = 3;
  private static final Duration LOOK = Duration.ofMillis(400);
  private static final int MAX_LOOKS = 50;

  /** The machine is idle below this share of its cores: waiting contestants send heartbeats. */
  private static final double IDLE_SHARE = 0.25;

  /** The code is warm when a burst of each load causes less compiling than this, in the mean. */
  private static final double WARM_PERCENT = 10;

  private final Map<Phase, List<Contestant>> phases;
  private final int entities;
  private final Session session;
  private final ForkedJvm forks;
  private final ContestReport report;
  private final Map<Contestant, ContestantJvm> running = new EnumMap<>(Contestant.class);
  private final long startNanos = System.nanoTime();
  private final int allTurns;
  private int turnsDone;

  /**
   * @param phases and who takes part in each
   */
  Contest(Map<Phase, List<Contestant>> phases, int entities, Session session, ForkedJvm forks) {
    this.phases = phases;
    this.entities = entities;
    this.session = session;
    this.forks = forks;
    this.report = new ContestReport(phases);
    this.allTurns =
        phases.keySet().stream()
            .mapToInt(phase -> entries(phase).size() * phase.turns(session.rounds()))
            .sum();
  }

  /** Returns the tables of the report. After a failure, {@link ForkedJvm#cleanUp} ends the JVMs. */
  String run() throws RunFailed, IOException, InterruptedException {
    for (Stage stage : Stage.values()) {
      run(stage, phases.keySet().stream().filter(phase -> phase.stage() == stage).toList());
    }
    return report.toString();
  }

  private void run(Stage stage, List<Phase> ofStage)
      throws RunFailed, IOException, InterruptedException {
    if (stage != Stage.COLD) {
      List<Entry> entries = ofStage.stream().flatMap(phase -> entries(phase).stream()).toList();
      for (Contestant contestant : entries.stream().map(Entry::contestant).distinct().toList()) {
        start(contestant, stage);
        warmUp(
            contestant,
            entries.stream()
                .filter(entry -> entry.contestant() == contestant)
                .flatMap(entry -> entry.load().warmUp().stream())
                .distinct()
                .toList());
      }
    }
    for (Phase phase : ofStage) {
      List<Entry> order = new ArrayList<>(entries(phase));
      for (int round = 0; round < phase.turns(session.rounds()); round++) {
        for (Entry entry : order) {
          turn(phase, entry);
        }
        Collections.reverse(order); // so that a slow drift of the machine favours none
      }
    }
    readBackAndStop();
  }

  private List<Entry> entries(Phase phase) {
    return phase.entries(Objects.requireNonNull(phases.get(phase)));
  }

  private void start(Contestant contestant, Stage stage)
      throws RunFailed, IOException, InterruptedException {
    String name = "%s-%s-%d-%d".formatted(contestant.option(), stage, entities, turnsDone);
    ContestantJvm jvm =
        new ContestantJvm(forks, name.toLowerCase(Locale.ROOT), contestant, stage, entities);
    running.put(contestant, jvm);
    say("starting " + contestant.option() + ", pid " + jvm.pid());
    jvm.awaitReady();
  }

  /**
   * Under unbroken load the compiler gets too little of two cores, so bursts alternate with rests.
   */
  private void warmUp(Contestant contestant, List<Load> loads)
      throws RunFailed, IOException, InterruptedException {
    long endNanos = System.nanoTime() + (long) (session.warmupSeconds() * 1e9);
    boolean isWarm = loads.isEmpty() || session.warmupSeconds() == 0;
    while (!isWarm) {
      double percent = 0;
      for (Load load : loads) {
        double secondsLeft = Math.max(0, (endNanos - System.nanoTime()) / 1e9);
        double rest = Math.min(secondsLeft / loads.size(), MAX_WARM_UP_REST_SECONDS);
        MeasuredRun burst = jvmOf(contestant).turn(load, BURST_SECONDS, rest);
        percent += burst.get(Figure.COMPILING_PERCENT) / loads.size();
      }
      say("warming up %s: %.0f %% compiling".formatted(contestant.option(), percent));
      isWarm = percent < WARM_PERCENT || System.nanoTime() - endNanos > 0;
    }
  }

  private void turn(Phase phase, Entry entry) throws RunFailed, IOException, InterruptedException {
    boolean isCold = phase.stage() == Stage.COLD;
    awaitIdleMachine();
    if (isCold) {
      start(entry.contestant(), Stage.COLD);
    }
    ContestantJvm jvm = jvmOf(entry.contestant());
    System.err.printf("%s%s, %s (pid %d) ... ", progress(), phase, entry, jvm.pid());
    MeasuredRun run =
        jvm.turn(
            entry.load(), phase.secondsOfTurn(session.seconds()), isCold ? 0 : MAX_REST_SECONDS);
    System.err.println(ContestReport.summary(run));
    report.add(phase, entry, run);
    turnsDone++;
    if (isCold) {
      readBackAndStop();
    }
  }

  /** The compilers and compactions of one contestant must not take the next one's cores. */
  private static void awaitIdleMachine() throws InterruptedException {
    for (int looks = 0; looks < MAX_LOOKS; looks++) {
      ResourceUse before = ResourceUse.now();
      TimeUnit.NANOSECONDS.sleep(LOOK.toNanos());
      if (ResourceUse.now().minus(before).shareOfOthers() < IDLE_SHARE) {
        return;
      }
    }
  }

  private ContestantJvm jvmOf(Contestant contestant) {
    return Objects.requireNonNull(running.get(contestant));
  }

  private void readBackAndStop() throws RunFailed, IOException, InterruptedException {
    for (Contestant contestant : running.keySet()) {
      say("reading back from " + contestant.option());
      report.addReadBack(contestant, jvmOf(contestant).readBack());
      jvmOf(contestant).stop();
    }
    running.clear();
  }

  private void say(String what) {
    System.err.println(progress() + what);
  }

  private String progress() {
    Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
    return "[%d:%02d, %d of %d turns] "
        .formatted(elapsed.toMinutes(), elapsed.toSecondsPart(), turnsDone, allTurns);
  }
}
