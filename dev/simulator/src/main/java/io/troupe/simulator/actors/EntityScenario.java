package io.troupe.simulator.actors;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.RandomFaults;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.Seed;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/** Makes runs of the sharded store: entities on nodes that hold shards. */
public final class EntityScenario {
  /** Long enough to found a cluster, and to move shards. */
  static final long HORIZON_MILLIS = 15_000;

  private EntityScenario() {}

  /**
   * Returns the scenario that {@code recipe} makes. The first three nodes found the cluster, and
   * nodes are drained and admitted all the time if it moves.
   */
  public static ActorScenario draw(Recipe recipe) {
    return draw(recipe, 3);
  }

  /** Returns such a scenario with at least so many nodes. */
  static ActorScenario draw(Recipe recipe, int leastNodes) {
    Seed root = new Seed(recipe.seed());
    RandomGenerator shape = root.stream("shape");
    int nodes = Math.max(leastNodes, List.of(3, 3, 4, 5).get(shape.nextInt(4)));
    boolean moves = shape.nextBoolean();
    long interval = Duration.ofMillis(10 + shape.nextInt(60)).toNanos();
    long horizon = Duration.ofMillis(recipe.horizonMillis()).toNanos();
    RandomFaults dice = new RandomFaults(root.stream("faults"), nodes, ActorScenario.DURABLE_STEPS);
    FaultPlan plan =
        switch (shape.nextInt(8)) {
          case 0 -> FaultPlan.calm();
          case 1 ->
              nodes > 3 && root.stream("absences").nextBoolean()
                  ? dice.drawLongAbsences(horizon)
                  : dice.drawUnfitNodes(horizon);
          case 2 -> dice.drawFrozenLeaders(horizon);
          default -> dice.drawForThreeReplicas(horizon);
        };
    boolean leases = shape.nextInt(4) > 0;
    return new ActorScenario(
        recipe,
        nodes,
        moves,
        Duration.ofMillis(recipe.untilMillis()).toNanos(),
        interval * recipe.every(),
        settings(root.stream("settings"), leases),
        recipe.reduce(plan));
  }

  /** Tight bounds, so that each of them is met. */
  private static Config settings(RandomGenerator random, boolean leases) {
    return ConfigFactory.parseString(
        """
        troupe {
          client.request-timeout = 2s
          raft.snapshot-chunk-bytes = 1KiB
          sharding {
            founding-nodes = [n1, n2, n3]
            shards = %d
            moves-at-once = %d
            replace-after = 10s
            state.write-buffer-size = %dKiB
            raft {
              leases = %s
              snapshot-after-bytes = %d
              retained-bytes = %d
            }
          }
        }
        pekko.cluster.sharding.passivation {
          strategy = few
          few.active-entity-limit = %d
          few.replacement.policy = least-recently-used
        }
        troupe.budget.log-bytes = %d
        troupe.budget.snapshot-bytes = 6KiB
        troupe.persistence.leveldb.journal.max-queued-bytes = %d
        """
            .formatted(
                List.of(2, 3).get(random.nextInt(2)),
                1 + random.nextInt(3),
                List.of(64, 1_024).get(random.nextInt(2)),
                leases,
                500 + random.nextInt(5_000),
                random.nextInt(3_000),
                1 + random.nextInt(2 * EntityClients.ENTITIES),
                2_000 << random.nextInt(8),
                1_024 << random.nextInt(8)));
  }
}
