package io.troupe.sharding.internal.node.plugins.query;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.internal.node.plugins.query.BatchSource.Batch;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.records.PageBuilder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/**
 * Reads what all shards have under one tag, or in some slices, in the order of offsets. An item is
 * given only when no shard can get an earlier one any more: a shard that is behind is asked to pass
 * that offset. So what was seen up to an offset is complete, and a query can resume from there.
 *
 * <p>It holds at most one page of each shard, and reads a shard only when that page is used up.
 */
final class OffsetReader {
  /** All shards are asked for their first pages at once, so these are small. */
  private static final int ITEMS_OF_FIRST_PAGE = 16;

  private static final int ITEMS_OF_PAGE = 256;

  /** A shard, and the items that were read from it and wait for the other shards. */
  private final class Input {
    private final ShardCursor cursor;
    private final PacedPages pages;
    private final Deque<Item> items = new ArrayDeque<>();
    private int limit = itemsOfFirstPage();

    /** If the last page was full, the shard may have items up to this offset. */
    private long moreUpTo;

    private Input(ShardCursor cursor) {
      this.cursor = cursor;
      this.pages = new PacedPages(cursor.shard());
    }

    private boolean needsRead() {
      return items.isEmpty() && cursor.isBehind();
    }

    private CompletionStage<Done> read() {
      Query next =
          Query.newBuilder()
              .setByOffset(which.toBuilder().setAfter(cursor.completeTo()).setLimit(limit))
              .build();

      return pages
          .read(() -> cursor.read(next))
          .thenApply(page -> {
            items.addAll(page.getItemsList());
            limit = itemsAfter(page);
            moreUpTo = page.getIsEnd() ? 0 : Math.min(page.getPassed(), which.getTo());
            return Done.getInstance();
          });
    }

    /** A shard whose items wait is beyond the first item that waits. */
    private CompletionStage<Done> catchUp(long needed, long neededSoon) {
      if (!items.isEmpty() || cursor.completeTo() >= needed) {
        return CompletableFuture.completedStage(Done.getInstance());
      }
      return cursor.isBehind() ? read() : cursor.awaitPassed(Math.max(needed, neededSoon));
    }
  }

  private final ReadByOffset which;
  private final List<Input> inputs;
  private final @Nullable Subscription live;

  private OffsetReader(
      Collection<? extends ShardCursor> cursors,
      ReadByOffset which,
      long to,
      Optional<Subscription> live) {
    this.which = which.toBuilder().setTo(to).build();
    this.live = live.orElse(null);
    this.inputs = cursors.stream().map(Input::new).toList();
  }

  /** A query that ends misses each state that changes before it is read, so it reads early. */
  private int itemsOfFirstPage() {
    return (which.getOfStates() && live == null) ? PageBuilder.MAX_ITEMS : ITEMS_OF_FIRST_PAGE;
  }

  /**
   * At the end of the log, too, all shards may be asked at once, and all may have much: after a
   * pause, or on a node that catches up.
   */
  private static int itemsAfter(Page page) {
    int likely = Math.max(ITEMS_OF_FIRST_PAGE, 4 * page.getItemsCount());
    return page.getIsEnd() ? Math.min(likely, ITEMS_OF_PAGE) : ITEMS_OF_PAGE;
  }

  /** Returns all that was acknowledged before the stream began, after an offset. */
  static Source<Item, NotUsed> current(List<Shard> shards, ReadByOffset which, long after) {
    return BatchSource.after(
        () -> Stages.all(shards.stream().map(Shard::passedOffset)),
        passed -> {
          List<CurrentCursor> cursors =
              shards.stream().map(it -> new CurrentCursor(it, after)).toList();
          return new OffsetReader(cursors, which, Collections.max(passed), Optional.empty())
              .source();
        });
  }

  /** Goes on with all that comes. The {@link ChangeFeed}s say how far the idle shards are. */
  static Source<Item, NotUsed> live(Subscription subscription, ReadByOffset which) {
    return new OffsetReader(
            subscription.cursors(), which, Long.MAX_VALUE, Optional.of(subscription))
        .source();
  }

  private Source<Item, NotUsed> source() {
    return BatchSource.of(this, OffsetReader::next);
  }

  /** Makes one step: gives items, or reads, or waits until one of these is possible. */
  private CompletionStage<Batch<OffsetReader>> next() {
    Optional<CompletionStage<Done>> change =
        Optional.ofNullable(live).map(Subscription::nextChange);
    List<Item> ready = takeReady();
    if (!ready.isEmpty()) {
      return CompletableFuture.completedStage(new Batch<>(ready, Optional.of(this)));
    }
    long needed =
        inputs.stream()
            .filter(input -> !input.items.isEmpty())
            .mapToLong(input -> input.items.getLast().getOffset())
            .max()
            .orElse(0);
    CompletionStage<?> step;
    if (needed > 0) {
      // An idle shard passes all pages of the other shards at once.
      long neededSoon = inputs.stream().mapToLong(input -> input.moreUpTo).max().orElseThrow();
      step = Stages.all(inputs.stream().map(input -> input.catchUp(needed, neededSoon)));
    } else if (inputs.stream().anyMatch(Input::needsRead)) {
      step = Stages.all(inputs.stream().filter(Input::needsRead).map(Input::read));
    } else if (change.isPresent()) {
      step = change.get();
    } else {
      return CompletableFuture.completedStage(new Batch<>(List.of(), Optional.empty()));
    }
    return step.thenApply(done -> new Batch<>(List.of(), Optional.of(this)));
  }

  /** Returns the items before which no shard can have or get another. */
  private List<Item> takeReady() {
    long known = inputs.stream().mapToLong(it -> it.cursor.completeTo()).min().orElseThrow();
    List<Item> ready = new ArrayList<>();
    for (Input input : inputs) {
      while (!input.items.isEmpty() && input.items.getFirst().getOffset() <= known) {
        ready.add(input.items.removeFirst());
      }
    }
    ready.sort(Comparator.comparingLong(Item::getOffset));
    return ready;
  }
}
