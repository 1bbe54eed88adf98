package io.troupe.sharding.internal.migration;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.backup.BackupModule;
import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.node.MigrationGate;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.proto.migration.MigrationRecord;
import io.troupe.sharding.internal.shard.client.Shards;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link MigrationWorker} while the record of the migration names this node. The leader of
 * the record's shard takes the work from a node that it cannot reach. That may be a mistake, which
 * costs only a round: each change of the record checks whose the work is. Thread-safe.
 */
final class WorkerElection {
  private static final Logger LOG = LoggerFactory.getLogger(WorkerElection.class);

  private final ActorSystem<?> system;
  private final StoreNode store;
  private final ReplicaHost host;
  private @Nullable Thread thread;
  private volatile @Nullable MigrationWorker worker;
  private long lastRequest;
  private boolean isStopped;

  private WorkerElection(ActorSystem<?> system, StoreNode store, ReplicaHost host) {
    this.system = system;
    this.store = store;
    this.host = host;
  }

  static WorkerElection start(ActorSystem<?> system, StoreNode store, ReplicaHost host) {
    WorkerElection election = new WorkerElection(system, store, host);
    MigrationGate gate = store.shards().migrationGate();
    // Another node may read a cut from this one before the store is open here.
    store
        .shards()
        .placed()
        .thenAcceptAsync(
            shards -> BackupModule.backupsOf(system).cutsOf(shards.all()),
            system.dispatchers().lookup(ShardingDispatcher.IO));
    gate.watch(election::onRecord);
    store
        .health()
        .problems()
        .add(
            "the migration",
            () ->
                gate.known()
                    .map(record -> MigrationStatus.problems(record, store.run().currentMillis()))
                    .orElse(List.of()));
    system.classicSystem().registerOnTermination((Runnable) election::stop);
    return election;
  }

  private synchronized void onRecord(MigrationRecord record) {
    if (isStopped || !MigrationStatus.hasWork(record)) {
      return;
    } else if (thread != null && thread.isAlive()) {
      if (record.getRequest().getNumber() != lastRequest) {
        Optional.ofNullable(worker).ifPresent(MigrationWorker::wake);
      }
      lastRequest = record.getRequest().getNumber();
      return;
    }
    Shards shards = store.shards().placedNow().orElseThrow();
    NodeId self = store.run().self();
    NodeId named = new NodeId(record.getWorker());
    if (named.equals(self)
        || (!host.isReachable(named)
            && shards.of(OwnStates.MIGRATION).leader().equals(Optional.of(self)))) {
      thread =
          Blocking.newThread(() ->
              work(new MigrationStore(store.shards().migrationGate(), shards, store.run()), named));
      thread.start();
    }
  }

  private void work(MigrationStore records, NodeId before) {
    NodeId self = store.run().self();
    try {
      if (!before.equals(self)) {
        records.update(now ->
            now.setWorker(now.getWorker().equals(before.value()) ? self.value() : now.getWorker()));
        LOG.info("Node {} is not reachable, so this node goes on with the migration", before);
      }
      MigrationWorker next = new MigrationWorker(system, records);
      worker = next;
      next.run();
    } catch (RuntimeException failure) {
      LOG.debug("This node could not take the migration over, and may try again", failure);
    }
  }

  private synchronized void stop() {
    isStopped = true;
    Optional.ofNullable(thread).ifPresent(Thread::interrupt);
  }
}
