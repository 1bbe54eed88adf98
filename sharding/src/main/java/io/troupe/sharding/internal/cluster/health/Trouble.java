package io.troupe.sharding.internal.cluster.health;

import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.ring.Finding;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The reasons why a group cannot rely on one of its nodes, the gravest first. This is the table by
 * which {@link Quorum} counts: health goes by the {@link Vote}, a shutdown by the {@link Outlook},
 * and {@code can-stop} counts no node that has a trouble.
 */
public enum Trouble {
  AWAY(
      Vote.LOST,
      Outlook.LASTS,
      "is away, or does not answer",
      "check whether it runs, its log, and the network"),
  STOPPING(Vote.GIVEN, Outlook.LASTS, "is stopping", "wait until it is back and ready"),
  /** A shutdown does not wait for such a node, whose own shutdown will see this one. */
  RESERVED(
      Vote.GIVEN,
      Outlook.HARMLESS,
      "was told just now that it may stop",
      "wait until it is back and ready, or for " + Reservations.LIFETIME.toSeconds() + " s"),
  DAMAGED(
      Vote.GIVEN, Outlook.MAY_PASS, "has a damaged state or a failing disk", "see `troupe status`"),
  FULL(Vote.GIVEN, Outlook.LASTS, "is short of disk space", "enlarge its volume, or add a node"),
  SILENT(
      Vote.GIVEN,
      Outlook.MAY_PASS,
      "does not say what its replicas are",
      "see in its log whether it has started the store, or is in a quarantine"),
  STOPPED(
      Vote.DELAYED,
      Outlook.MAY_PASS,
      "has replicas that do not run",
      "wait if it is starting, and otherwise see its log"),
  EMPTY(
      Vote.LOST,
      Outlook.LASTS,
      "has empty replicas, which do not count",
      "if its disk was lost and the store does not rebuild it by itself, run `troupe nodes replace"
          + " %1$s`; stop no other node"),
  /** {@link #EMPTY} as it is told while nothing says that a disk was lost. */
  NEW(
      Vote.LOST,
      Outlook.MAY_PASS,
      "has empty replicas, which do not count yet",
      "wait, and stop no other node"),
  LOST_LOG(
      Vote.LOST,
      Outlook.LASTS,
      "has lost its disk, and does not count in majorities",
      "unless the store rebuilds it by itself, run `troupe nodes replace %1$s`; stop no other"
          + " node"),
  OLD_COPY(
      Vote.LOST,
      Outlook.LASTS,
      "was started on a stale disk, and does not count in majorities",
      "run `troupe nodes replace %1$s`; stop no other node"),
  LACKS_STATE(
      Vote.DELAYED,
      Outlook.MAY_PASS,
      "waits to be rebuilt, as its state is damaged or incomplete",
      "stop no other node"),
  LEARNING(
      Vote.DELAYED,
      Outlook.MAY_PASS,
      "is receiving the state, and does not vote yet",
      "wait, and stop no other node"),
  /**
   * A filled node votes in the joint consensus that takes it in again. But each decision also needs
   * a majority of the voters without it, so with three replicas the group needs both other nodes.
   */
  BECOMING_VOTER(
      Vote.GIVEN,
      Outlook.MAY_PASS,
      "is becoming a voter, and its vote cannot replace that of another node yet",
      "wait, and stop no other node"),
  BEHIND(
      Vote.GIVEN,
      Outlook.PASSES,
      "has not caught up with the leaders",
      "wait, and check its disk and its network"),
  /** Two followers may each hear the leader, and not one another. */
  CUT_OFF(Vote.GIVEN, Outlook.PASSES, "is not reached by another voter", "check the network"),
  STARTING(Vote.GIVEN, Outlook.PASSES, "is starting", "wait until it is ready");

  /** Whether the group has the node's vote, as long as no node stops. */
  public enum Vote {
    GIVEN,
    /** The node runs and has its log, but does not vote at the moment. */
    DELAYED,
    LOST
  }

  /**
   * The effect of the trouble on the shutdown of another node. If no shard can move, a shutdown
   * also waits for the {@link SelfRepairs}.
   */
  public enum Outlook {
    /** The node counts. */
    HARMLESS,
    /** The shutdown waits for the node. */
    PASSES,
    /** The shutdown waits for the node, until the trouble has lasted for some seconds. */
    MAY_PASS,
    /** The shutdown must do without the node. */
    LASTS
  }

  private final Vote vote;
  private final Outlook outlook;
  private final String summary;
  private final String advice;

  Trouble(Vote vote, Outlook outlook, String summary, String advice) {
    this.vote = vote;
    this.outlook = outlook;
    this.summary = summary;
    this.advice = advice;
  }

  public Vote vote() {
    return vote;
  }

  public Outlook outlook() {
    return outlook;
  }

  /** Returns whether this is never a passing stage of a healthy start or move. */
  public boolean isCertain() {
    return this == LOST_LOG || this == OLD_COPY || this == LACKS_STATE || this == DAMAGED;
  }

  /** Returns whether a majority is out of the question that needs this replica. */
  boolean costsVote() {
    return vote != Vote.GIVEN;
  }

  /** Returns this without the advice for a lost disk, as all replicas are empty at first. */
  public Trouble ofNewReplica() {
    return this == EMPTY ? NEW : this;
  }

  /** Returns a line for the operator. */
  String of(NodeId node) {
    return findingOf(node).line();
  }

  Finding findingOf(NodeId node) {
    return code().of(List.of(node), "node " + node + " " + summary, advice.formatted(node));
  }

  private FindingCode code() {
    return switch (this) {
      case AWAY -> FindingCode.NODE_UNREACHABLE;
      case DAMAGED -> FindingCode.STATE_DAMAGED;
      case FULL -> FindingCode.DISK_LOW;
      case SILENT -> FindingCode.NODE_NOT_REPORTING;
      case STOPPED -> FindingCode.REPLICAS_STOPPED;
      case EMPTY, LOST_LOG -> FindingCode.DISK_LOST;
      case OLD_COPY -> FindingCode.OLD_COPY;
      case NEW, LACKS_STATE, LEARNING, BECOMING_VOTER -> FindingCode.REPLICAS_FILLING;
      case BEHIND -> FindingCode.REPLICAS_BEHIND;
      case CUT_OFF -> FindingCode.LINK_CUT;
      case STOPPING, RESERVED, STARTING -> FindingCode.OTHER; // these only hold up a stop
    };
  }

  /** Returns a short phrase that names some of the groups. */
  public static String some(List<GroupId> groups) {
    int named = Math.min(groups.size(), 3);
    return groups.subList(0, named).stream().map(GroupId::value).collect(Collectors.joining(", "))
        + (groups.size() > named ? " and " + (groups.size() - named) + " more" : "");
  }
}
