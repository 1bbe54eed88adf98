package io.troupe.sharding.internal.admin;

import io.troupe.actors.MembersChangeException;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Backup;
import io.troupe.sharding.Progress;
import io.troupe.sharding.ShardingStatus;
import io.troupe.sharding.internal.common.ShardingDispatcher;
import io.troupe.sharding.internal.data.backup.BackupModule;
import io.troupe.sharding.internal.data.backup.NodeBackups;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.ring.Placement;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;

/** Runs an operator's procedures once this node knows the placement. Thread-safe. */
public final class Operations {
  private final StoreNode store;
  private final NodeBackups backups;
  private final Predicate<NodeId> isReachable;
  private final Attempts attempts;

  public Operations(ActorSystem<?> system, StoreNode store) {
    ReplicaHost host = ReplicaHost.get(system);
    this.store = store;
    this.backups = BackupModule.backupsOf(system);
    this.isReachable = host::isReachable;
    this.attempts =
        new Attempts(
            host.surroundings()::nanoTime,
            host.scheduler(),
            system.dispatchers().lookup(ShardingDispatcher.SELECTOR));
  }

  public CompletionStage<ShardingStatus> status() {
    return store
        .shards()
        .placed()
        .thenCompose(shards -> StatusQuery.run(store, shards.all(), isReachable));
  }

  public CompletionStage<AdminResult<Placement>> drain(NodeId node) {
    return whenPlaced(
        shards -> Attempts.once(() -> Draining.drain(store.ring().client(), node, isReachable)));
  }

  public CompletionStage<AdminResult<Placement>> admit(NodeId node) {
    return whenPlaced(shards -> Attempts.once(() -> store.ring().client().admit(node)));
  }

  public CompletionStage<AdminResult<List<GroupId>>> replace(NodeId node) {
    return whenPlaced(
        shards ->
            new DiskReplacement(store.ring().client(), shards, attempts, node).run(isReachable));
  }

  public CompletionStage<AdminResult<List<GroupId>>> recover(List<NodeId> survivors) {
    return whenPlaced(
        shards -> new MajorityRecovery(store, shards, attempts, survivors).run(isReachable));
  }

  public CompletionStage<AdminResult<Backup>> backup(
      URI target, boolean full, Consumer<Progress> progress) {
    return whenOpen(() -> backups.take(target, full, progress));
  }

  public CompletionStage<AdminResult<List<NodeId>>> erase(
      String type, String entityId, List<String> persistenceIds, Consumer<Progress> progress) {
    return whenOpen(
        () ->
            new Erasure(store, store.shards().placedNow().orElseThrow(), isReachable, progress)
                .run(type, entityId, persistenceIds));
  }

  private <T> CompletionStage<AdminResult<T>> whenOpen(
      Supplier<CompletionStage<AdminResult<T>>> procedure) {
    return whenPlaced(
        shards ->
            store.shards().restoreGate().problems().isEmpty()
                ? procedure.get()
                : Results.refused("this store waits for a restore: ask again when that is done"));
  }

  private <T> CompletionStage<AdminResult<T>> whenPlaced(
      Function<List<Shard>, CompletionStage<AdminResult<T>>> procedure) {
    return Results.andThen(attempts.repeat(this::shardsNow), procedure);
  }

  private CompletionStage<List<Shard>> shardsNow() {
    return store
        .shards()
        .placedNow()
        .map(shards -> CompletableFuture.completedStage(shards.all()))
        .orElseThrow(
            () ->
                new MembersChangeException.Refused(
                    "node %s does not know where the shards are: see its log, or ask another node"
                        .formatted(store.run().self())));
  }
}
