package io.troupe.sharding.internal.entity.views;

import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.base.ViewKeys;
import io.troupe.sharding.internal.proto.views.Listing;
import io.troupe.sharding.internal.proto.views.ReadView;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.ViewBatches;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;

/**
 * One attempt to read a page of a view from all shards, or to count rows. If a shard names a type
 * of the view that the reader does not know, all is read again with that type.
 */
final class PageAttempt {
  private final Set<String> otherTypes = new ConcurrentSkipListSet<>();
  private volatile boolean lacksRows;

  private final List<Shard> shards;

  /** One for each type. A part of the view is one type in one shard. */
  private final List<ReadView> queries;

  private PageAttempt(List<Shard> shards, ReadView query, Collection<String> types) {
    this.shards = shards;
    this.queries =
        types.stream()
            .map(type -> query.toBuilder().setType(type).setWantsOtherTypes(true).build())
            .toList();
  }

  /** Returns the page; empty if some shard lacks rows. */
  static CompletionStage<Optional<MergedRows>> read(
      List<Shard> shards,
      String view,
      Collection<String> types,
      PageRequest request,
      ViewBatches batches,
      Steps steps) {
    return read(
        shards,
        ReadView.newBuilder().setView(view).setIsDescending(request.isDescending()).build(),
        types,
        attempt -> MergedPage.read(attempt.parts(), attempt.allParts(batches), request, steps));
  }

  /** Returns the number of rows in a range; empty if some shard lacks rows. */
  static CompletionStage<Optional<Long>> count(
      List<Shard> shards,
      String view,
      Collection<String> types,
      ViewKeys.Range range,
      Steps steps) {
    return read(
        shards,
        ReadView.newBuilder().setView(view).setOnlyCounts(true).build(),
        types,
        attempt -> CountedRows.sum(attempt.parts(), range, steps));
  }

  private static <T> CompletionStage<Optional<T>> read(
      List<Shard> shards,
      ReadView query,
      Collection<String> types,
      Function<PageAttempt, CompletionStage<T>> result) {
    PageAttempt attempt = new PageAttempt(shards, query, types);
    return result
        .apply(attempt)
        .thenCompose(page -> {
          if (attempt.lacksRows) {
            return CompletableFuture.completedStage(Optional.empty());
          } else if (types.containsAll(attempt.otherTypes)) {
            return CompletableFuture.completedStage(Optional.of(page));
          }
          attempt.otherTypes.addAll(types);
          return read(shards, query, attempt.otherTypes, result);
        });
  }

  private List<MergedPage.Part> parts() {
    List<MergedPage.Part> parts = new ArrayList<>();
    for (Shard shard : shards) {
      for (ReadView query : queries) {
        parts.add((range, limit) ->
            ViewBatches.read(shard, within(query, range, limit)).thenApply(this::note));
      }
    }
    return parts;
  }

  private MergedPage.AllParts allParts(ViewBatches batches) {
    return (range, limit) ->
        batches.read(shards, queries.stream().map(it -> within(it, range, limit)).toList()).stream()
            .map(listing -> listing.thenApply(this::note))
            .toList();
  }

  private static ReadView within(ReadView query, ViewKeys.Range range, int limit) {
    return query.toBuilder().setFrom(range.from()).setUntil(range.until()).setLimit(limit).build();
  }

  private Listing note(Listing listing) {
    otherTypes.addAll(listing.getOtherTypesList());
    if (listing.getIsNotReady()) {
      lacksRows = true;
    }
    return listing;
  }
}
