package io.troupe.sharding.internal.migration;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.node.MigrationGate.Stored;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.node.plugins.journal.Results;
import io.troupe.sharding.internal.proto.migration.MigrationRecord;
import io.troupe.sharding.internal.proto.migration.MigrationRecord.Phase;
import io.troupe.sharding.internal.proto.migration.MigrationRecordOrBuilder;
import io.troupe.sharding.internal.proto.migration.MigrationStep;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Seal;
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

  /** The number of the request with which the present step has begun. */
  private volatile long request;

  WorkerRecord(MigrationStore store) {
    this.store = store;
  }

  Shards shards() {
    return store.shards();
  }

  NodeRun run() {
    return store.run();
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

  /** Begins a step, and returns the record. */
  MigrationRecord beginStep() {
    MigrationRecord now = read();
    request = now.getRequest().getNumber();
    return now;
  }

  /** Returns whether the request of this step is open. Another one may have taken its place. */
  boolean isAsked(MigrationRecordOrBuilder now) {
    return now.getRequest().getIsOpen() && now.getRequest().getNumber() == request;
  }

  /** Changes the record and closes the request, unless another one has taken its place. */
  void answer(Consumer<MigrationRecord.Builder> change) {
    update(next -> {
      if (isAsked(next)) {
        change.accept(next.clearStep());
        next.getRequestBuilder().setIsOpen(false);
      }
    });
  }

  /** Throws if another request waits for the worker. Does not block. */
  void giveWayToRequest() {
    if (store
        .gate()
        .known()
        .filter(now -> now.getRequest().getIsOpen() && !isAsked(now))
        .isPresent()) {
      throw new Refusal("the migration has stopped copying for another step");
    }
  }

  /**
   * Has all shards refuse the writes of earlier copies, and perhaps those of the application. A
   * seal has a revision of the record as its number, so that a late one has no effect. Returns
   * that.
   */
  long seal(boolean isSealed) {
    long number =
        update(next -> next.setPhase(isSealed ? Phase.ROLLING_BACK : next.getPhase())).revision();
    Command seal =
        Command.newBuilder()
            .setSeal(Seal.newBuilder().setNumber(number).setIsSealed(isSealed))
            .build();
    Blocking.await(Stages.all(shards().all().stream().map(shard -> shard.write(seal))))
        .forEach(Results::done);
    return number;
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
      giveWayToRequest();
      if (nowNanos() - shownNanos[0] > REPORT_NANOS) {
        show(progress);
        shownNanos[0] = nowNanos();
      }
    };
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
