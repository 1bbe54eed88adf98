package io.troupe.simulator.group;

import io.troupe.simulator.Coverage;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.ShellBug;
import io.troupe.simulator.Trace;
import io.troupe.simulator.VirtualTime;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * The course of a run: clients and faults until the horizon, then no more faults, and the group
 * must come to rest (L2). Adds a report to what is found. Single-threaded, and good for one run.
 */
public final class SimulatedRun {
  private final String name;
  private final Scenario scenario;
  private final World world;
  private final VirtualTime time = new VirtualTime();
  private final Successes successes = new Successes(time);
  private final Object state;

  /**
   * Creates a run.
   *
   * @param name of the simulation, for the command that repeats the run
   * @param state prints the state of the group into the report
   * @param sink takes the whole trace, if there is one
   */
  public SimulatedRun(
      String name,
      Scenario scenario,
      Set<ShellBug> shellBugs,
      Object state,
      Optional<Appendable> sink) {
    this.name = name;
    this.scenario = scenario;
    this.state = state;
    this.world =
        new World(
            scenario.seed(),
            scenario.plan().disk(),
            shellBugs,
            time,
            sink.map(it -> Trace.writtenTo(time, it)).orElseGet(() -> Trace.lastEvents(time)),
            new Coverage());
  }

  public World world() {
    return world;
  }

  /** Counts what clients achieve. */
  public Successes successes() {
    return successes;
  }

  /**
   * Runs.
   *
   * @param operate what a client does from time to time
   * @param pauses draws the times between
   * @param comeToRest what is checked when all faults have ended
   * @throws InvariantViolation with the run's report
   */
  public SimulationResult run(
      SimulatedGroup<?, ?> group, Runnable operate, RandomGenerator pauses, Runnable comeToRest) {
    try {
      group.start();
      keepBusy(operate, pauses);
      scenario.plan().strike(group, scenario.horizonNanos());
      runUntil(scenario.horizonNanos());
      long longestSilence = successes.longestSilenceNanos();
      group.heal();
      comeToRest.run();
      return new SimulationResult(
          time.step(),
          time.nowNanos(),
          world.trace().fingerprint(),
          world.coverage(),
          longestSilence);
    } catch (InvariantViolation violation) {
      throw violation.with(place(), report());
    } catch (RuntimeException failure) {
      throw InvariantViolation.thrown(failure, place(), report());
    }
  }

  private void keepBusy(Runnable operate, RandomGenerator pauses) {
    if (time.nowNanos() < scenario.horizonNanos()) {
      operate.run();
      long pause = pauses.nextLong(2 * scenario.operationIntervalNanos());
      time.after(pause, () -> keepBusy(operate, pauses));
    }
  }

  /** L2: lets time pass until {@code reached}, or finds {@code otherwise}. */
  public void await(long millis, String otherwise, BooleanSupplier reached) {
    long limit = time.nowNanos() + Duration.ofMillis(millis).toNanos();
    while (!reached.getAsBoolean()) {
      if (!time.runNext(limit)) {
        throw new InvariantViolation(
            "L2", otherwise + " within " + millis + " ms after all faults ended");
      }
    }
  }

  /** Lets {@code millis} pass. */
  public void passMillis(long millis) {
    runUntil(time.nowNanos() + Duration.ofMillis(millis).toNanos());
  }

  private void runUntil(long nanos) {
    while (time.runNext(nanos)) {
      // The checks look at each step while it happens.
    }
  }

  private InvariantViolation.Place place() {
    return new InvariantViolation.Place(time.step(), time.nowNanos(), world.trace().fingerprint());
  }

  private String report() {
    return scenario
        + "\nat step "
        + time.step()
        + ", "
        + time.nowNanos() / 1_000_000
        + " ms\n"
        + state
        + "last events:\n"
        + String.join("\n", world.trace().tail())
        + "\nrepeat: dev/hunt --repeat "
        + name
        + " "
        + scenario.recipe()
        + "\n";
  }
}
