package io.troupe.simulator.actors;

import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.simulator.InvariantViolation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Checks that the leaders of shards come to rest when all faults have ended (L13). */
final class LeadersAtRest {
  /** Covers the time for which a missing type counts as late, and slow hand-overs after it. */
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** Longer than a hand-over that waits for a slow entity. */
  private static final Duration QUIET = Duration.ofSeconds(15);

  /** Pauses between hand-overs grow, so a quiet time alone would not show that they have ended. */
  private static final int MAX_HAND_OVERS = 3;

  private LeadersAtRest() {}

  /**
   * @param haveSameTypes whether all nodes do, so that the preferred nodes must lead
   */
  static void check(OutageWorld world, boolean haveSameTypes) {
    List<Shard> shards = world.replicas().toList();
    boolean[] isOver = {false};
    long startNanos = world.time().nowNanos();
    long[] changedNanos = {startNanos};
    for (Shard shard : shards) {
      int[] handOvers = {-1}; // a watcher first hears of the present leader
      shard
          .group()
          .watchLeader(now -> {
            changedNanos[0] = world.time().nowNanos();
            if (!isOver[0] && now.leader().isPresent() && ++handOvers[0] > MAX_HAND_OVERS) {
              world.fail("L13", "shard " + shard.number() + " is handed over again and again");
            }
          });
    }
    while (world.time().nowNanos() - changedNanos[0] < QUIET.toNanos()
        || (haveSameTypes && !shards.stream().allMatch(LeadersAtRest::isLedAsPreferred))) {
      if (world.time().nowNanos() - startNanos > LIMIT.toNanos()) {
        throw new InvariantViolation(
            "L13",
            "the leaders do not come to rest where they should: "
                + shards.stream().map(it -> it.leader() + " of " + it.nodes()).toList());
      }
      world.pass(Duration.ofSeconds(1));
    }
    isOver[0] = true;
  }

  private static boolean isLedAsPreferred(Shard shard) {
    return shard.leader().equals(Optional.of(shard.preferredLeader()));
  }
}
