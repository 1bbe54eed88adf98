package io.troupe.management.internal.routes;

import io.troupe.management.internal.routes.EntityReports.Failing;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.spi.EntityReader;
import io.troupe.sharding.spi.EntityReader.Stored;
import io.troupe.sharding.spi.FailingEntity;
import io.troupe.sharding.spi.StoredDelivery;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/**
 * Sums up the entities of one answer, from their shards and from their leaders' lists of failures.
 * Starts no entity, and runs none of the application's code. Thread-safe.
 */
final class EntitySummaries {
  private static final int MAX_FAILING_OF_NODE = 1_000;
  private static final int MAX_DELIVERY_PAGES = 4;

  /**
   * @param events the number of the last event, so deleted events count
   * @param revision of a durable state
   * @param lastChange of the last event or of the durable state; null if neither is stored
   * @param failure why the entity cannot recover
   * @param failingDelivery one of the entity's own sends, timers and calls that has failed
   * @param complete false if a failure may have been missed
   */
  record Summary(
      String persistenceId,
      long events,
      @Nullable Long revision,
      @Nullable String lastChange,
      @Nullable String failure,
      @Nullable FailingDelivery failingDelivery,
      boolean complete) {

    boolean fails() {
      return failure != null || failingDelivery != null;
    }
  }

  record FailingDelivery(
      @Nullable String receiver,
      @Nullable String timer,
      @Nullable String call,
      int failures,
      String lastFailure) {

    static FailingDelivery of(StoredDelivery it) {
      return new FailingDelivery(
          it.receiver().orElse(null),
          it.timer().orElse(null),
          it.call().orElse(null),
          it.failures(),
          it.lastFailure().orElse(""));
    }
  }

  private record History(long events, @Nullable Long revision, Optional<Long> lastMillis) {}

  /** The result of a look for a failure, which may have ended early. */
  private record Look<T>(Optional<T> failure, boolean isComplete) {}

  private final ActorSystem<?> system;
  private final EntityReports reports;
  private final Map<NodeId, CompletionStage<Optional<Failing>>> failing = new ConcurrentHashMap<>();

  EntitySummaries(ActorSystem<?> system, EntityReports reports) {
    this.system = system;
    this.reports = reports;
  }

  /** Returns the summaries in the order of the ids. */
  CompletionStage<List<Summary>> of(List<String> persistenceIds) {
    return FewAtOnce.map(persistenceIds, this::summary);
  }

  private CompletionStage<Summary> summary(String id) {
    EntityReader reader = EntityReader.of(system, id).orElseThrow(DataReads.NOT_OPEN::raised);
    return history(reader)
        .thenCompose(history ->
            recovery(reader, id)
                .thenCombine(
                    deliveries(reader, Optional.empty(), MAX_DELIVERY_PAGES),
                    (recovery, deliveries) ->
                        new Summary(
                            id,
                            history.events(),
                            history.revision(),
                            history
                                .lastMillis()
                                .map(it -> Instant.ofEpochMilli(it).toString())
                                .orElse(null),
                            recovery.failure().map(FailingEntity::cause).orElse(null),
                            deliveries.failure().map(FailingDelivery::of).orElse(null),
                            recovery.isComplete() && deliveries.isComplete())));
  }

  private static CompletionStage<History> history(EntityReader reader) {
    return reader
        .lastSequenceNr()
        .thenCompose(last ->
            last == 0
                ? reader.state().thenApply(EntitySummaries::ofDurableState)
                : reader
                    .events(last, 1)
                    .thenApply(page ->
                        new History(
                            last, null, page.items().stream().findFirst().map(Stored::timestamp))));
  }

  private static History ofDurableState(Optional<Stored> state) {
    return new History(0, state.map(Stored::number).orElse(null), state.map(Stored::timestamp));
  }

  /** Asks each node once. The result is empty if the node has not answered. */
  CompletionStage<Optional<Failing>> failingOn(NodeId node) {
    return failing.computeIfAbsent(node, _ -> reports.failingOn(node, "", MAX_FAILING_OF_NODE));
  }

  /** An entity runs on its shard's leader, so only that node can know of a failed recovery. */
  private CompletionStage<Look<FailingEntity>> recovery(EntityReader reader, String id) {
    return reader
        .leader()
        .<CompletionStage<NodeId>>map(CompletableFuture::completedStage)
        .orElseGet(reader::findLeader)
        .thenCompose(this::failingOn)
        .thenApply(answer ->
            new Look<>(
                answer.stream()
                    .flatMap(it -> it.entities().stream())
                    .filter(it -> it.persistenceId().equals(id))
                    .findAny(),
                answer
                    .filter(it -> it.led().contains(reader.shard()))
                    .filter(it -> it.total() == it.entities().size())
                    .isPresent()));
  }

  private static CompletionStage<Look<StoredDelivery>> deliveries(
      EntityReader reader, Optional<String> from, int pages) {
    return reader
        .deliveries(from, Integer.MAX_VALUE)
        .thenCompose(page -> {
          Optional<StoredDelivery> failed =
              page.items().stream().filter(it -> it.failures() > 0).findFirst();
          boolean isComplete = failed.isPresent() || page.next().isEmpty();
          return isComplete || pages == 1
              ? CompletableFuture.completedStage(new Look<>(failed, isComplete))
              : deliveries(reader, page.next(), pages - 1);
        });
  }
}
