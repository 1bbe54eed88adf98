package io.troupe.bench.events;

import java.util.List;
import picocli.CommandLine.Option;

/** A contest that can have {@link Phase}s. */
abstract class PhasesBenchmark extends ContestBenchmark {
  @Option(names = "--replayed", description = "Entities with ten events each, which REPLAY reads.")
  private int replayed = 20_000;

  PhasesBenchmark(double seconds, double warmupSeconds, int rounds) {
    super(seconds, warmupSeconds, rounds);
  }

  @Override
  protected void checkOptions() {
    super.checkOptions();
    requireAtLeast(Past.TAGS, "--replayed", List.of(replayed));
  }

  /** Returns the size of the {@link Past} that these phases need. */
  final int pastEntities(List<Phase> phases) {
    return phases.contains(Phase.REPLAY) ? replayed : 0;
  }

  static List<Load> loads(List<Phase> phases, Contestant contestant) {
    return phases.stream()
        .flatMap(phase -> phase.entries(List.of(contestant)).stream())
        .map(Contest.Entry::load)
        .toList();
  }
}
