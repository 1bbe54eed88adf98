package io.troupe.sharding.internal.admin;

import io.troupe.actors.GroupStatus;
import io.troupe.actors.MembersChangeException;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.RoleKind;
import io.troupe.sharding.internal.base.Majority;
import io.troupe.sharding.internal.cluster.health.SurvivorLogs;
import io.troupe.sharding.internal.cluster.replica.LocalReplica;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers this node's replica of one group, if that has no majority among the survivors.
 *
 * <p>Three guards keep a group from being continued twice: only the first survivor that holds it
 * may do so, only after it has asked the others in vain, and only if no survivor has continued the
 * group without it. And no replica is deleted before a leader on another node has answered, so the
 * last copy of a group is never lost.
 */
final class GroupRecovery {
  private static final Logger LOG = LoggerFactory.getLogger(GroupRecovery.class);

  private final LocalReplica<?, ?, ?> replica;
  private final List<NodeId> survivors;
  private final List<NodeId> holders;
  private final List<NodeId> nextHolders;
  private final NodeId first;
  private final Supplier<CompletionStage<?>> read;

  /** Is replaced only while it leaves open whether the group can elect a leader. */
  private volatile SurvivorLogs logs;

  /** Whether an attempt has found the group without a majority. */
  private volatile boolean wasLost;

  private volatile boolean lacksState;

  /**
   * @param holders the nodes of the group in the placement
   * @param nextHolders the nodes that it is moving to, if any
   * @param first the survivor that continues the group
   * @param logs may show that the group has no majority, whatever the placement says
   * @param read reads linearizably from the group, and fails without an answer
   */
  GroupRecovery(
      LocalReplica<?, ?, ?> replica,
      List<NodeId> survivors,
      List<NodeId> holders,
      List<NodeId> nextHolders,
      NodeId first,
      SurvivorLogs logs,
      Supplier<CompletionStage<?>> read) {
    this.replica = replica;
    this.survivors = survivors;
    this.holders = holders;
    this.nextHolders = nextHolders;
    this.first = first;
    this.logs = logs;
    this.read = read;
  }

  /** Makes one attempt, and returns whether there was anything to recover. */
  CompletionStage<Boolean> attempt() {
    boolean mayBeLost =
        isLostByLogs() || isLostByPlacement() || (!awaited().isEmpty() && !replica.isStopped());
    if (!mayBeLost || replica.isAbsent()) {
      return CompletableFuture.completedStage(wasLost);
    }
    return replica
        .group()
        .status()
        .exceptionally(stopped -> {
          throw refusal("the replica on this node does not run: " + stopped.getMessage());
        })
        .thenCompose(this::recover)
        .thenApply(done -> wasLost);
  }

  private boolean isLostByLogs() {
    return logs.cannotElectLeader(replica.group().id());
  }

  private boolean isLostByPlacement() {
    return !hasMajority(holders) || (!nextHolders.isEmpty() && !hasMajority(nextHolders));
  }

  private List<NodeId> awaited() {
    return logs.awaitedFor(replica.group().id());
  }

  /** Returns whether this node is to continue the group, and has no state from which it could. */
  boolean isInVain() {
    return lacksState;
  }

  private CompletionStage<Boolean> recover(GroupStatus status) {
    Members members = status.members();
    if (status.role() == RoleKind.LEADER && !hasMajority(members.voters())) {
      // A read would prove nothing, as this replica may answer it under its lease.
      throw refusal("this node has not stepped down as its leader yet: ask again");
    } else if (status.leader().isPresent()) {
      return read.get().thenApply(isServed -> false);
    } else if (status.lastIndex() == 0 && !holders.contains(status.node())) {
      return CompletableFuture.completedStage(false); // it will follow whoever continues the group
    } else if (!isLostByLogs() && (!isLostByPlacement() || canElectLeader(status))) {
      return awaited().isEmpty() ? CompletableFuture.completedStage(false) : askAgain();
    }
    wasLost = true;
    List<NodeId> others =
        Stream.of(holders, nextHolders, members.all())
            .flatMap(List::stream)
            .filter(node -> survivors.contains(node) && !node.equals(status.node()))
            .distinct()
            .toList();
    CompletionStage<Boolean> isDeleted =
        others.isEmpty()
            ? CompletableFuture.completedStage(false)
            : replica.deleteIfServedBy(others, holders, read);
    return isDeleted.thenCompose(deleted -> deleted ? followOther() : continueAlone(status));
  }

  /** A replica that was passed over would never follow the survivor that continues its group. */
  private CompletionStage<Boolean> askAgain() {
    List<NodeId> silent = awaited();
    return logs.next()
        .thenApply(later -> {
          logs = later;
          throw refusal(
              "it has no leader, and its replicas on %s do not run: see their logs, and ask again"
                  .formatted(silent));
        });
  }

  /** A replica that has learnt no commit since its start reports the members of an earlier time. */
  private boolean canElectLeader(GroupStatus status) {
    Members members = status.members();
    if (status.commitIndex() <= status.snapshotIndex()) {
      return hasMajority(holders);
    }
    return hasMajority(members.voters())
        && (members.stage() != Members.Stage.JOINT || hasMajority(members.next()));
  }

  private CompletionStage<Boolean> followOther() {
    LOG.warn(
        "group {}: another node continues it, so the replica on this node was deleted",
        replica.group().id());
    return CompletableFuture.completedStage(true);
  }

  private CompletionStage<Boolean> continueAlone(GroupStatus status) {
    if (!first.equals(status.node())) {
      throw refusal("it is to be continued by " + first + ": call recover there first");
    }
    Optional<NodeId> later = logs.continuedBy(replica.group().id());
    if (later.isPresent()) {
      throw refusal(
          ("%s has continued it since this node had it, and does not answer: ask again, or name"
                  + " that node first")
              .formatted(later.get()));
    }
    lacksState = status.lacksState();
    return replica
        .group()
        .goOnAlone()
        .thenApply(members -> {
          LOG.warn(
              "group {}: this node continues it alone, from entry {} in term {}. Writes that"
                  + " only other nodes had are lost",
              status.group(),
              status.lastIndex(),
              status.term());
          return true;
        });
  }

  private boolean hasMajority(List<NodeId> voters) {
    return Majority.of(voters, survivors::contains);
  }

  private MembersChangeException refusal(String why) {
    return new MembersChangeException.Refused("group " + replica.group().id() + ": " + why);
  }
}
