package io.troupe.actors.internal.node;

import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.internal.common.ByteBudget;
import io.troupe.actors.internal.group.ReplicaSettings;
import io.troupe.actors.internal.group.client.GroupHandle;
import io.troupe.actors.internal.wire.Addressee;
import io.troupe.actors.spi.HostedGroup;
import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.raft.Members;
import java.nio.file.Files;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import org.apache.pekko.Done;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The groups that this node has a replica of, or calls. A group keeps its handle when the node
 * changes from one to the other. Thread-safe.
 */
final class LocalGroups {
  private static final Logger LOG = LoggerFactory.getLogger(LocalGroups.class);

  private final GroupActors actors;
  private final Surroundings surroundings;
  private final ByteBudget requestBytes;
  private final PendingRequests pending;
  private final Map<GroupId, GroupHandle<?, ?, ?>> groups = new HashMap<>();
  private final Map<GroupId, GroupHandle<?, ?, ?>> withReplica = new ConcurrentSkipListMap<>();

  LocalGroups(
      GroupActors actors,
      Surroundings surroundings,
      ByteBudget requestBytes,
      PendingRequests pending) {
    this.actors = actors;
    this.surroundings = surroundings;
    this.requestBytes = requestBytes;
    this.pending = pending;
  }

  /** Starts a replica of one of Troupe's own groups, whose owner decides when it may begin. */
  <C, Q, R> HostedGroup<C, Q, R> start(
      RunningNode node, ReplicatedGroup<C, Q, R> group, GroupSettings settings) {
    return start(node, group, settings, () -> true);
  }

  synchronized <C, Q, R> HostedGroup<C, Q, R> start(
      RunningNode node,
      ReplicatedGroup<C, Q, R> group,
      GroupSettings settings,
      BooleanSupplier beginPermit) {
    requireNew(group.id());
    if (!settings.voters().contains(node.self()) && !hasReplica(node, group.id())) {
      LOG.info(
          "group {}: node {} is not one of the first members ({}); it calls them until it is made a"
              + " member",
          group.id(),
          node.self(),
          Members.of(settings.voters()));
    }
    GroupHandle<C, Q, R> handle =
        add(node, group, settings.replica(), replica(node, group, settings, beginPermit));
    withReplica.put(group.id(), handle);
    return handle;
  }

  synchronized <C, Q, R> HostedGroup<C, Q, R> call(
      RunningNode node, ReplicatedGroup<C, Q, R> group, GroupSettings settings) {
    requireNew(group.id());
    return add(node, group, settings.replica(), caller(node, group, settings));
  }

  /** Starts a replica of a group that was only called so far. */
  synchronized CompletionStage<Done> addReplica(
      RunningNode node, GroupId id, GroupSettings settings) {
    GroupHandle<?, ?, ?> group = known(id);
    GroupActors.Factory next = replica(node, group.description(), settings, () -> true);
    return end(node, group)
        .thenApply(ended -> {
          withReplica.put(id, group);
          return begin(node, group, next);
        });
  }

  /** Calls a group from now on, and keeps what its replica has stored here. */
  synchronized CompletionStage<Done> stopReplica(
      RunningNode node, GroupId id, GroupSettings settings) {
    GroupHandle<?, ?, ?> group = known(id);
    GroupActors.Factory next = caller(node, group.description(), settings);
    return end(node, group).thenApply(ended -> begin(node, group, next));
  }

  /** Calls a group from now on, and deletes what its replica has stored here. */
  synchronized CompletionStage<Done> deleteReplica(
      RunningNode node, GroupId id, GroupSettings settings) {
    GroupHandle<?, ?, ?> group = known(id);
    GroupActors.Factory next = caller(node, group.description(), settings);
    return group
        .retire(settings.voters())
        .thenCompose(retired -> end(node, group))
        .thenCompose(ended -> {
          begin(node, group, next);
          return node.isGuest()
              ? CompletableFuture.completedStage(ended)
              : delete(node, group.description());
        });
  }

  /** Returns whether a replica was started here, now or before a restart, and not deleted. */
  synchronized boolean hasReplica(RunningNode node, GroupId group) {
    return Files.isDirectory(GroupActors.snapshotsOf(node, group));
  }

  /** Stops a group on this node, and keeps what it has stored. */
  synchronized CompletionStage<Done> close(RunningNode node, GroupId id) {
    GroupHandle<?, ?, ?> group = known(id);
    return end(node, group)
        .thenApply(done -> {
          closed(group);
          return done;
        });
  }

  private synchronized void closed(GroupHandle<?, ?, ?> group) {
    groups.remove(group.id(), group);
    pending.end(group.callers(), "the group was closed on this node");
  }

  /** Returns all groups, sorted by name. */
  synchronized List<GroupHandle<?, ?, ?>> all() {
    return groups.values().stream()
        .sorted(Comparator.comparing(group -> group.id().value()))
        .toList();
  }

  /** Returns a view of the groups that are not only called, sorted by name. */
  Collection<GroupHandle<?, ?, ?>> withReplica() {
    return withReplica.values();
  }

  private GroupActors.Factory replica(
      RunningNode node,
      ReplicatedGroup<?, ?, ?> group,
      GroupSettings settings,
      BooleanSupplier beginPermit) {
    return actors.replica(
        node, group, Members.of(settings.voters()), beginPermit, settings.replica());
  }

  private GroupActors.Factory caller(
      RunningNode node, ReplicatedGroup<?, ?, ?> group, GroupSettings settings) {
    settings.requireNoVoter(group.id(), node.self());
    return actors.caller(node, group, settings.voters(), settings.replica());
  }

  private <C, Q, R> GroupHandle<C, Q, R> add(
      RunningNode node,
      ReplicatedGroup<C, Q, R> group,
      ReplicaSettings replicaSettings,
      GroupActors.Factory factory) {
    GroupHandle<C, Q, R> handle =
        new GroupHandle<>(group, replicaSettings, requestBytes, surroundings);
    groups.put(group.id(), handle);
    pending.register(handle.callers());
    begin(node, handle, factory);
    return handle;
  }

  private Done begin(RunningNode node, GroupHandle<?, ?, ?> handle, GroupActors.Factory factory) {
    Addressee id = Addressee.group(handle.id());
    node.actor()
        .tell(
            new NodeCommand.Start(
                id,
                (gateway, supervisor) ->
                    List.of(handle.child(factory.behavior(handle.users(), gateway, supervisor)))));
    return Done.getInstance();
  }

  /** Stops the actors of a group on this node; its handle can get others. */
  private CompletionStage<Done> end(RunningNode node, GroupHandle<?, ?, ?> group) {
    return group
        .handOver(Optional.empty())
        .thenCompose(handedOver -> {
          CompletableFuture<Done> done = new CompletableFuture<>();
          node.actor().tell(new NodeCommand.End(Addressee.group(group.id()), done));
          return done;
        })
        .thenApply(done -> {
          withReplica.remove(group.id());
          group.replaced();
          return done;
        });
  }

  private static CompletionStage<Done> delete(RunningNode node, ReplicatedGroup<?, ?, ?> group) {
    CompletableFuture<Done> done = new CompletableFuture<>();
    node.actor().tell(new NodeCommand.Delete(GroupActors.deletion(node, group, done)));
    return done;
  }

  private GroupHandle<?, ?, ?> known(GroupId id) {
    GroupHandle<?, ?, ?> group = groups.get(id);
    if (group == null) {
      throw new IllegalStateException("group " + id + " is not started on this node");
    }
    return group;
  }

  private void requireNew(GroupId group) {
    if (groups.containsKey(group)) {
      throw new IllegalStateException("group " + group + " is already started on this node");
    }
  }
}
