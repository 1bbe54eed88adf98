package io.troupe.sharding.internal.migration;

import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.node.MigrationGate.Stored;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.migration.MigrationRecord;
import io.troupe.sharding.internal.proto.migration.MigrationRecord.Phase;
import io.troupe.sharding.internal.proto.migration.MigrationRequest.Verb;
import io.troupe.sharding.internal.proto.migration.MigrationStep;
import io.troupe.sharding.internal.shard.client.Shards;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;

/**
 * The record of the migration, for the one node that it names as its worker. Each method throws a
 * {@link CancellationException} once the work is another node's, or has ended. Thread-safe; all
 * methods block.
 */
final class WorkerRecord {
  private static final long REPORT_NANOS = Duration.ofSeconds(1).toNanos();

  private final MigrationStore store;

  WorkerRecord(MigrationStore store) {
    this.store = store;
  }

  Shards shards() {
    return store.shards();
  }

  long nowMillis() {
    return store.run().currentMillis();
  }

  long nowNanos() {
    return store.run().clock().getAsLong();
  }

  MigrationRecord read() {
    return requireOwn(store.read());
  }

  Stored update(Consumer<MigrationRecord.Builder> change) {
    return store.update(now -> {
      requireOwn(now.build());
      change.accept(now);
    });
  }

  /** Stores the result of a round that has succeeded. */
  void endRound(Consumer<MigrationRecord.Builder> change) {
    update(now -> change.accept(now.clearProblem()));
  }

  /** Returns a consumer for one thread, which stores the progress once a second. */
  Consumer<Progress> reporter() {
    long[] shownNanos = {nowNanos()};
    return progress -> {
      store.gate().known().ifPresent(this::requireOwn);
      if (nowNanos() - shownNanos[0] > REPORT_NANOS) {
        show(progress);
        shownNanos[0] = nowNanos();
      }
    };
  }

  /** Throws if a rollback waits for the worker. Does not block. */
  void giveWayToRollback() {
    if (store
        .gate()
        .known()
        .filter(now -> now.getPhase() == Phase.CUT_OVER && now.getRequest().getIsOpen())
        .filter(now -> now.getRequest().getVerb() == Verb.ROLLBACK)
        .isPresent()) {
      throw new Refusal("the round has given way to a rollback");
    }
  }

  /** Stores the progress. */
  void show(Progress progress) {
    update(now ->
        now.setStep(
            MigrationStep.newBuilder()
                .setName(progress.step())
                .setDone(progress.done())
                .setTotal(progress.total())));
  }

  private MigrationRecord requireOwn(MigrationRecord record) {
    if (!record.getWorker().equals(store.run().self().value())
        || !MigrationStatus.hasWork(record)) {
      throw new CancellationException("this node does not copy any more");
    }
    return record;
  }
}
