package io.troupe.management.internal.routes;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.spi.DeliveryFilter;
import io.troupe.sharding.spi.FailingEntity;
import io.troupe.sharding.spi.StoreMetrics;
import io.troupe.sharding.spi.StoreReading;
import io.troupe.sharding.spi.StuckDeliveries;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The entities of the whole store that cannot recover, or have a send, a timer or a call that
 * fails. A search shows them first.
 *
 * @param isComplete false if the shards and nodes that have answered may have further ones
 */
record FailingIds(Set<String> persistenceIds, boolean isComplete) {
  private static final FailingIds NONE = new FailingIds(Set.of(), true);
  private static final int PAGE_DELIVERIES = 250;
  private static final int MAX_PAGES = 8;

  static CompletionStage<FailingIds> read(ActorSystem<?> system, EntitySummaries summaries) {
    return ofDeliveries(system, Optional.empty(), MAX_PAGES)
        .thenCombine(ofRecoveries(system, summaries), FailingIds::plus);
  }

  private FailingIds plus(FailingIds other) {
    Set<String> all = new HashSet<>(persistenceIds);
    all.addAll(other.persistenceIds);
    return new FailingIds(all, isComplete && other.isComplete);
  }

  /** A silent shard delays each page, so it ends the reading. */
  private static CompletionStage<FailingIds> ofDeliveries(
      ActorSystem<?> system, Optional<String> from, int pages) {
    return StuckDeliveries.read(system, DeliveryFilter.ALL, from, PAGE_DELIVERIES)
        .orElseThrow(DataReads.NOT_OPEN::raised)
        .thenCompose(page -> {
          Set<String> ids =
              page.items().stream()
                  .filter(it -> it.failures() > 0)
                  .map(it -> it.persistenceId())
                  .collect(Collectors.toSet());
          return page.hasMore() && pages > 1 && page.silentShards().isEmpty()
              ? ofDeliveries(system, page.next(), pages - 1)
                  .thenApply(new FailingIds(ids, true)::plus)
              : CompletableFuture.completedStage(new FailingIds(ids, !page.hasMore()));
        });
  }

  private static CompletionStage<FailingIds> ofRecoveries(
      ActorSystem<?> system, EntitySummaries summaries) {
    StoreReading now = StoreMetrics.get(system).read();
    return Stages.all(
            now.placement().orElseThrow(DataReads.NOT_OPEN::raised).nodes().stream()
                .filter(node -> !now.unreachable().contains(node))
                .map(summaries::failingOn))
        .thenApply(answers ->
            answers.stream()
                .map(answer -> answer.map(FailingIds::of).orElse(new FailingIds(Set.of(), false)))
                .reduce(NONE, FailingIds::plus));
  }

  private static FailingIds of(EntityReports.Failing node) {
    return new FailingIds(
        node.entities().stream().map(FailingEntity::persistenceId).collect(Collectors.toSet()),
        node.total() == node.entities().size());
  }
}
