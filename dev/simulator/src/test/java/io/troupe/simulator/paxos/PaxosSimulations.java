package io.troupe.simulator.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.RecipeShrinking;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.group.SimulationResult;
import io.troupe.simulator.hunt.Simulation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The simulations of the Paxos roles. */
public enum PaxosSimulations implements Simulation {
  SYNOD("CHOSEN", "CHOSEN_AGAIN", "BACKING_OFF", "DECIDED"),
  REGISTERS(
      "Committed",
      "Rejected",
      "Unknown",
      "ONE_ROUND_TRIP",
      "FINISHED_ITS_OWN",
      "CAS_DONE",
      "CAS_FAILED",
      "DELETED",
      "WRITTEN_ANEW",
      "ERASING",
      "MADE_WAY",
      "ALL_COLLECTED",
      "HISTORY_DECIDED");

  /** What must go wrong sometimes, or the suite is vacuous (L4). */
  private static final List<Sometimes> EXPECTED =
      List.of(
          Sometimes.CRASHED,
          Sometimes.CRASHED_WHILE_WRITING,
          Sometimes.UNSYNCED_WRITES_LOST,
          Sometimes.WRITE_FAILED,
          Sometimes.DAMAGE_REFUSED,
          Sometimes.WIPED_NODE_REPLACED,
          Sometimes.PAUSED,
          Sometimes.PARTITIONED,
          Sometimes.MESSAGE_LOST,
          Sometimes.MESSAGE_DUPLICATED,
          Sometimes.PAST_REPEATED);

  private final List<String> cases;

  PaxosSimulations(String... cases) {
    this.cases = List.of(cases);
  }

  @Override
  public Recipe recipe(long seed) {
    return Recipe.of(seed, PaxosScenario.HORIZON_MILLIS);
  }

  @Override
  public SimulationResult run(Recipe recipe, Optional<Appendable> trace) {
    return switch (this) {
      case SYNOD -> SynodSimulation.run(recipe, SynodSubject.REAL, trace);
      case REGISTERS -> RegisterSimulation.run(recipe, RegisterSubject.REAL, trace);
    };
  }

  @Override
  public SimulationResult run(long seed) {
    Recipe recipe = recipe(seed);
    try {
      return run(recipe, Optional.empty());
    } catch (InvariantViolation violation) {
      int faults = PaxosScenario.draw(recipe).plan().faults().size();
      throw RecipeShrinking.shrink(recipe, violation, faults, this::violationOf)
          .violation()
          .foundBy("found by scenario " + recipe + ", shrunk");
    }
  }

  @Override
  public List<String> missing(Set<String> happened) {
    return Simulation.missing(Stream.concat(EXPECTED.stream(), cases.stream()), happened);
  }

  @Override
  public int enoughRuns() {
    return 1_000;
  }

  /** Runs the first seeds, and further ones until all that is expected has happened. */
  void check() {
    Set<String> happened = new TreeSet<>();
    for (long seed = 1; seed <= 15 || (seed <= 200 && !missing(happened).isEmpty()); seed++) {
      happened.addAll(Simulation.happened(run(seed).coverage()));
    }
    assertThat(missing(happened)).as("what never happened (L4)").isEmpty();
  }

  /** Runs a seed twice, and compares the traces. */
  void checkRepeats(long seed) {
    StringBuilder first = new StringBuilder();
    StringBuilder second = new StringBuilder();
    run(recipe(seed), Optional.of(first));
    run(recipe(seed), Optional.of(second));
    assertThat(first.length()).isPositive();
    assertThat(second.toString().equals(first.toString())).isTrue();
  }
}
