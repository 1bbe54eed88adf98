package io.troupe.simulator.actors;

import io.troupe.persistence.internal.settings.Heap;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.backup.BackupModule;
import io.troupe.sharding.internal.backup.format.Targets;
import io.troupe.sharding.internal.backup.restore.BackupChoice;
import io.troupe.sharding.internal.backup.restore.Destination;
import io.troupe.sharding.internal.backup.restore.Replicas;
import io.troupe.sharding.internal.backup.restore.Restore;
import io.troupe.sharding.internal.cluster.bootstrap.LocalBootstrap;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.JobKind;
import io.troupe.sharding.internal.proto.restore.Load;
import io.troupe.sharding.internal.proto.restore.LoadStatus;
import io.troupe.sharding.internal.proto.restore.ReplicaLoad;
import io.troupe.sharding.internal.proto.restore.ReplicaStatus;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/**
 * Runs the real {@link Restore} in the thread of a simulation. A restore blocks, and has a thread
 * of its own in production. Here each of its requests lets virtual time pass until it is answered.
 */
final class SteppedRestore implements Destination, Replicas {
  private static final int BEGIN_ATTEMPTS = 5;

  private final ActorWorld<?> world;
  private final Destination real;
  private final BiConsumer<Integer, ReplicaLoad> beforeReplicaLoad;
  private int loadsLeft;

  private SteppedRestore(
      ActorWorld<?> world,
      Destination real,
      int loads,
      BiConsumer<Integer, ReplicaLoad> beforeReplicaLoad) {
    this.beforeReplicaLoad = beforeReplicaLoad;
    this.world = world;
    this.real = real;
    this.loadsLeft = loads;
  }

  /**
   * Restores the newest complete backup of a target through one node. Returns whether the restore
   * is done.
   *
   * @param loads the restore is given up if it needs more steps of loading than these
   */
  static boolean run(ActorWorld<?> world, NodeProcess at, URI source, int loads) {
    return run(world, at, source, BackupChoice.newest(), loads, (_, _) -> {});
  }

  /**
   * Does the same for a chosen backup.
   *
   * @param beforeReplicaLoad gets each step for a replica with its shard, and may bring a fault
   */
  static boolean run(
      ActorWorld<?> world,
      NodeProcess at,
      URI source,
      BackupChoice choice,
      int loads,
      BiConsumer<Integer, ReplicaLoad> beforeReplicaLoad) {
    ShardAccess access = StoreNode.get(at.system()).shards();
    beginStore(world, at);
    world.await(at.node() + " knows no shards", () -> access.placedNow().isPresent());
    Destination shards = BackupModule.destinationOf(at.system(), access.placedNow().orElseThrow());
    Optional<Path> keys = Optional.of(world.path(BackupFiles.KEYS)).filter(Files::exists);
    try (BackupTarget target = Targets.open(source, keys)) {
      new Restore(
              new SteppedRestore(world, shards, loads, beforeReplicaLoad),
              target,
              () -> world.timeOfDayMillis(at.node()),
              new Job(JobKind.RESTORE, "restore", progress -> {}, Runnable::run))
          .run(choice, access.restoreGate().isEnabled());
      return true;
    } catch (CancellationException givenUp) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  /** Begins the store for a restore, unless it exists. Repeats that, as founders may be away. */
  static void beginStore(ActorWorld<?> world, NodeProcess at) {
    LocalBootstrap bootstrap = StoreNode.get(at.system()).bootstrap();
    for (int attempt = 0; attempt < BEGIN_ATTEMPTS && bootstrap.awaitsCommand(); attempt++) {
      world.get(bootstrap.begin(/* isForRestore= */ true));
    }
  }

  private static <T> CompletionStage<T> answered(ActorWorld<?> world, CompletionStage<T> request) {
    world.get(request.handle((value, failure) -> true));
    return request;
  }

  @Override
  public int shards() {
    return real.shards();
  }

  @Override
  public int shardOf(String persistenceId) {
    return real.shardOf(persistenceId);
  }

  @Override
  public Heap heap() {
    return Heap.USUAL;
  }

  /** Small, so that faults strike between the batches of a shard. */
  @Override
  public int batchBytes() {
    return 92 << 10;
  }

  @Override
  public int maxCommandBytes() {
    return real.maxCommandBytes();
  }

  @Override
  public CompletionStage<LoadStatus> status(int shard) {
    return answered(world, real.status(shard));
  }

  @Override
  public CompletionStage<LoadStatus> load(int shard, Load step) {
    if (!step.hasOpen()) {
      countLoad();
    }
    return answered(world, real.load(shard, step));
  }

  private void countLoad() {
    if (--loadsLeft < 0) {
      throw new CancellationException();
    }
  }

  @Override
  public Replicas replicas() {
    return this;
  }

  @Override
  public List<List<NodeId>> memberships(int shard) {
    return real.replicas().memberships(shard);
  }

  @Override
  public CompletionStage<?> awaitReplicas() {
    return answered(world, real.replicas().awaitReplicas());
  }

  @Override
  public CompletionStage<ReplicaStatus> load(NodeId node, int shard, ReplicaLoad step) {
    countLoad();
    beforeReplicaLoad.accept(shard, step);
    return answered(world, real.replicas().load(node, shard, step));
  }
}
