package io.troupe.bench.events;

import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.ResourceUse;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.events.Phase.Entry;
import io.troupe.bench.events.Phase.Stage;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts and warms up contestants, and has them take turns in one phase after the other. */
final class Contest {
  private static final double BURST_SECONDS = 1.5;
  private static final double MAX_WARM_UP_REST_SECONDS = 8;
  private static final double MAX_REST_SECONDS = 3;
  private static final double LOOK_SECONDS = 0.4;
  private static final int MAX_LOOKS = 50;

  /** The machine is idle below this share of its cores: waiting contestants send heartbeats. */
  private static final double IDLE_SHARE = 0.25;

  /** The code is warm when a burst of each load causes less compiling than this, in the mean. */
  private static final double WARM_PERCENT = 10;

  /**
   * Lets the compiler use the rests of the warm-up: it works on two cores, and does not drop a
   * method from its queue because nobody has called it for 50 ms.
   */
  private static final List<String> WARM_UP_FLAGS =
      List.of("-XX:CICompilerCount=3", "-XX:TieredCompileTaskTimeout=600000");

  /** The length of a turn and of the longest warm-up, and the number of rounds. */
  record Times(double seconds, double warmupSeconds, int rounds) {}

  private final Map<Phase, List<Contestant>> phases;
  private final int entities;
  private final Times times;
  private final ForkedJvm.Options forks;
  private final ContestReport report;
  private final Map<Contestant, ForkedJvm> running = new LinkedHashMap<>();
  private final long startNanos = System.nanoTime();
  private final int allTurns;
  private int turnsDone;

  /**
   * @param phases and who takes part in each
   */
  Contest(Map<Phase, List<Contestant>> phases, int entities, Times times, ForkedJvm.Options forks) {
    this.phases = phases;
    this.entities = entities;
    this.times = times;
    this.forks = forks;
    this.report = new ContestReport(phases);
    this.allTurns =
        phases.keySet().stream()
            .mapToInt(phase -> entries(phase).size() * phase.turns(times.rounds()))
            .sum();
  }

  /** Returns the tables of the report. After a failure, the JVMs end with this one. */
  String run() throws RunFailed, IOException {
    for (Stage stage : Stage.values()) {
      run(stage, phases.keySet().stream().filter(phase -> phase.stage() == stage).toList());
    }
    return report.toString();
  }

  private void run(Stage stage, List<Phase> ofStage) throws RunFailed, IOException {
    if (stage != Stage.COLD) {
      List<Entry> entries = ofStage.stream().flatMap(phase -> entries(phase).stream()).toList();
      for (Contestant contestant : entries.stream().map(Entry::contestant).distinct().toList()) {
        start(contestant, stage);
        warmUp(
            contestant,
            entries.stream()
                .filter(entry -> entry.contestant().equals(contestant))
                .flatMap(entry -> entry.load().warmUp().stream())
                .distinct()
                .toList());
      }
    }
    for (Phase phase : ofStage) {
      List<Entry> order = new ArrayList<>(entries(phase));
      for (int round = 0; round < phase.turns(times.rounds()); round++) {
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

  private void start(Contestant contestant, Stage stage) throws RunFailed, IOException {
    String name = "%s-%s-%d-%d".formatted(contestant.option(), stage, entities, turnsDone);
    ForkedJvm jvm =
        new ForkedJvm(
            forks,
            name.toLowerCase(Locale.ROOT),
            stage == Stage.COLD ? List.of() : WARM_UP_FLAGS,
            contestant.isRelease() ? Release.classPath(contestant.option()) : withoutMetrics(),
            ContestantMain.class,
            List.of(contestant.option(), stage.name(), String.valueOf(entities)));
    running.put(contestant, jvm);
    say("starting " + contestant.option() + ", pid " + jvm.pid());
    jvm.ask(ContestantMain.READY);
  }

  /** Returns this JVM's class path without the module that records metrics: a release has none. */
  private static String withoutMetrics() {
    return Stream.of(ForkedJvm.CLASS_PATH.split(File.pathSeparator, -1))
        .filter(entry -> !entry.contains("troupe-management"))
        .filter(entry -> !Files.isDirectory(Path.of(entry, "io/troupe/management")))
        .collect(Collectors.joining(File.pathSeparator));
  }

  /**
   * Under unbroken load the compiler gets too little of two cores, so bursts alternate with rests.
   */
  private void warmUp(Contestant contestant, List<Load> loads) throws RunFailed, IOException {
    long endNanos = System.nanoTime() + (long) (times.warmupSeconds() * 1e9);
    boolean isWarm = loads.isEmpty() || times.warmupSeconds() == 0;
    while (!isWarm) {
      double percent = 0;
      for (Load load : loads) {
        double secondsLeft = Math.max(0, (endNanos - System.nanoTime()) / 1e9);
        double rest = Math.min(secondsLeft / loads.size(), MAX_WARM_UP_REST_SECONDS);
        MeasuredRun burst = measure(jvmOf(contestant), load, BURST_SECONDS, rest);
        percent += burst.get(Figure.COMPILING_PERCENT) / loads.size();
      }
      say("warming up %s: %.0f %% compiling".formatted(contestant.option(), percent));
      isWarm = percent < WARM_PERCENT || System.nanoTime() - endNanos > 0;
    }
  }

  private void turn(Phase phase, Entry entry) throws RunFailed, IOException {
    boolean isCold = phase.stage() == Stage.COLD;
    awaitIdleMachine();
    if (isCold) {
      start(entry.contestant(), Stage.COLD);
    }
    ForkedJvm jvm = jvmOf(entry.contestant());
    System.err.printf("%s%s, %s (pid %d) ... ", progress(), phase, entry, jvm.pid());
    MeasuredRun run =
        measure(
            jvm, entry.load(), phase.secondsOfTurn(times.seconds()), isCold ? 0 : MAX_REST_SECONDS);
    System.err.println(ContestReport.summary(run));
    report.add(phase, entry, run);
    turnsDone++;
    if (isCold) {
      readBackAndStop();
    }
  }

  private static MeasuredRun measure(ForkedJvm jvm, Load load, double seconds, double restSeconds)
      throws RunFailed, IOException {
    return jvm.ask(load.name() + " " + seconds + " " + restSeconds);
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

  private void readBackAndStop() throws RunFailed, IOException {
    for (Contestant contestant : running.keySet()) {
      say("reading back from " + contestant.option());
      report.addReadBack(contestant, jvmOf(contestant).ask(ContestantMain.READ_BACK));
      jvmOf(contestant).close();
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
