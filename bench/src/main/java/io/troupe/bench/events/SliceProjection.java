package io.troupe.bench.events;

import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Share;
import io.troupe.bench.events.Account.Posted;
import io.troupe.projection.ProjectionWorkers;
import io.troupe.projection.ReplicatedProjection;
import io.troupe.sharding.spi.ProjectionSlot;
import io.troupe.sharding.spi.StoredProjections;
import io.troupe.testkit.multijvm.Waiting;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Recorder;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.javadsl.Handler;

/** A projection of one type by slices. It counts the events that this node's workers handle. */
final class SliceProjection {
  private static final int WORKERS = 4;

  private final ActorSystem<?> system;
  private final String type;
  private final LongAdder handled = new LongAdder();
  private final Recorder lags = new Recorder(2);

  SliceProjection(ActorSystem<?> system, String type) {
    this.system = system;
    this.type = type;
  }

  void start() {
    ProjectionWorkers.get(system)
        .initBySlices(
            type,
            WORKERS,
            range ->
                ReplicatedProjection.atLeastOnce(
                    range.id(),
                    EventSourcedProvider.<Posted>eventsBySlices(
                        system, Store.TROUPE.readJournal(), type, range.min(), range.max()),
                    () -> Handler.<EventEnvelope<Posted>>fromFunction(this::handle)));
  }

  private CompletionStage<Done> handle(EventEnvelope<Posted> next) {
    handled.add(next.getEvent().isIntact() ? 1 : 0);
    lags.recordValue(
        TimeUnit.MILLISECONDS.toNanos(Math.max(0, System.currentTimeMillis() - next.timestamp())));
    return CompletableFuture.completedFuture(Done.getInstance());
  }

  long handled() {
    return handled.sum();
  }

  /** Returns the times from the writes to the handler, of the events after the last call. */
  MeasuredRun takeLags() {
    return Share.of(new ClosedLoop.Done(0, 0, lags.getIntervalHistogram(), 0));
  }

  /** Stops the workers of all nodes. */
  void pause() {
    Waiting.get(new StoredProjections(system).slots(type)).stream()
        .map(ProjectionSlot::pause)
        .toList()
        .forEach(Waiting::get);
  }
}
