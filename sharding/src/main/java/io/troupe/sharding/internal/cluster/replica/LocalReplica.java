package io.troupe.sharding.internal.cluster.replica;

import io.troupe.actors.GroupStatus;
import io.troupe.actors.MembersChangeException;
import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.GroupOptions;
import io.troupe.actors.spi.HostedGroup;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.Stages;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.RoleKind;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's replica of one group, which may or may not exist. It is started when the group needs
 * it, and deleted once the group has done without it; while there is none, the node calls the
 * members. Every step is harmless to repeat, and one that fails is made again at the next call.
 * Thread-safe.
 */
public final class LocalReplica<C, Q, R> {
  private static final Logger LOG = LoggerFactory.getLogger(LocalReplica.class);

  /** The past of a group, as far as this node knows it at its start. */
  public enum Past {
    /** Nothing, so its members may begin it. */
    NONE,
    /** Its present members have begun it. */
    BEGUN,
    /** It may have had other members. */
    MOVED
  }

  /** The actors that run on this node for the group. */
  private sealed interface State {}

  private record Running() implements State {}

  private record Calling(List<NodeId> members) implements State {}

  /** A change has failed halfway, so the next one is made whatever it is. */
  private record Uncertain() implements State {}

  private record Changing() implements State {}

  private final ReplicaHost host;
  private final NodeId self;
  private final GroupOptions options;
  private final HostedGroup<C, Q, R> group;
  private final AtomicReference<State> state;
  private volatile @Nullable NodeId leader;

  /** Whether the replica has stopped for good, and this node has not turned to the others yet. */
  private volatile boolean hasFailed;

  private volatile boolean isStopped;
  private volatile IntSupplier stateLosses = () -> 0;

  /** The number of such losses when the last deletion began. */
  private volatile int lossesAtDeletion = Integer.MAX_VALUE;

  private LocalReplica(
      ReplicaHost host,
      NodeId self,
      GroupOptions options,
      HostedGroup<C, Q, R> group,
      State state) {
    this.host = host;
    this.self = self;
    this.options = options;
    this.group = group;
    this.state = new AtomicReference<>(state);
    group.watchLeader(now -> leader = now.leader().orElse(null));
    group.failure().whenComplete((never, cause) -> hasFailed = true);
  }

  /**
   * Starts a replica if this node is a member or has stored anything for the group, since only the
   * group can tell whether that is still needed. Otherwise calls the members.
   *
   * @param hasState whether the state machine has data on this node
   */
  public static <C, Q, R> LocalReplica<C, Q, R> open(
      ReplicaHost host,
      ReplicatedGroup<C, Q, R> description,
      GroupOptions options,
      List<NodeId> members,
      Past past,
      boolean hasState) {
    NodeId self = host.self().orElseThrow();
    if (!members.contains(self) && !hasState && !host.hasReplica(description.id())) {
      HostedGroup<C, Q, R> called = host.call(description, options, members);
      return new LocalReplica<>(host, self, options, called, new Calling(members));
    }
    HostedGroup<C, Q, R> started =
        switch (past) {
          case NONE -> host.start(description, options, members);
          case BEGUN -> host.resume(description, options, members);
          case MOVED -> host.join(description, options, members);
        };
    if (past == Past.NONE && members.get(0).equals(self)) {
      started.offerLeadership(self); // saves a new group one election timeout
    }
    return new LocalReplica<>(host, self, options, started, new Running());
  }

  /**
   * Has a deleted replica deleted again whenever the state machine's storage has lost its newest
   * changes, as the deletion may have been among them.
   *
   * @param losses counts these losses
   */
  public void deleteAgainAfter(IntSupplier losses) {
    stateLosses = losses;
  }

  /** Returns whether the state of a deleted replica may be back, until the next update. */
  public boolean mayHaveLostDeletion() {
    return stateLosses.getAsInt() > lossesAtDeletion && isAbsent();
  }

  /** Returns the handle, which stays the same with and without a replica. */
  public HostedGroup<C, Q, R> group() {
    return group;
  }

  /** Returns whether this node has no replica, and is not starting one. */
  public boolean isAbsent() {
    return state.get() instanceof Calling;
  }

  /** Returns whether the replica is started. */
  public boolean exists() {
    return state.get() instanceof Running;
  }

  /**
   * Returns whether this node leads the group, and so is the one to {@linkplain #moveTo move} it.
   */
  public boolean leads() {
    return self.equals(leader) && !(state.get() instanceof Changing);
  }

  /**
   * Starts or deletes the replica if need be, or has this node call other members. Returns at once.
   *
   * @param isNeeded whether this node is a member, or shall become one
   * @param members the members now
   */
  public void update(boolean isNeeded, List<NodeId> members) {
    State before = Objects.requireNonNull(state.get());
    State wanted = isNeeded ? new Running() : new Calling(members);
    if (before instanceof Changing
        || isStopped
        || (wanted.equals(before) && !mayHaveLostDeletion())
        || (!isNeeded && leads())
        || !state.compareAndSet(before, new Changing())) {
      return;
    }
    change(isNeeded, members)
        .whenComplete((done, failure) -> state.set(after(before, wanted, failure)));
  }

  /**
   * Has this node call the other members if its replica has stopped for good. Returns at once. The
   * replica cannot say whether its group still counts on it, so all that it has stored stays.
   */
  public void callOthersIfStopped(List<NodeId> members) {
    State before = state.get();
    if (!hasFailed || !(before instanceof Running)) {
      return;
    }
    List<NodeId> others = members.stream().filter(node -> !node.equals(self)).toList();
    if (!others.isEmpty() && state.compareAndSet(before, new Changing())) {
      hasFailed = false;
      isStopped = true;
      host.stopReplica(group.id(), options, others)
          .whenComplete((done, failure) -> {
            hasFailed = failure != null;
            state.set(before);
          });
    }
  }

  /** Returns whether this node calls the others in place of a replica that has stopped for good. */
  public boolean isStopped() {
    return isStopped;
  }

  private CompletionStage<Done> change(boolean isNeeded, List<NodeId> members) {
    if (!isNeeded) {
      lossesAtDeletion = stateLosses.getAsInt();
    }
    try {
      return isNeeded
          ? host.addReplica(group.id(), options, members)
          : host.deleteReplica(group.id(), options, members);
    } catch (TroupeConfigurationException unusable) {
      return CompletableFuture.failedStage(unusable);
    }
  }

  private State after(State before, State wanted, @Nullable Throwable failure) {
    Throwable cause = failure == null ? null : Stages.causeOf(failure);
    if (cause == null) {
      return wanted;
    } else if (cause instanceof MembersChangeException) {
      return before; // the group may still count on the replica
    }
    LOG.warn(
        "group {}: the replica on this node could not be {}; this is tried again",
        group.id(),
        wanted instanceof Running ? "started" : "deleted",
        cause);
    return new Uncertain();
  }

  /**
   * Deletes a replica whose group has lost its majority, if another node has continued the group
   * since. Such a replica does not hear the new leader, so it is stopped while this node asks. If
   * no leader answers, it is started again as it was.
   *
   * @param others the nodes to ask, without this one
   * @param members the members in the placement
   * @param read reads linearizably from the group, and fails without an answer
   * @return whether the replica was deleted
   */
  public CompletionStage<Boolean> deleteIfServedBy(
      List<NodeId> others, List<NodeId> members, Supplier<CompletionStage<?>> read) {
    State before = state.get();
    if (!(before instanceof Running) || !state.compareAndSet(before, new Changing())) {
      return CompletableFuture.failedStage(
          new MembersChangeException.Refused(
              "group " + group.id() + ": the replica on this node is being started or deleted"));
    }
    return host.stopReplica(group.id(), options, others)
        .thenCompose(stopped -> read.get().handle((answer, failure) -> failure == null))
        .thenCompose(isServed ->
            (isServed ? change(false, others) : change(true, members)).thenApply(done -> isServed))
        .whenComplete((isDeleted, failure) -> {
          isStopped = false;
          if (failure != null) {
            state.set(new Uncertain());
          } else {
            state.set(isDeleted ? new Calling(others) : before);
          }
        });
  }

  /**
   * Returns true only if exactly these nodes are the voters, and no change is under way. Sends no
   * message, and so returns false unless the replica is at rest.
   */
  public boolean restsOn(List<NodeId> nodes) {
    Set<NodeId> wanted = Set.copyOf(nodes);
    return group
        .unchangedReport()
        .filter(report -> Set.copyOf(report.next()).equals(wanted))
        .filter(report -> report.majorities().stream().map(Set::copyOf).allMatch(wanted::equals))
        .isPresent();
  }

  /**
   * Asks the group to change its members to {@code target}, if this node leads and that change has
   * not begun.
   *
   * @param status of this replica, just now
   * @return whether this node leads, and the group has exactly these members
   */
  public boolean moveTo(List<NodeId> target, GroupStatus status) {
    if (status.role() != RoleKind.LEADER) {
      return false;
    } else if (Set.copyOf(status.members().next()).equals(Set.copyOf(target))) {
      return status.members().stage() == Members.Stage.SETTLED;
    }
    group
        .changeMembers(status.members().next(), target)
        .whenComplete((members, failure) ->
            LOG.debug("group {}: asked to move to {}: {}", group.id(), target, members, failure));
    return false;
  }
}
