package io.troupe.actors.internal.node;

import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.internal.common.ByteBudget;
import io.troupe.actors.internal.common.SupervisorCommand;
import io.troupe.actors.internal.group.Deadlines;
import io.troupe.actors.internal.group.ElectionStagger;
import io.troupe.actors.internal.group.FramePacer;
import io.troupe.actors.internal.group.GroupContext;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.ReplicaSettings;
import io.troupe.actors.internal.group.ReplicaStorage;
import io.troupe.actors.internal.group.client.GuestActor;
import io.troupe.actors.internal.group.client.LeadershipUsers;
import io.troupe.actors.internal.group.log.LogBudget;
import io.troupe.actors.internal.group.replica.NodeResources;
import io.troupe.actors.internal.group.replica.ReplicaActor;
import io.troupe.actors.internal.group.replica.ReplicaDeletion;
import io.troupe.actors.internal.group.snapshot.CatchUpPermits;
import io.troupe.actors.internal.transport.BulkRoad;
import io.troupe.actors.internal.transport.Gateway;
import io.troupe.actors.spi.CopyProgress;
import io.troupe.actors.spi.LogRoom;
import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.WriteLatencies;
import io.troupe.protocols.support.Promises;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Scheduler;

/**
 * Creates the actor of a group on this node: a replica, or one that calls other nodes' replicas.
 * All replicas of the node share the memory for their logs, its budgets, and one queue of
 * deadlines.
 */
final class GroupActors {
  /** The directory in the data directory that has one for each replica. */
  static final String SNAPSHOTS = "snapshots";

  /** Creates the actor that the supervisor starts for a group, and starts again after a failure. */
  interface Factory {
    Behavior<ReplicaCommand> behavior(
        LeadershipUsers users, Gateway gateway, ActorRef<SupervisorCommand> supervisor);
  }

  private final Surroundings surroundings;
  private final NodeResources resources;

  GroupActors(
      TroupeSettings settings,
      Surroundings surroundings,
      Scheduler scheduler,
      FramePacer.Timer timer,
      BulkRoad bulk) {
    this.surroundings = surroundings;
    BudgetSettings budget = settings.budget();
    this.resources =
        new NodeResources(
            new LogBudget(
                budget.logBytes(), budget.heap(), budget.journalBytes(), budget.journalEvents()),
            new ByteBudget(budget.snapshotBytes()),
            new CatchUpPermits(surroundings::nanoTime),
            bulk,
            new Deadlines(scheduler, surroundings::nanoTime),
            new ElectionStagger(surroundings.nanoTime()),
            new FramePacer(
                timer, surroundings::nanoTime, surroundings.batchInterval(FramePacer.MAX_INTERVAL)),
            new WriteLatencies());
  }

  Optional<CopyProgress> copyProgress() {
    return resources.catchUps().progress();
  }

  void setLogRoom(LogRoom room) {
    resources.logs().setRoom(room);
  }

  Factory replica(
      RunningNode node,
      ReplicatedGroup<?, ?, ?> group,
      Members configured,
      BooleanSupplier beginPermit,
      ReplicaSettings replicaSettings) {
    ReplicaStorage storage = storageOf(node, group.id());
    AtomicReference<LogPosition> copyNeeded = new AtomicReference<>(LogPosition.ORIGIN);
    return (users, gateway, supervisor) ->
        ReplicaActor.create(
            new ReplicaActor.Setup(
                new GroupContext(group.id(), node.self(), replicaSettings, surroundings),
                untyped(group),
                configured,
                beginPermit,
                storage,
                resources,
                node.staleDisks(),
                node.incarnations(),
                replicaSettings.leases() ? node.support() : Promises.NONE,
                copyNeeded,
                new ReplicaActor.Neighbors(users, gateway, supervisor)));
  }

  Factory caller(
      RunningNode node,
      ReplicatedGroup<?, ?, ?> group,
      List<NodeId> members,
      ReplicaSettings settingsHere) {
    return (users, gateway, supervisor) ->
        GuestActor.create(
            new GuestActor.Setup(
                new GroupContext(group.id(), node.self(), settingsHere, surroundings),
                members,
                untyped(group).queries(),
                resources.deadlines(),
                users::leaderChanged,
                gateway));
  }

  /** Returns what deletes all that a replica has stored on this node. */
  static ReplicaDeletion.Setup deletion(
      RunningNode node, ReplicatedGroup<?, ?, ?> group, CompletableFuture<Done> done) {
    return new ReplicaDeletion.Setup(untyped(group), storageOf(node, group.id()), done);
  }

  private static ReplicaStorage storageOf(RunningNode node, GroupId group) {
    return ReplicaStorage.of(group, node.self(), node.journal().plugin(), snapshotsOf(node, group));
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
