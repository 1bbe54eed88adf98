package io.troupe.sharding.internal.query;

import io.troupe.sharding.internal.client.Shard;
import io.troupe.sharding.internal.node.StoreNode.Shards;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.PassOffset;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.query.BatchSource.Batch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/**
 * Events of all shards with one tag, or in some slices, in the order of their offsets. An event is
 * given only when no shard can get an earlier one any more: a shard that is behind is told to pass
 * that offset. So what was seen up to an offset is complete, and a query can be resumed from there.
 */
public final class OffsetReader implements BatchSource.Reader<Long, Item> {
  private final CompletionStage<Shards> shards;
  private final ReadByOffset which;
  private final long to;
  private final BiFunction<Shard, Query, CompletionStage<Page>> firstRead;

  /**
   * @param which names the tag or the slices
   * @param to the last offset of interest
   * @param firstRead how to look for events, before any shard is told anything
   */
  public OffsetReader(
      CompletionStage<Shards> shards,
      ReadByOffset which,
      long to,
      BiFunction<Shard, Query, CompletionStage<Page>> firstRead) {
    this.shards = shards;
    this.which = which;
    this.to = to;
    this.firstRead = firstRead;
  }

  /** Returns an offset that is not exceeded by any event whose write was acknowledged by now. */
  public static CompletionStage<Long> newest(CompletionStage<Shards> shards) {
    ReadByOffset none =
        ReadByOffset.newBuilder().setAfter(Long.MAX_VALUE - 1).setTo(Long.MAX_VALUE).build();
    Query query = Query.newBuilder().setByOffset(none).build();
    return shards
        .thenCompose(all -> allOf(all.all().stream().map(shard -> shard.read(query)).toList()))
        .thenApply(pages -> pages.stream().mapToLong(Page::getCompleteTo).max().orElseThrow());
  }

  /** The events of one shard behind an offset. */
  private record Part(Shard shard, Page page) {
    /** Up to where the other shards must be known, so that this part can be given. */
    private long needed() {
      int items = page.getItemsCount();
      if (!page.getIsEnd()) {
        return page.getCompleteTo();
      }
      return items == 0 ? 0 : page.getItems(items - 1).getOffset();
    }
  }

  @Override
  public CompletionStage<Batch<Long, Item>> read(Long after) {
    return shards
        .thenCompose(
            all -> allOf(all.all().stream().map(shard -> part(shard, after, firstRead)).toList()))
        .thenCompose(
            parts -> {
              long needed = parts.stream().mapToLong(Part::needed).max().orElse(0);
              return needed == 0
                  ? CompletableFuture.completedStage(new Batch<>(List.of(), after, true))
                  : allOf(parts.stream().map(part -> catchUp(part, after, needed)).toList())
                      .thenApply(complete -> merge(complete));
            });
  }

  private CompletionStage<Part> part(
      Shard shard, long after, BiFunction<Shard, Query, CompletionStage<Page>> read) {
    Query query =
        Query.newBuilder().setByOffset(which.toBuilder().setAfter(after).setTo(to)).build();
    return read.apply(shard, query).thenApply(page -> new Part(shard, page));
  }

  private CompletionStage<Part> catchUp(Part part, long after, long needed) {
    if (!part.page().getIsEnd() || part.page().getCompleteTo() >= needed) {
      return CompletableFuture.completedStage(part);
    }
    Command pass =
        Command.newBuilder().setPassOffset(PassOffset.newBuilder().setOffset(needed)).build();
    return part.shard().write(pass).thenCompose(done -> part(part.shard(), after, Shard::read));
  }

  private static Batch<Long, Item> merge(List<Part> parts) {
    long known = parts.stream().mapToLong(part -> part.page().getCompleteTo()).min().orElseThrow();
    List<Item> items =
        parts.stream()
            .flatMap(part -> part.page().getItemsList().stream())
            .filter(item -> item.getOffset() <= known)
            .sorted(Comparator.comparingLong(Item::getOffset))
            .toList();
    return new Batch<>(items, known, false);
  }

  private static <T> CompletionStage<List<T>> allOf(List<CompletionStage<T>> stages) {
    CompletionStage<List<T>> all = CompletableFuture.completedStage(new ArrayList<>());
    for (CompletionStage<T> stage : stages) {
      all =
          all.thenCombine(
              stage,
              (list, next) -> {
                list.add(next);
                return list;
              });
    }
    return all;
  }
}
