package io.troupe.sharding.internal.cluster.health;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.base.Majority;
import io.troupe.sharding.ring.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Judges the application's own groups. The placement does not name their members, so each group's
 * newest log does. The store never fills their replicas: a lost replica waits for an operator.
 * Pure.
 *
 * @param earlier some seconds older than {@code now}
 */
record OwnGroupCheck(Survey now, Survey earlier) {
  private static final Set<Trouble> LOST =
      Set.of(Trouble.EMPTY, Trouble.LOST_LOG, Trouble.OLD_COPY);

  /** Returns a finding for each replica whose trouble is certain, or has lasted. */
  List<Finding> findings(Predicate<NodeId> isReachable) {
    List<Finding> found = new ArrayList<>();
    for (GroupView group : groups()) {
      for (NodeId node : group.next()) {
        troubleIn(now, group, node)
            .filter(trouble -> isReachable.test(node))
            .filter(trouble -> trouble.isCertain() || had(trouble, group, node))
            .ifPresent(trouble -> found.add(findingOf(group, node, trouble)));
      }
    }
    return found;
  }

  /**
   * Returns why a node is not ready. A platform replaces the next machine as soon as this node is
   * ready, and the group needs the disk of that machine. So a node that has lost a replica stays
   * unready until it votes again. A node that is ready stays so while it becomes a new member.
   */
  List<String> whyNotReady(NodeId self) {
    boolean isReady =
        now.report(self).filter(it -> it.phase() == NodeReport.Phase.READY).isPresent();
    List<String> obstacles = new ArrayList<>();
    for (GroupView group : groups()) {
      boolean isNew = !earlier.reports().isEmpty() && earlier.committedIndex(group.id()) == 0;
      troubleIn(now, group, self)
          .filter(trouble ->
              (LOST.contains(trouble) || trouble == Trouble.LEARNING)
                  && (trouble.isCertain() || !isReady || (trouble == Trouble.EMPTY && !isNew)))
          .ifPresent(trouble -> obstacles.add(findingOf(group, self, trouble).line()));
    }
    return obstacles;
  }

  /** Returns whether a trouble means that a replica has lost its log. */
  static boolean isLoss(Trouble trouble) {
    return LOST.contains(trouble);
  }

  private List<GroupView> groups() {
    return now.groups().stream().filter(GroupView::isOfApplication).toList();
  }

  private boolean had(Trouble trouble, GroupView group, NodeId node) {
    return earlier
        .group(group.id())
        .flatMap(before -> troubleIn(earlier, before, node))
        .equals(Optional.of(trouble));
  }

  /** A member that has not reported may be no node of the store, and so was not asked. */
  private static Optional<Trouble> troubleIn(Survey survey, GroupView group, NodeId node) {
    return group.hasEntries() && group.next().contains(node) && survey.report(node).isPresent()
        ? group.trouble(node)
        : Optional.empty();
  }

  /** Returns the finding of a replica's trouble, with the remedy for a group of the application. */
  static Finding findingOf(GroupView group, NodeId node, Trouble trouble) {
    if (!LOST.contains(trouble)) {
      Finding usual = trouble.findingOf(node);
      return new Finding(
          usual.code(),
          usual.severity(),
          usual.nodes(),
          "in the group %s, %s".formatted(group.id(), usual.summary()),
          usual.remedy());
    }
    Predicate<NodeId> mayHaveLog = voter -> group.trouble(voter).filter(LOST::contains).isEmpty();
    boolean mayHaveMajority =
        group.majorities().stream().allMatch(voters -> Majority.of(voters, mayHaveLog));
    return FindingCode.GROUP_REPLICA_LOST.of(
        List.of(node),
        "node %s has lost its replica of the group %s, and does not count in its majorities"
            .formatted(node, group.id()),
        mayHaveMajority
            ? "run `troupe group replace %s --node %s`; stop no other node"
                .formatted(group.id(), node)
            : ("check that the right volumes are mounted. Only if most disks of the group are lost"
                    + " for good, run `troupe group recover %s --at SURVIVOR`, which gives up the"
                    + " writes that only they had")
                .formatted(group.id()));
  }
}
