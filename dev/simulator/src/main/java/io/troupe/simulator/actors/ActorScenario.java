package io.troupe.simulator.actors;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import io.troupe.simulator.DiskFault;
import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.RandomFaults;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.Seed;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * All that determines a run of real actors.
 *
 * @param recipe how it was made; its seed also determines what is drawn during the run
 * @param nodes how many there are at the start: those of a group, or of a cluster with shards
 * @param moves whether groups move to other nodes all the time
 * @param horizonNanos how long clients and faults go on, in virtual time
 * @param operationIntervalNanos mean time between two operations of clients
 * @param settings of the nodes, beyond those that all simulated nodes have
 */
public record ActorScenario(
    Recipe recipe,
    int nodes,
    boolean moves,
    long horizonNanos,
    long operationIntervalNanos,
    Config settings,
    FaultPlan plan) {
  /** Writes after which a crash is interesting. */
  static final List<String> DURABLE_STEPS =
      List.of(
          "Started",
          "TermStarted",
          "VoteCast",
          "FrameAppended",
          "SuffixTruncated",
          "LogCompacted",
          "SnapshotInstalled");

  /** Returns the run of a group that {@code recipe} makes. */
  public static ActorScenario draw(Recipe recipe) {
    Seed root = new Seed(recipe.seed());
    RandomGenerator shape = root.stream("shape");
    int replicas = List.of(3, 3, 3, 3, 5, 1).get(shape.nextInt(6));
    long interval = Duration.ofMillis(5 + shape.nextInt(30)).toNanos();
    long horizon = Duration.ofMillis(recipe.horizonMillis()).toNanos();
    RandomFaults dice = new RandomFaults(root.stream("faults"), replicas, DURABLE_STEPS);
    FaultPlan plan =
        switch (shape.nextInt(16)) {
          case 0 -> replicas < 3 ? dice.draw(horizon) : dice.drawOldCopies(horizon);
          case 1, 2, 3 -> dice.drawStorm(horizon, "VoteCast");
          default -> dice.draw(horizon);
        };
    boolean leases = plan.keepsClocks() && root.stream("leases").nextBoolean();
    return new ActorScenario(
        recipe,
        replicas,
        replicas > 3 && shape.nextBoolean() && plan.disksThatForget() < 2,
        Duration.ofMillis(recipe.untilMillis()).toNanos(),
        interval * recipe.every(),
        settings(root.stream("settings"), leases),
        recipe.reduce(plan));
  }

  /** Returns this run without old copies of disks. */
  ActorScenario onOwnDisks() {
    FaultPlan kept = plan.without(DiskFault.OldCopy.class);
    return new ActorScenario(
        recipe, nodes, moves, horizonNanos, operationIntervalNanos, settings, kept);
  }

  /** Tight bounds, so that each of them is met. */
  private static Config settings(RandomGenerator random, boolean leases) {
    return ConfigFactory.parseString(
        """
        troupe {
          raft {
            leases = %s
            max-inflight-frames = %d
            snapshot-after-bytes = %d
            retained-bytes = %d
            max-log-bytes = 64KiB
            max-inflight-bytes = %d
            snapshot-chunk-bytes = 1KiB
          }
          client {
            max-pending-commands = %d
            max-frame-bytes = 1KiB
            request-timeout = 2s
          }
          budget.log-bytes = %d
          budget.snapshot-bytes = 6KiB
          persistence.leveldb.journal.max-queued-bytes = %d
        }
        """
            .formatted(
                leases,
                1 + random.nextInt(8),
                500 + random.nextInt(5_000),
                random.nextInt(3_000),
                1_000 + random.nextInt(8_000),
                5 + random.nextInt(200),
                2_000 << random.nextInt(8),
                1_024 << random.nextInt(8)));
  }

  /** Returns whether nothing goes wrong, so that no request may be lost. */
  boolean isCalm() {
    return plan.equals(FaultPlan.calm());
  }

  @Override
  public String toString() {
    return "scenario "
        + recipe
        + ", "
        + nodes
        + " nodes, "
        + (moves ? "moving, " : "")
        + horizonNanos / 1_000_000
        + " ms with an operation every "
        + operationIntervalNanos / 1_000_000
        + " ms\n"
        + settings.root().render(ConfigRenderOptions.concise())
        + "\n"
        + plan;
  }
}
