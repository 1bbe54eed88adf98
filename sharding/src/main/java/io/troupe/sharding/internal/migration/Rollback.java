package io.troupe.sharding.internal.migration;

import io.troupe.actors.spi.Stages;
import io.troupe.persistence.Printable;
import io.troupe.sharding.Migration.Option;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.migration.ProjectionOffsets.WayBack;
import io.troupe.sharding.internal.migration.tables.ChangeLog;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.migration.MigrationRecord;
import io.troupe.sharding.internal.proto.migration.MigrationRecord.Phase;
import io.troupe.sharding.internal.proto.rows.ReadCalls;
import io.troupe.sharding.internal.proto.rows.ReadStuck;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.TimeBasedUUID;

/**
 * The rollback after a cutover. It seals the store, and can be given up until it is {@code
 * is_final}. Only then does it change what the old cluster would find. All methods block.
 */
record Rollback(
    WorkerRecord record, DatabaseMarks marks, ReverseCopy reverse, ProjectionOffsets offsets) {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** A worker that has no offset yet cannot be seen, and gets so many pauses to store its first. */
  private static final int LEAST_PAUSES = 2;

  private static final int MAX_PAUSES = 15;

  void run(StepOptions options, Job job) throws IOException, InterruptedException {
    if (!record.read().getIsFinal()) {
      prepare(options, job);
    }
    if (marks.areThere()) { // else an earlier attempt has come to the last step
      reverse.round(/* comparesAll= */ false, job);
      SortedMap<String, Offset> ends = offsets.byTags().endsNow(record.read());
      List<WayBack> ways = offsets.waysBack(ends);
      marks.during(() -> ways.forEach(way -> way.move().ifPresent(Runnable::run)));
      List<String> unseen = offsets.warnings();
      record.update(next -> {
        marks.save(next).clearLeftBehind().addAllLeftBehind(unseen).clearWarnings();
        ends.forEach((tag, end) -> next.putOffsets(tag, textOf(end)));
        ways.stream()
            .filter(WayBack::isStuck)
            .forEach(way -> next.addWarnings(behind(way) + ": set its offset yourself"));
      });
    }
    marks.remove();
    record.answer(
        next -> next.setPhase(Phase.ROLLED_BACK).clearMarks().clearProblem().setHasOldNode(false));
  }

  /**
   * A check that may refuse the rollback comes before the seal where it can, and so costs no write.
   * The last changes come behind it, as the writers of an overloaded store break the cuts.
   */
  private void prepare(StepOptions options, Job job) throws IOException, InterruptedException {
    MigrationRecord now = marks.check(ChangeLog.CUT_OVER);
    if (now.getPhase() == Phase.CUT_OVER) {
      requireNothingWaiting(options);
      if (!now.hasBase() || now.getComparesAll() || now.getRefusedCount() > 0) {
        reverse.round(/* comparesAll= */ true, job);
      }
      MigrationStatus.requireNone(MigrationStatus.refusedObstacle(record.read(), options));
    }
    record.seal(/* isSealed= */ true);
    requireNothingWaiting(options);
    reverse.round(/* comparesAll= */ marks.logs().isEmpty(), job);
    MigrationStatus.requireNone(MigrationStatus.refusedObstacle(record.read(), options));
    if (offsets.hasTables()) {
      awaitProjections(options);
    }
    record.update(next -> next.setIsFinal(true));
  }

  private void requireNothingWaiting(StepOptions options) {
    if (options.has(Option.LEAVE_SENDS_AND_TIMERS)) {
      return;
    }
    Query.Builder any =
        Query.newBuilder().setStuck(ReadStuck.newBuilder().setDueBy(Long.MAX_VALUE).setLimit(1));
    Query.Builder calls = Query.newBuilder().setCalls(ReadCalls.getDefaultInstance());
    Stream<CompletionStage<Reply>> asked =
        record.shards().all().stream()
            .flatMap(shard -> Stream.of(shard.readRows(any), shard.readRows(calls)));
    if (Blocking.await(Stages.all(asked)).stream()
        .anyMatch(reply ->
            reply.getDeliveries().getDeliveriesCount() > 0 || reply.getCalls().getWaiting() > 0)) {
      throw new Refusal(
          "outbox messages, timers or calls wait, which a database cannot hold: `troupe deliveries"
              + " --all` lists them. Let them take effect, or leave them behind with"
              + " --leave-sends-and-timers");
    }
  }

  private void awaitProjections(StepOptions options) throws InterruptedException {
    MigrationRecord now = record.read();
    SortedMap<String, Offset> ends = offsets.byTags().endsNow(now);
    List<WayBack> behind = List.of();
    for (int pauses = 0;
        pauses < LEAST_PAUSES || (pauses < MAX_PAUSES && !behind.isEmpty());
        pauses++) {
      record.show(new Progress("waiting for the projections", 0, 0));
      Thread.sleep(PAUSE);
      behind =
          offsets.waysBack(ends).stream()
              .filter(way -> way.move().isEmpty() && !options.names(way.worker().name()))
              .filter(
                  way -> way.isStuck() || !now.getLeftWorkersList().contains(way.worker().name()))
              .toList();
    }
    MigrationStatus.requireNone(
        behind.stream()
            .filter(way -> way.isStuck() && !options.leaves(way.worker().name()))
            .map(way -> behind(way) + MigrationStatus.adviceFor(way.worker().name())));
  }

  private static String behind(WayBack way) {
    return "the worker %s has not handled the events after Troupe's offset %d"
        .formatted(Printable.of(way.worker().name()), way.worker().offset());
  }

  private static String textOf(Offset offset) {
    return switch (offset) {
      case Sequence number -> Long.toString(number.value());
      case TimeBasedUUID uuid -> uuid.value().toString();
      default -> offset.toString();
    };
  }
}
