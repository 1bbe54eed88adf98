package io.troupe.sharding.internal.cluster.health;

import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import java.util.List;
import java.util.stream.Collectors;

/** The reason why a group cannot rely on one of its nodes. */
enum Trouble {
  SILENT("does not say what its replicas are: see its log, and whether it has started the store"),
  STOPPED("has replicas that do not run: wait if it is starting, and otherwise see its log"),
  EMPTY(
      "has empty replicas, which do not count. If its disk was lost, run `troupe replace %1$s`;"
          + " stop no other node"),
  /** {@link #EMPTY} as it is told while nothing says that a disk was lost. */
  NEW("has empty replicas, which do not count yet: wait, and stop no other node"),
  LOST_LOG(
      "has lost its disk, and does not count in majorities: run `troupe replace %1$s`; stop no"
          + " other node"),
  LACKS_STATE("waits to be filled again after its state was damaged: stop no other node"),
  LEARNING("is receiving the state, and does not vote yet: wait, and stop no other node"),
  BEHIND("has not caught up with the leaders: wait, and check its disk and its network");

  private final String words;

  Trouble(String words) {
    this.words = words;
  }

  /** Returns whether this is never a passing stage of a healthy start or move. */
  boolean isCertain() {
    return this == LOST_LOG || this == LACKS_STATE;
  }

  /** Returns whether a majority is out of the question that needs this replica. */
  boolean costsVote() {
    return this != SILENT && this != BEHIND;
  }

  /** Returns this without the advice for a lost disk, as all replicas are empty at first. */
  Trouble ofNewReplica() {
    return this == EMPTY ? NEW : this;
  }

  /** Returns a line for the operator. */
  String of(NodeId node) {
    return "node " + node + " " + words.formatted(node);
  }

  /** Returns a short phrase that names some of the groups. */
  static String some(List<GroupId> groups) {
    int named = Math.min(groups.size(), 3);
    return groups.subList(0, named).stream().map(GroupId::value).collect(Collectors.joining(", "))
        + (groups.size() > named ? " and " + (groups.size() - named) + " more" : "");
  }
}
