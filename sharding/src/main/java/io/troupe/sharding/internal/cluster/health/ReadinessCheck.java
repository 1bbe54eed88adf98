package io.troupe.sharding.internal.cluster.health;

import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Decides whether a node should get requests. Pure. */
final class ReadinessCheck {
  private static final Set<Trouble> UNTIL_FILLED =
      Set.of(Trouble.EMPTY, Trouble.LOST_LOG, Trouble.LEARNING, Trouble.BECOMING_VOTER);

  private ReadinessCheck() {}

  /**
   * Returns what a node still waits for after its start.
   *
   * @param before the survey before {@code now}, whose commits the node must have
   * @param hasArtery whether Artery has carried messages to a node and back
   * @param isPatient whether it also waits for what may never come, as it depends on other nodes. A
   *     replica that {@linkplain #isBeingFilled is being filled} is always waited for
   */
  static List<String> ofStart(
      NodeId self,
      Survey now,
      Survey before,
      Predicate<NodeId> isReachable,
      Predicate<NodeId> hasArtery,
      boolean isPatient) {
    Set<String> obstacles = new LinkedHashSet<>();
    List<GroupId> leaderless = new ArrayList<>();
    for (GroupView group : now.groups()) {
      if (group.staysOn(self) && group.isLed()) {
        long due = before.committedIndex(group.id());
        group
            .trouble(self)
            .or(() -> Optional.of(Trouble.BEHIND).filter(it -> !group.hasCaughtUp(self, due)))
            .ifPresent(trouble -> obstacles.add(trouble.of(self)));
      } else if (group.staysOn(self) && isBeingFilled(group, self)) {
        obstacles.add(group.trouble(self).orElseThrow().of(self));
      } else if (!group.isLed() && (group.staysOn(self) || !group.holders().isEmpty())) {
        leaderless.add(group.id());
      }
    }
    if (isPatient) {
      if (!leaderless.isEmpty()) {
        obstacles.add("no leader is known of " + Trouble.some(leaderless));
      }
      obstacles.addAll(unreached(self, now, isReachable, hasArtery));
      obstacles.addAll(missingTypes(self, now));
    }
    return List.copyOf(obstacles);
  }

  /**
   * Patience does not end the wait for such a replica: a platform replaces the next machine as soon
   * as this node is ready, and the group needs the disk of that machine.
   */
  private static boolean isBeingFilled(GroupView group, NodeId self) {
    return group.hasEntries() && group.trouble(self).filter(UNTIL_FILLED::contains).isPresent();
  }

  /**
   * Artery may take seconds longer to connect than Troupe's own port, and drops messages to
   * entities meanwhile.
   */
  private static List<String> unreached(
      NodeId self, Survey now, Predicate<NodeId> isReachable, Predicate<NodeId> hasArtery) {
    List<NodeId> nodes = Survey.nodesOf(now.placement());
    Predicate<NodeId> isHeardByOthers =
        node -> now.reports().stream().anyMatch(it -> !it.unreachable().contains(node));
    List<NodeId> missing =
        nodes.stream()
            .filter(isReachable.or(isHeardByOthers))
            .filter(node ->
                !hasArtery.test(node)
                    || now.report(node).filter(it -> !it.unreachable().contains(self)).isEmpty())
            .toList();
    return missing.isEmpty()
        ? List.of()
        : List.of("the nodes " + missing + " do not reach node " + self + " yet");
  }

  /** Messages to the entities of a shard wait while its leader lacks their type. */
  private static List<String> missingTypes(NodeId self, Survey now) {
    Set<String> missing = new TreeSet<>();
    now.reports().forEach(report -> missing.addAll(report.entityTypes()));
    now.report(self).ifPresent(own -> own.entityTypes().forEach(missing::remove));
    return missing.isEmpty() || !now.placement().nodes().contains(self)
        ? List.of()
        : List.of("node " + self + " has not started the entity types " + missing + " yet");
  }

  /**
   * Returns why a node that has started should get no requests now. A trouble that all nodes share
   * is none, unless it ends all service: otherwise one lost shard would stop the others, too.
   */
  static List<String> ofRunning(HealthCheck health) {
    NodeId self = health.self();
    Survey now = health.now();
    Set<String> obstacles = new LinkedHashSet<>();
    boolean isAnyServed = false;
    for (GroupView group : now.groups()) {
      if (!group.holders().isEmpty() && health.isServed(group)) {
        isAnyServed |= !group.id().equals(Survey.RING);
        health
            .trouble(group, self)
            .filter(trouble -> trouble.costsVote() || trouble == Trouble.BECOMING_VOTER)
            .ifPresent(trouble -> obstacles.add(trouble.of(self)));
      }
    }
    obstacles.addAll(new OwnGroupCheck(now, health.earlier()).whyNotReady(self));
    if (!isAnyServed) {
      obstacles.add("node " + self + " reaches the majority of no shard: see `troupe status`");
    }
    return List.copyOf(obstacles);
  }
}
