package io.troupe.sharding.internal.node.plugins.projection;

import io.troupe.actors.spi.BackgroundWork;
import io.troupe.actors.spi.Stages;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.proto.projection.Position;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.KeptDeletion;
import io.troupe.sharding.internal.proto.store.KeptDeletions;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadKeptDeletions;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.internal.shard.machine.records.KeptEvents;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Releases the {@link KeptEvents} of the shards that this node leads, as far as all projections
 * have passed them. A round reads the deletions before the projections, and releases only those
 * that it has read. So no release passes a projection that the store knew at the deletion, whoever
 * sends that release and however late it comes. Sends nothing while nothing is kept. Thread-safe.
 */
final class EventRetention {
  private static final Logger LOG = LoggerFactory.getLogger(EventRetention.class);

  private static final Duration INTERVAL = Duration.ofSeconds(2);

  /** While a projection holds all that is kept, the rounds only keep health up to date. */
  private static final Duration INTERVAL_WHILE_HELD = Duration.ofSeconds(10);

  private record Kept(Shard shard, List<KeptDeletion> deletions) {}

  /** A worker has passed all events of a shard before an offset. */
  private record Need(KnownWorker worker, long offset) {}

  private final Positions positions;
  private final FirstWaiting waiting;
  private final Steps steps;
  private final NodeRun run;
  private volatile List<KnownWorker> holders = List.of();

  EventRetention(Positions positions, FirstWaiting waiting) {
    this.positions = positions;
    this.waiting = waiting;
    this.steps = positions.steps();
    this.run = positions.states().run();
  }

  /** Runs rounds until the node stops. */
  void start(Shards shards) {
    steps.repeat(() -> round(shards).exceptionally(this::afterFailure).thenCompose(steps::pause));
  }

  private Duration afterFailure(Throwable failure) {
    LOG.debug("deleted events are released later", failure);
    return INTERVAL_WHILE_HELD;
  }

  /** Returns the workers that have long held deleted events, as of the last round. */
  List<KnownWorker> holders() {
    return holders;
  }

  /** Returns the pause before the next round. */
  private CompletionStage<Duration> round(Shards shards) {
    Optional<NodeId> self = Optional.of(run.self());
    List<Shard> led =
        shards.all().stream()
            .filter(it -> it.link().status().hasKeptEvents() && it.leader().equals(self))
            .toList();
    if (led.isEmpty()) {
      holders = List.of();
      return CompletableFuture.completedStage(INTERVAL);
    }
    return Stages.all(led.stream().map(EventRetention::keptIn))
        .thenCompose(kept ->
            KnownWorker.all(positions)
                .thenCompose(workers -> new Round(shards, workers).releaseAll(kept.iterator())));
  }

  private static CompletionStage<Kept> keptIn(Shard shard) {
    return shard
        .readRows(Query.newBuilder().setKeptDeletions(ReadKeptDeletions.getDefaultInstance()))
        .thenApply(reply -> new Kept(shard, reply.getKeptDeletions().getDeletionsList()));
  }

  /** Takes one shard after the other. */
  private final class Round {
    private final Shards shards;
    private final List<KnownWorker> workers;
    private final List<KnownWorker> late = new ArrayList<>();
    private int mostReleased;

    private Round(Shards shards, List<KnownWorker> workers) {
      this.shards = shards;
      this.workers = workers;
    }

    private CompletionStage<Duration> releaseAll(Iterator<Kept> left) {
      return steps
          .repeat(() ->
              left.hasNext()
                  ? release(left.next()).thenApply(_ -> true)
                  : CompletableFuture.completedStage(false))
          .thenApply(_ -> {
            holders = List.copyOf(late);
            if (mostReleased == KeptEvents.MAX_DELETIONS) {
              return Duration.ZERO;
            }
            return mostReleased == 0 && !late.isEmpty() ? INTERVAL_WHILE_HELD : INTERVAL;
          });
    }

    private CompletionStage<?> release(Kept kept) {
      return Stages.all(workers.stream().map(worker -> needOf(worker, kept)))
          .thenCompose(
              needs -> release(kept, needs.stream().min(Comparator.comparingLong(Need::offset))));
    }

    private CompletionStage<?> release(Kept kept, Optional<Need> first) {
      long needed = first.map(Need::offset).orElse(Long.MAX_VALUE);
      List<KeptDeletion> passed =
          kept.deletions().stream().filter(it -> it.getOffset() < needed).toList();
      long longAgo = run.currentMillis() - KnownWorker.LONG_LAG.toMillis();
      if (passed.size() < kept.deletions().size()
          && kept.deletions().get(passed.size()).getTimestamp() < longAgo) {
        late.add(first.orElseThrow().worker());
      }
      mostReleased = Math.max(mostReleased, passed.size());
      Command command =
          Command.newBuilder()
              .setReleaseDeletions(KeptDeletions.newBuilder().addAllDeletions(passed))
              .build();
      return passed.isEmpty()
          ? CompletableFuture.completedStage(false)
          : kept.shard().pace().run(BackgroundWork.EXPIRY, () -> kept.shard().write(command));
    }

    /** A worker whose backlog cannot be read needs all. */
    private CompletionStage<Need> needOf(KnownWorker worker, Kept kept) {
      Position position = worker.position();
      long stored = position.getSequence();
      if (kept.deletions().isEmpty()
          || stored >= kept.deletions().getLast().getOffset()
          || (position.hasFeed() ? position.getFeed().getOfStates() : !worker.mayReadAnyEvent())) {
        return CompletableFuture.completedStage(new Need(worker, Long.MAX_VALUE));
      } else if (!position.hasFeed()) {
        return CompletableFuture.completedStage(new Need(worker, stored + 1));
      }
      return waiting
          .in(shards, kept.shard(), position)
          .handle((first, failure) -> new Need(worker, failure == null ? first.firstOffset() : 0));
    }
  }
}
