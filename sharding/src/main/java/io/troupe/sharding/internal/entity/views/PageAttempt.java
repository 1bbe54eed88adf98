package io.troupe.sharding.internal.entity.views;

import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.base.ViewKeys;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.views.Listing;
import io.troupe.sharding.internal.proto.views.ReadView;
import io.troupe.sharding.internal.shard.client.Shard;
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

  /** Makes a result from the parts of a view, of which each is one type in one shard. */
  private record Reading<T>(
      ReadView query, Function<List<MergedPage.Part>, CompletionStage<T>> result) {}

  private PageAttempt() {}

  /** Returns the page; empty if some shard lacks rows. */
  static CompletionStage<Optional<MergedRows>> read(
      List<Shard> shards, String view, Collection<String> types, PageRequest request, Steps steps) {
    return read(
        shards,
        view,
        types,
        new Reading<>(
            ReadView.newBuilder().setIsDescending(request.isDescending()).build(),
            parts -> MergedPage.read(parts, request, steps)));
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
        view,
        types,
        new Reading<>(
            ReadView.newBuilder().setOnlyCounts(true).build(),
            parts -> CountedRows.sum(parts, range, steps)));
  }

  private static <T> CompletionStage<Optional<T>> read(
      List<Shard> shards, String view, Collection<String> types, Reading<T> reading) {
    PageAttempt attempt = new PageAttempt();
    List<MergedPage.Part> parts = new ArrayList<>();
    for (Shard shard : shards) {
      for (String type : types) {
        ReadView.Builder which =
            reading.query().toBuilder().setType(type).setView(view).setWantsOtherTypes(true);
        parts.add(attempt.partOf(shard, which.build()));
      }
    }
    return reading
        .result()
        .apply(parts)
        .thenCompose(page -> {
          if (attempt.lacksRows) {
            return CompletableFuture.completedStage(Optional.empty());
          } else if (types.containsAll(attempt.otherTypes)) {
            return CompletableFuture.completedStage(Optional.of(page));
          }
          attempt.otherTypes.addAll(types);
          return read(shards, view, attempt.otherTypes, reading);
        });
  }

  private MergedPage.Part partOf(Shard shard, ReadView which) {
    return (range, limit) -> {
      ReadView.Builder query =
          which.toBuilder().setFrom(range.from()).setUntil(range.until()).setLimit(limit);
      return shard
          .readRows(Query.newBuilder().setView(query))
          .thenApply(reply -> note(reply.getListing()));
    };
  }

  private Listing note(Listing listing) {
    otherTypes.addAll(listing.getOtherTypesList());
    if (listing.getIsNotReady()) {
      lacksRows = true;
    }
    return listing;
  }
}
