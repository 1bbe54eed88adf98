package io.troupe.sharding.internal.node.plugins.projection;

import io.troupe.actors.spi.BackgroundWork;
import io.troupe.actors.spi.Stages;
import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.node.plugins.journal.StateStorage;
import io.troupe.sharding.internal.node.plugins.query.CopiedOffsets;
import io.troupe.sharding.internal.proto.projection.Feed;
import io.troupe.sharding.internal.proto.projection.Position;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.proto.store.Slices;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import io.troupe.sharding.internal.shard.machine.records.PageBuilder;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.pekko.persistence.query.Offset;
import troupe.shaded.protobuf.InvalidProtocolBufferException;

/**
 * The events or states that wait behind a position, as far as one page of each shard shows them.
 *
 * @param isComplete false if there may be more than were counted
 * @param oldestMillis when the oldest was written; {@code Long.MAX_VALUE} if none was counted
 * @param firstOffset nothing waits before this offset
 * @param first waits at that offset; empty if nothing waits, or a shard was not read far enough
 */
public record Backlog(
    long count, boolean isComplete, long oldestMillis, long firstOffset, Optional<Item> first) {
  /** A page is empty if all its events are deleted, or of other slices. */
  private static final int MAX_EMPTY_PAGES = 8;

  /** All shards are asked for their first pages at once, so these are small. */
  private static final int ITEMS_OF_FIRST_PAGE = 16;

  /** Reads the backlog of a position that has a feed. It writes nothing, unlike a query. */
  public static CompletionStage<Backlog> read(Shards shards, Position position) {
    return read(shards, position, () -> true);
  }

  /** Does the same. A long backlog is counted as background work, and only while there is time. */
  public static CompletionStage<Backlog> read(
      Shards shards, Position position, BooleanSupplier hasTime) {
    return startOf(shards, position)
        .thenCompose(start ->
            Stages.all(shards.all().stream().map(it -> count(it, position, start, hasTime))))
        .thenApply(all -> all.stream().reduce(Backlog::plus).orElseThrow());
  }

  /** Returns the offset of this store after which the backlog of a position begins. */
  static CompletionStage<Long> startOf(Shards shards, Position position) {
    Offset offset = (Offset) StoredOffsets.of(position).orElse(Offset.noOffset());
    Feed feed = position.getFeed();
    return feed.hasTag() && !feed.getOfStates() && CopiedOffsets.mayBeOfOtherJournal(offset)
        ? CopiedOffsets.read(shards)
            .thenApply(
                it -> CopiedOffsets.translate(CopiedOffsets.journalsIn(it), feed.getTag(), offset))
        : CompletableFuture.completedStage(Math.max(0, position.getSequence()));
  }

  /** Reads a few small pages of a shard, up to the first that has anything. */
  static CompletionStage<Backlog> readFirst(Shard shard, Position position, long after) {
    return read(shard, position, after, ITEMS_OF_FIRST_PAGE, MAX_EMPTY_PAGES);
  }

  private static CompletionStage<Backlog> count(
      Shard shard, Position position, long after, BooleanSupplier hasTime) {
    CompletionStage<Backlog> first = readFirst(shard, position, after);
    Supplier<CompletionStage<Backlog>> more =
        () ->
            hasTime.getAsBoolean()
                ? read(shard, position, after, PageBuilder.MAX_ITEMS, MAX_EMPTY_PAGES)
                : first;
    return first.thenCompose(few ->
        few.isComplete() || !hasTime.getAsBoolean()
            ? first
            : shard.pace().run(BackgroundWork.SEARCHES, more));
  }

  private static CompletionStage<Backlog> read(
      Shard shard, Position position, long after, int limit, int pages) {
    Feed feed = position.getFeed();
    ReadByOffset.Builder which =
        ReadByOffset.newBuilder()
            .setAfter(after)
            .setTo(Long.MAX_VALUE)
            .setIsForProjection(true)
            .setOfStates(feed.getOfStates());
    if (feed.hasTag()) {
      which.setTag(feed.getTag());
    } else {
      which.setSlices(
          Slices.newBuilder()
              .setEntityType(feed.getEntityType())
              .setMin(feed.getMinSlice())
              .setMax(feed.getMaxSlice()));
    }
    return shard
        .read(Query.newBuilder().setByOffset(which.setLimit(limit)).build())
        .thenCompose(page -> {
          List<Item> items =
              page.getItemsList().stream().filter(it -> waits(position, it)).toList();
          if (items.isEmpty() && !page.getIsEnd() && pages > 1) {
            return read(shard, position, page.getCompleteTo(), limit, pages - 1);
          }
          long oldest = items.isEmpty() ? Long.MAX_VALUE : millisOf(items.get(0), feed);
          Optional<Item> first = items.stream().findFirst();
          long firstOffset =
              first
                  .map(Item::getOffset)
                  .orElse(page.getIsEnd() ? Long.MAX_VALUE : page.getCompleteTo());
          return CompletableFuture.completedStage(
              new Backlog(items.size(), page.getIsEnd(), oldest, firstOffset, first));
        });
  }

  private static boolean waits(Position position, Item item) {
    int slice = EntityTypes.sliceOf(item.getPersistenceId());
    return !StoredOffsets.isHandledAhead(position, slice, item.getOffset());
  }

  private static long millisOf(Item item, Feed feed) {
    try {
      return feed.getOfStates()
          ? StateStorage.parse(item).getTimestamp()
          : EventRecord.parseFrom(item.getBytes()).getEvent().getTimestamp();
    } catch (InvalidProtocolBufferException e) {
      throw new JournalException.Damaged("an event is not readable", e);
    }
  }

  Backlog plus(Backlog other) {
    return new Backlog(
        count + other.count,
        isComplete && other.isComplete,
        Math.min(oldestMillis, other.oldestMillis),
        Math.min(firstOffset, other.firstOffset),
        firstOffset <= other.firstOffset ? first : other.first);
  }
}
