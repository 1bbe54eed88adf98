package io.troupe.simulator.downing;

import static io.troupe.simulator.downing.DowningWorld.DOWN_AFTER;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.downing.Downing;
import io.troupe.simulator.InvariantViolation;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Checks E1 to E4 by what is true in a {@link DowningWorld}, not by what its members believe. A
 * majority exists if some node with replicas hears a quorum of nodes whose replicas count. A node
 * without replicas leads no group, and passes on no messages between replicas.
 */
final class DowningCheck {
  /** No member can know of a change until the reports from before it have expired. */
  private static final int LAG = Downing.REPORT_ROUNDS + 2;

  private final DowningWorld world;

  /** The rounds since a member was last part of a majority. */
  private final Map<NodeId, Integer> roundsCutOff = new HashMap<>();

  /** Those of them in which a majority existed. */
  private final Map<NodeId, Integer> roundsLeftOut = new HashMap<>();

  /** The last round in which a member had been left out for {@code down-after}. */
  private final Map<NodeId, Integer> lastDue = new HashMap<>();

  /** The rounds for which a host of a singleton has run since it was downed. */
  private final Map<NodeId, Integer> roundsDowned = new TreeMap<>();

  /** The rounds for which a downed node has run although it should end. */
  private final Map<NodeId, Integer> roundsNeedless = new HashMap<>();

  private int round;
  private int lastChange;
  private int lastPlacement = -2 * DOWN_AFTER;

  DowningCheck(DowningWorld world) {
    this.world = world;
  }

  void onChange() {
    lastChange = round;
    roundsNeedless.clear();
  }

  void onPlacement() {
    lastPlacement = round;
  }

  void onStart(NodeId node) {
    roundsDowned.remove(node);
  }

  void onRound() {
    round++;
    boolean hasMajority = hasMajority(any -> true, /* mustCount= */ false);
    for (NodeId node : world.nodes()) {
      if (isInMajority(node)) {
        roundsCutOff.remove(node);
        roundsLeftOut.remove(node);
      } else {
        roundsCutOff.merge(node, 1, Integer::sum);
        if (hasMajority && roundsLeftOut.merge(node, 1, Integer::sum) >= DOWN_AFTER - 1) {
          lastDue.put(node, round);
        }
      }
    }
    roundsDowned.replaceAll((host, rounds) -> world.isAwake(host) ? rounds + 1 : rounds);
    roundsDowned.forEach((host, rounds) ->
        require(
            rounds <= DOWN_AFTER + 1 || world.hasEnded(host),
            "E3",
            host + " was downed and still runs its singleton"));
    world.nodes().forEach(this::requireEndIfDowned);
  }

  private void requireEndIfDowned(NodeId node) {
    if (world.isDowned(node)
        && world.isAwake(node)
        && world.hasTroupe(node)
        && world.hasOwnPort()
        && world.isCalm()
        && world.isQuorum(it -> world.isAwake(it) && !world.isDowned(it) && world.counts(it))) {
      require(
          roundsNeedless.merge(node, 1, Integer::sum) <= DOWN_AFTER + LAG,
          "E4",
          node + " was downed, hears a majority that can do without it, and still runs");
    } else {
      roundsNeedless.remove(node);
    }
  }

  /** Called before another member downs one. */
  void onDown(NodeId node) {
    require(
        round - lastDue.getOrDefault(node, -LAG) <= LAG || hasMovedLately() || world.hasEnded(node),
        "E2",
        node + " is downed, but no majority has been without it for down-after");
    requireMajorityWithout(node, "another member downs it");
    if (world.hostsSingleton(node)) {
      roundsDowned.put(node, 0);
    }
  }

  /** Called before a member downs itself. */
  void onDownItself(NodeId node, String why, boolean isDownedOrInQuarantine) {
    boolean isCutOff = roundsCutOff.getOrDefault(node, 0) >= DOWN_AFTER - 1 || hasMovedLately();
    require(
        isDownedOrInQuarantine
            || (world.hostsSingleton(node) && (isCutOff || !world.hasTroupe(node))),
        "E2",
        node + " downs itself without need");
    if (world.hostsSingleton(node)) {
      onChange();
    } else {
      requireMajorityWithout(node, why);
    }
  }

  private void requireMajorityWithout(NodeId node, String why) {
    require(
        round - lastChange <= LAG
            || !hasMajority(any -> true, /* mustCount= */ true)
            || hasMajority(other -> !other.equals(node), /* mustCount= */ true),
        "E1",
        "the end of " + node + " takes the majority: " + why);
  }

  /** A move changes what a majority is, also for the rounds before it. */
  private boolean hasMovedLately() {
    return round - lastPlacement <= DOWN_AFTER + LAG;
  }

  private boolean isInMajority(NodeId node) {
    return world.hasTroupe(node)
        ? hearsQuorum(node, any -> true) && hasReplicasOrReachesAll(node)
        : world.reachesAll(node);
  }

  /** Like a member without Troupe, a node without replicas is downed for any link that it lacks. */
  private boolean hasReplicasOrReachesAll(NodeId node) {
    return world.hasReplicas(node) || world.reachesAll(node);
  }

  private boolean hasMajority(Predicate<NodeId> among, boolean mustCount) {
    Predicate<NodeId> counted = among.and(node -> !mustCount || world.counts(node));
    return world.nodes().stream()
        .filter(among)
        .anyMatch(node -> hearsQuorum(node, counted) && world.hasReplicas(node));
  }

  private boolean hearsQuorum(NodeId node, Predicate<NodeId> among) {
    return world.isAwake(node)
        && world.isQuorum(among.and(other -> other.equals(node) || world.hears(node, other)));
  }

  private void require(boolean holds, String invariant, String finding) {
    if (!holds) {
      throw new InvariantViolation(invariant, "in round " + round + ", " + finding);
    }
  }
}
