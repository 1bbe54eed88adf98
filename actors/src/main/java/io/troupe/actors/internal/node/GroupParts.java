package io.troupe.actors.internal.node;

import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.internal.common.ByteBudget;
import io.troupe.actors.internal.common.JournalPlugin;
import io.troupe.actors.internal.common.SupervisorCommand;
import io.troupe.actors.internal.group.Deadlines;
import io.troupe.actors.internal.group.ElectionStagger;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.ReplicaSettings;
import io.troupe.actors.internal.group.client.GuestActor;
import io.troupe.actors.internal.group.client.LeadershipUsers;
import io.troupe.actors.internal.group.log.JournalQueue;
import io.troupe.actors.internal.group.log.LogBudget;
import io.troupe.actors.internal.group.log.LogMemory;
import io.troupe.actors.internal.group.replica.ReplicaActor;
import io.troupe.actors.internal.group.replica.ReplicaEraser;
import io.troupe.actors.internal.group.snapshot.CatchUpPermits;
import io.troupe.actors.internal.transport.GatewayCommand;
import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.support.Promises;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Scheduler;

/**
 * Makes a node's part in a group: a replica, or an actor that calls the replicas of other nodes.
 * All replicas of the node share the memory for their logs, its budgets, and one queue of
 * deadlines.
 */
final class GroupParts {
  /** The directory in the data directory that has one for each replica. */
  static final String SNAPSHOTS = "snapshots";

  /** The logs of all replicas take at most this part of the heap. */
  private static final int SHARE_OF_LOGS = 16;

  /** The actor that a keeper starts for a group, and starts again after a failure. */
  interface Part {
    Behavior<ReplicaCommand> behavior(
        LeadershipUsers users,
        ActorRef<GatewayCommand> gateway,
        ActorRef<SupervisorCommand> keeper);
  }

  private final Surroundings surroundings;
  private final LogBudget logBudget;
  private final JournalQueue journalQueue;
  private final ByteBudget snapshotBudget;
  private final Deadlines deadlines;
  private final ElectionStagger stagger;
  private final CatchUpPermits refills = new CatchUpPermits();
  private final LogMemory logMemory =
      new LogMemory(Runtime.getRuntime().maxMemory() / SHARE_OF_LOGS);

  GroupParts(TroupeSettings settings, Surroundings surroundings, Scheduler scheduler) {
    this.deadlines = new Deadlines(scheduler, surroundings::nanoTime);
    this.stagger = new ElectionStagger(surroundings.nanoTime());
    this.surroundings = surroundings;
    BudgetSettings budget = settings.budget();
    this.logBudget = new LogBudget(budget.logBytes());
    this.snapshotBudget = new ByteBudget(budget.snapshotBytes());
    this.journalQueue = new JournalQueue(budget.journalBytes(), budget.journalEvents());
  }

  Part replica(
      RunningNode node,
      ReplicatedGroup<?, ?, ?> group,
      Members configured,
      ReplicaSettings replicaSettings) {
    JournalPlugin journal = node.journal().plugin();
    return (users, gateway, keeper) ->
        ReplicaActor.create(
            new ReplicaActor.Setup(
                untyped(group),
                node.self(),
                configured,
                replicaSettings,
                journal,
                snapshotsOf(node, group.id()),
                surroundings,
                users,
                refills,
                logMemory,
                logBudget,
                journalQueue,
                snapshotBudget,
                deadlines,
                stagger,
                replicaSettings.leases() ? node.support() : Promises.NONE,
                gateway,
                keeper));
  }

  Part caller(
      RunningNode node,
      ReplicatedGroup<?, ?, ?> group,
      List<NodeId> members,
      ReplicaSettings settingsHere) {
    return (users, gateway, keeper) ->
        GuestActor.create(
            new GuestActor.Setup(
                group.id(),
                node.self(),
                members,
                settingsHere,
                untyped(group).queries(),
                surroundings,
                deadlines,
                users::leaderChanged,
                gateway));
  }

  /** Returns what deletes all that a replica has stored on this node. */
  static ReplicaEraser.Setup eraser(
      RunningNode node, ReplicatedGroup<?, ?, ?> group, CompletableFuture<Done> done) {
    return new ReplicaEraser.Setup(
        untyped(group),
        ReplicaActor.persistenceId(group.id(), node.self()),
        node.journal().plugin(),
        snapshotsOf(node, group.id()),
        done);
  }

  /** Returns the directory of a replica's snapshots, which exists as long as the replica does. */
  static Path snapshotsOf(RunningNode node, GroupId group) {
    return node.directory().resolve(SNAPSHOTS).resolve(group.value());
  }

  /** Inside, values are what the group's own codecs and machine make of them. */
  @SuppressWarnings("unchecked")
  private static ReplicatedGroup<Object, Object, Object> untyped(ReplicatedGroup<?, ?, ?> group) {
    return (ReplicatedGroup<Object, Object, Object>) group;
  }
}
