package io.troupe.sharding.internal.cluster.health;

import io.troupe.actors.spi.ReplicaReport;
import io.troupe.persistence.DiskSpace;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.base.Majority;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the nodes that have lost their disks, and the reasons to leave one to an operator. Pure.
 */
public record LostDisks(Survey now) {
  private static final List<FindingCode> OF_OLD_COPIES =
      List.of(FindingCode.OLD_COPY, FindingCode.WRITES_MAY_BE_LOST, FindingCode.REPLICAS_SET_ASIDE);

  /** Returns the nodes that have just reported a replica without the log that its group knows. */
  public List<NodeId> nodes() {
    return ofStore()
        .flatMap(group ->
            group.majorities().stream().flatMap(List::stream).filter(node -> isLost(group, node)))
        .distinct()
        .sorted()
        .toList();
  }

  public List<GroupId> groupsOf(NodeId node) {
    return lostOn(node).map(GroupView::id).toList();
  }

  /** Returns whether a node has reported that it counts in all its groups. */
  public boolean isFilled(NodeId node) {
    return now.report(node).isPresent()
        && ofStore()
            .filter(group -> group.holders().contains(node))
            .allMatch(group -> group.trouble(node).isEmpty());
  }

  /**
   * Returns why it is not certain that a node should be filled.
   *
   * @param replicaBytes the mean size of a replica on disk
   */
  public Optional<String> doubtAbout(NodeId node, long replicaBytes) {
    List<GroupId> weak = lostOn(node).filter(group -> !isServed(group)).map(GroupView::id).toList();
    if (nodes().size() > 1) {
      return Optional.of("the nodes " + nodes() + " have all lost their disks");
    } else if (now.reports().stream().anyMatch(LostDisks::showsOldCopy)) {
      return Optional.of("a node was started on a stale disk");
    } else if (now.reports().stream().anyMatch(it -> !it.survivors().isEmpty())) {
      return Optional.of(
          "a recovery is under way, or has ended less than %d minutes ago"
              .formatted(SurvivorLists.AFTERWARDS.toMinutes()));
    } else if (now.placement().table().replicas().contains(List.of(node))) {
      return Optional.of(
          "it had the only replica of some shards, whose data is lost with that disk");
    } else if (!weak.isEmpty()) {
      return Optional.of(Trouble.some(weak) + " lack a leader or a majority without it");
    }
    return hasRoom(node, replicaBytes)
        ? Optional.empty()
        : Optional.of("its volume has no room for its shards");
  }

  /** A volume that is not mounted leaves the data directory on a small root file system. */
  private boolean hasRoom(NodeId node, long replicaBytes) {
    NodeReport.Disk disk = now.report(node).orElseThrow().disk();
    long needed =
        replicaBytes
            * now.shards().stream()
                .filter(shard -> shard.trouble(node).equals(Optional.of(Trouble.EMPTY)))
                .count();
    DiskSpace space = new DiskSpace(disk.freeBytes(), disk.totalBytes()).forStoreOf(needed);
    return disk.totalBytes() == 0 || disk.freeBytes() >= needed + space.reserveBytes();
  }

  private static boolean showsOldCopy(NodeReport report) {
    return report.replicas().values().stream()
            .anyMatch(it -> it.condition() == ReplicaReport.Condition.OLD_COPY)
        || OF_OLD_COPIES.stream().anyMatch(code -> report.problems().stream().anyMatch(code::isOf));
  }

  private static boolean isServed(GroupView group) {
    return group.leader().isPresent()
        && group.majorities().stream()
            .allMatch(voters -> Majority.of(voters, voter -> group.trouble(voter).isEmpty()));
  }

  private Stream<GroupView> lostOn(NodeId node) {
    return ofStore().filter(group -> isLost(group, node));
  }

  private static boolean isLost(GroupView group, NodeId node) {
    return group.committedIndex() > 0
        && group
            .trouble(node)
            .filter(it -> it == Trouble.EMPTY || it == Trouble.LOST_LOG)
            .isPresent();
  }

  private Stream<GroupView> ofStore() {
    return now.groups().stream().filter(group -> !group.holders().isEmpty());
  }
}
