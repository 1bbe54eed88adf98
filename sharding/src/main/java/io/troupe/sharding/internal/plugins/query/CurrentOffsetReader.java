package io.troupe.sharding.internal.plugins.query;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.internal.plugins.query.BatchSource.Batch;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Reads what all shards have now under one tag, or in some slices, in the order of offsets. An item
 * is given only when no shard can get an earlier one any more: a shard that is behind is told to
 * pass that offset. So what was seen up to an offset is complete, and a query can resume from
 * there.
 */
final class CurrentOffsetReader {
  private final List<Shard> shards;
  private final ReadByOffset which;

  private CurrentOffsetReader(List<Shard> shards, ReadByOffset which) {
    this.shards = shards;
    this.which = which;
  }

  /** Returns all that was acknowledged before the stream began, after an offset. */
  static Source<Item, NotUsed> source(List<Shard> shards, ReadByOffset which, long after) {
    return BatchSource.after(
        () -> Stages.all(shards.stream().map(Shard::passedOffset)),
        passed -> {
          ReadByOffset untilNow = which.toBuilder().setTo(Collections.max(passed)).build();
          return BatchSource.of(after, new CurrentOffsetReader(shards, untilNow)::read);
        });
  }

  private record ShardPage(Shard shard, Page page) {
    /** Returns up to where the other shards must be known, so that this page can be given. */
    private long needed() {
      int items = page.getItemsCount();
      if (!page.getIsEnd()) {
        return page.getCompleteTo();
      }
      return items == 0 ? 0 : page.getItems(items - 1).getOffset();
    }
  }

  private CompletionStage<Batch<Long>> read(long after) {
    return Stages.all(shards.stream().map(shard -> read(shard, after)))
        .thenCompose(
            pages -> {
              long needed = pages.stream().mapToLong(ShardPage::needed).max().orElse(0);
              return needed == 0
                  ? CompletableFuture.completedStage(new Batch<Long>(List.of(), Optional.empty()))
                  : Stages.all(pages.stream().map(page -> catchUp(page, after, needed)))
                      .thenApply(CurrentOffsetReader::merge);
            });
  }

  private CompletionStage<ShardPage> read(Shard shard, long after) {
    return shard
        .read(Query.newBuilder().setByOffset(which.toBuilder().setAfter(after)).build())
        .thenApply(page -> new ShardPage(shard, page));
  }

  private CompletionStage<ShardPage> catchUp(ShardPage read, long after, long needed) {
    if (!read.page().getIsEnd() || read.page().getCompleteTo() >= needed) {
      return CompletableFuture.completedStage(read);
    }
    return read.shard().pass(needed).thenCompose(done -> read(read.shard(), after));
  }

  private static Batch<Long> merge(List<ShardPage> pages) {
    long known = pages.stream().mapToLong(it -> it.page().getCompleteTo()).min().orElseThrow();
    List<Item> items =
        pages.stream()
            .flatMap(it -> it.page().getItemsList().stream())
            .filter(item -> item.getOffset() <= known)
            .sorted(Comparator.comparingLong(Item::getOffset))
            .toList();
    return new Batch<>(items, Optional.of(known));
  }
}
