package io.troupe.sharding.internal.cluster.health;

import io.troupe.actors.spi.ReplicaReport;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One group, as its replicas reported it. Its voters are those that the group itself goes by, which
 * differ from the placement during a move and after a recovery. Immutable.
 */
public final class GroupView {
  private final GroupId id;
  private final List<NodeId> holders;
  private final List<NodeId> target;
  private final Map<NodeId, ReplicaReport> replicas;
  private final List<NodeId> damaged;
  private final List<NodeId> silent;
  private final @Nullable NodeId leader;
  private final boolean isLed;
  private final long committedIndex;

  /** The leader's report, or else that of the replica with the newest log. */
  private final @Nullable ReplicaReport newest;

  /**
   * @param holders the group's nodes in the placement; none for a group of the application
   * @param target the nodes that it is moving to, or its holders
   * @param damaged the nodes that do not know their state of it to be whole
   * @param silent the nodes of the store that sent no report
   */
  GroupView(
      GroupId id,
      List<NodeId> holders,
      List<NodeId> target,
      Map<NodeId, ReplicaReport> replicas,
      List<NodeId> damaged,
      List<NodeId> silent) {
    this.id = id;
    this.damaged = damaged;
    this.silent = silent;
    this.holders = holders;
    this.target = target;
    this.replicas = replicas;
    NodeId leading = null;
    long leadingTerm = -1;
    boolean knowsLeader = false;
    long committed = 0;
    for (Map.Entry<NodeId, ReplicaReport> each : replicas.entrySet()) {
      ReplicaReport replica = each.getValue();
      knowsLeader |= replica.leader().isPresent();
      committed = Math.max(committed, replica.storedIndex());
      if (each.getKey().equals(replica.leader().orElse(null)) && replica.term() > leadingTerm) {
        leading = each.getKey();
        leadingTerm = replica.term();
      }
    }
    this.leader = leading;
    this.isLed = knowsLeader;
    this.committedIndex = committed;
    this.newest =
        leader != null
            ? replicas.get(leader)
            : replicas.entrySet().stream()
                .filter(each -> holders.isEmpty() || holders.contains(each.getKey()))
                .map(Map.Entry::getValue)
                .filter(replica -> replica.condition() != ReplicaReport.Condition.EMPTY)
                .max(
                    Comparator.comparingLong(ReplicaReport::term)
                        .thenComparingLong(ReplicaReport::storedIndex))
                .orElse(null);
  }

  public GroupId id() {
    return id;
  }

  public List<NodeId> holders() {
    return holders;
  }

  /** Returns whether this is a group of the application, which the placement does not know. */
  boolean isOfApplication() {
    return holders.isEmpty();
  }

  public List<NodeId> target() {
    return target;
  }

  /** Returns the node that says that it leads. */
  public Optional<NodeId> leader() {
    return Optional.ofNullable(leader);
  }

  /** Returns whether any replica knows a leader, which may be on a node that was not asked. */
  boolean isLed() {
    return isLed;
  }

  /** Returns whether holders have reported, and no replica knows a leader. */
  boolean isLeaderless() {
    return !isLed() && holders.stream().anyMatch(replicas::containsKey);
  }

  Optional<ReplicaReport> replica(NodeId node) {
    return Optional.ofNullable(replicas.get(node));
  }

  boolean isDamagedOn(NodeId node) {
    return damaged.contains(node);
  }

  /** Returns whether each holder has reported an empty replica, and no other node has entries. */
  boolean isEmptyEverywhere() {
    return holders.stream().allMatch(replicas::containsKey) && !hasEntries();
  }

  /** Returns whether any node has reported a replica that is not empty. */
  boolean hasEntries() {
    return replicas.values().stream()
        .anyMatch(it -> it.condition() != ReplicaReport.Condition.EMPTY);
  }

  /** Returns the sets of voters of which each decision needs a majority. */
  public List<List<NodeId>> majorities() {
    if (newest != null) {
      return newest.majorities();
    }
    return holders.isEmpty() ? List.of() : List.of(holders);
  }

  /**
   * Returns the nodes on which the group may depend. A voter need not be a holder: during a move,
   * and in reports that are older than the placement. If no log names the voters, any node of the
   * move may be one.
   */
  List<NodeId> holdersAndVoters() {
    Stream<NodeId> voters =
        newest == null ? target.stream() : majorities().stream().flatMap(List::stream);
    return Stream.concat(holders.stream(), voters.filter(this::mayHaveReplica)).distinct().toList();
  }

  /**
   * Without a leader, the newest log may have missed a move. It then names a voter that has deleted
   * its replica or has left the store, and to wait for that voter would never end.
   */
  private boolean mayHaveReplica(NodeId voter) {
    return isLed || replicas.containsKey(voter) || target.contains(voter) || silent.contains(voter);
  }

  /** Returns the voters after the change of members that is under way, or the present ones. */
  List<NodeId> next() {
    return newest == null ? holders : newest.next();
  }

  /** Returns the sets of voters that decide now or after the present move, and {@code further}. */
  public List<List<NodeId>> setsOfVoters(List<List<NodeId>> further) {
    return Stream.of(majorities(), List.of(next(), target), further)
        .flatMap(List::stream)
        .filter(voters -> !voters.isEmpty())
        .distinct()
        .toList();
  }

  public boolean isVoter(NodeId node) {
    for (List<NodeId> voters : majorities()) {
      if (voters.contains(node)) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the placement has a node hold this group, and go on holding it. */
  boolean staysOn(NodeId node) {
    return holders.contains(node) && target.contains(node);
  }

  long committedIndex() {
    return committedIndex;
  }

  /** Returns why the group cannot rely on a node that has reported, apart from any lag. */
  Optional<Trouble> trouble(NodeId node) {
    ReplicaReport replica = replicas.get(node);
    if (replica == null) {
      return Optional.of(Trouble.STOPPED);
    } else if (!isVoter(node)) {
      return Optional.of(Trouble.LEARNING);
    }
    return switch (replica.condition()) {
      case COUNTS -> isBecomingVoter(node) ? Optional.of(Trouble.BECOMING_VOTER) : Optional.empty();
      case EMPTY -> Optional.of(Trouble.EMPTY);
      case LOST_LOG -> Optional.of(Trouble.LOST_LOG);
      case OLD_COPY -> Optional.of(Trouble.OLD_COPY);
      case LACKS_STATE -> Optional.of(Trouble.LACKS_STATE);
      case NO_VOTER -> Optional.of(Trouble.LEARNING);
    };
  }

  /** Returns whether the change under way takes a holder in again. A move adds no holder. */
  private boolean isBecomingVoter(NodeId node) {
    for (List<NodeId> voters : majorities()) {
      if (!voters.contains(node)) {
        return staysOn(node) && next().contains(node);
      }
    }
    return false;
  }

  /** Returns whether a node's replica follows the leader, and has stored and applied its log. */
  boolean hasCaughtUp(NodeId node, long index) {
    ReplicaReport replica = replicas.get(node);
    return replica != null
        && replica.leader().isPresent()
        && (leader == null
            || (replica.leader().equals(leader())
                && replica.term() == Objects.requireNonNull(newest).term()))
        && replica.storedIndex() >= index
        && replica.keepsUp();
  }
}
