package io.troupe.simulator.raft;

import io.troupe.protocols.raft.RaftSettings;
import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.RandomFaults;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.Seed;
import io.troupe.simulator.group.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Determines a run.
 *
 * @param recipe how it was made; its seed also determines what is drawn during the run
 * @param replicas size of the group
 * @param moves whether the group moves to other nodes all the time
 * @param horizonNanos how long clients and faults go on, in virtual time
 * @param operationIntervalNanos mean time between two operations of clients
 * @param load what the clients do
 * @param leases whether leaders may be certain of being the only one
 * @param hasLocalFaults whether there are {@link LocalFaults} beside those of the plan
 */
public record RaftScenario(
    Recipe recipe,
    int replicas,
    boolean moves,
    long horizonNanos,
    long operationIntervalNanos,
    Load load,
    boolean leases,
    RaftSettings settings,
    FaultPlan plan,
    boolean hasLocalFaults)
    implements Scenario {
  /** Creates a scenario whose only faults are those of its plan. */
  public RaftScenario(
      Recipe recipe,
      int replicas,
      boolean moves,
      long horizonNanos,
      long operationIntervalNanos,
      Load load,
      boolean leases,
      RaftSettings settings,
      FaultPlan plan) {
    this(
        recipe,
        replicas,
        moves,
        horizonNanos,
        operationIntervalNanos,
        load,
        leases,
        settings,
        plan,
        false);
  }

  /** The ways in which clients use a group. */
  public enum Load {
    /** They write and read all the time. */
    STEADY,
    /** They do nothing half of the time, so that the group comes to rest. */
    QUIET_TIMES,
    /** They only read, so that a node that was cut off can still be elected. */
    READS
  }

  /** The writes after which a crash is interesting. */
  private static final List<String> DURABLE_STEPS =
      List.of(
          "Started",
          "TermStarted",
          "VoteCast",
          "FrameAppended",
          "SuffixTruncated",
          "LogCompacted",
          "SnapshotInstalled");

  /** Returns the scenario that {@code seed} names. */
  public static RaftScenario draw(long seed) {
    return draw(Recipe.of(seed));
  }

  /** Returns the scenario that {@code recipe} makes. */
  public static RaftScenario draw(Recipe recipe) {
    Seed root = new Seed(recipe.seed());
    RandomGenerator shape = root.stream("shape");
    int replicas = List.of(3, 3, 3, 3, 3, 3, 5, 5, 5, 2, 1, 4).get(shape.nextInt(12));
    long interval = Duration.ofMillis(5 + shape.nextInt(30)).toNanos();
    boolean storm = shape.nextInt(3) == 0;
    RandomFaults randomFaults = new RandomFaults(root.stream("faults"), replicas, DURABLE_STEPS);
    long horizon = Duration.ofMillis(recipe.horizonMillis()).toNanos();
    FaultPlan plan =
        storm ? randomFaults.drawStorm(horizon, "VoteCast") : randomFaults.draw(horizon);
    boolean isAgainstLeases = root.stream("last contacts").nextInt(8) == 0;
    if (isAgainstLeases) {
      plan =
          replicas == 5 && root.stream("moves away").nextBoolean()
              ? randomFaults.drawMovesAwayFromLeases(horizon)
              : randomFaults.drawLastContacts(horizon);
    }
    boolean moves = replicas > 3 && shape.nextBoolean() && plan.disksThatForget() < 2;
    return new RaftScenario(
        recipe,
        replicas,
        moves,
        Duration.ofMillis(recipe.untilMillis()).toNanos(),
        interval * recipe.every(),
        load(root.stream("quiet times"), isAgainstLeases),
        isAgainstLeases || (plan.keepsClocks() && root.stream("leases").nextBoolean()),
        settings(root.stream("settings")),
        recipe.reduce(plan),
        root.stream("has local faults").nextInt(4) == 0);
  }

  private static Load load(RandomGenerator random, boolean isAgainstLeases) {
    if (random.nextInt(4) == 0) {
      return Load.QUIET_TIMES;
    }
    return isAgainstLeases && random.nextInt(3) > 0 ? Load.READS : Load.STEADY;
  }

  /** Returns a group of three without faults. */
  public static RaftScenario calm(long seed) {
    return new RaftScenario(
        Recipe.of(seed),
        3,
        false,
        Duration.ofMillis(Recipe.HORIZON_MILLIS).toNanos(),
        Duration.ofMillis(10).toNanos(),
        Load.STEADY,
        false,
        settings(new Seed(seed).stream("settings")),
        FaultPlan.calm());
  }

  /**
   * Returns the same scenario with another plan. Its {@link #recipe} does not know that plan, so it
   * cannot be shrunk.
   */
  public RaftScenario with(FaultPlan otherPlan) {
    return new RaftScenario(
        recipe,
        replicas,
        moves,
        horizonNanos,
        operationIntervalNanos,
        load,
        leases && otherPlan.keepsClocks(),
        settings,
        otherPlan);
  }

  int faultCount() {
    return plan.faults().size();
  }

  /** Draws bounds that are so tight that each of them is reached. */
  private static RaftSettings settings(RandomGenerator random) {
    return new RaftSettings(
        Duration.ofMillis(50).toNanos(),
        Duration.ofMillis(300).toNanos(),
        Duration.ofMillis(1_000).toNanos(),
        1 + random.nextInt(8),
        200 + random.nextInt(4_000),
        100 + random.nextInt(2_000),
        500 + random.nextInt(8_000),
        2 + random.nextInt(60),
        500 + random.nextInt(5_000),
        random.nextInt(3_000),
        20_000 + random.nextInt(50_000));
  }

  @Override
  public String toString() {
    return "scenario "
        + recipe
        + ", "
        + replicas
        + " replicas, "
        + (moves ? "moving, " : "")
        + horizonNanos / 1_000_000
        + " ms with an operation every "
        + operationIntervalNanos / 1_000_000
        + " ms"
        + ", load "
        + load
        + (leases ? ", leases" : "")
        + (hasLocalFaults ? ", local faults" : "")
        + "\n"
        + settings
        + "\n"
        + plan;
  }
}
