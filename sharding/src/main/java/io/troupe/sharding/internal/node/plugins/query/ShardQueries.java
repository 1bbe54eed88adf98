package io.troupe.sharding.internal.node.plugins.query;

import io.troupe.sharding.internal.node.plugins.journal.Names;
import io.troupe.sharding.internal.node.plugins.journal.Plugins;
import io.troupe.sharding.internal.node.plugins.query.BatchSource.Batch;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.internal.shard.machine.records.Topics;
import io.troupe.sharding.spi.ProjectionReads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.scaladsl.Source$;

/**
 * The ways in which the queries of events and of durable states read shards. A current query sees
 * all that was acknowledged before it began. Thread-safe.
 */
final class ShardQueries {
  /**
   * A query of one shard that goes on page by page.
   *
   * @param first the query for the first page
   * @param next returns the query that follows a page; empty if nothing can follow
   */
  record Paging(Query first, BiFunction<Query, Page, Optional<Query>> next) {}

  private final Plugins plugins;
  private final LiveQueries live;
  private final Duration refreshInterval;

  ShardQueries(ActorSystem system, Duration refreshInterval) {
    this.plugins = Plugins.get(system);
    this.live = LiveQueries.get(system);
    this.refreshInterval = refreshInterval;
  }

  <T> Source<T, NotUsed> withShards(Function<Shards, Source<T, NotUsed>> source) {
    return BatchSource.after(() -> plugins.shards().open(), source);
  }

  /** Returns a source for one materialization. */
  static Source<Item, NotUsed> current(Shard shard, Paging paging) {
    PacedPages pages = new PacedPages(shard);
    return BatchSource.of(
        paging.first(),
        query ->
            pages
                .read(() -> shard.read(query))
                .thenApply(page ->
                    new Batch<>(
                        page.getItemsList(),
                        page.getIsEnd() ? Optional.empty() : paging.next().apply(query, page))));
  }

  /** Reads again whenever the shard has a change of the topic. */
  Source<Item, NotUsed> live(Shard shard, int topic, Paging paging) {
    return live.subscribed(
        List.of(shard),
        new int[] {topic},
        0,
        refreshInterval,
        subscription -> {
          PacedPages pages = new PacedPages(shard);
          return BatchSource.of(paging.first(), query -> next(subscription, pages, paging, query));
        });
  }

  private static CompletionStage<Batch<Query>> next(
      Subscription subscription, PacedPages pages, Paging paging, Query query) {
    CompletionStage<Done> change = subscription.nextChange();
    ChangeFeed.Cursor cursor = subscription.cursors().iterator().next();
    return cursor.isBehind()
        ? pages
            .read(() -> cursor.read(query))
            .thenApply(page -> new Batch<>(page.getItemsList(), paging.next().apply(query, page)))
        : change.thenApply(done -> new Batch<>(List.of(), Optional.of(query)));
  }

  /**
   * Returns what all shards have under a tag or in some slices, after an offset.
   *
   * @param isLive whether it goes on with what comes
   */
  Source<Item, NotUsed> byOffset(Selection selection, long after, boolean isLive) {
    return Source$.MODULE$
        .fromMaterializer((_, attributes) -> {
          boolean isForProjection = attributes.getAttribute(ProjectionReads.class).isPresent();
          return byOffset(selection, after, isLive, isForProjection).asScala();
        })
        .asJava()
        .mapMaterializedValue(_ -> NotUsed.getInstance());
  }

  private Source<Item, NotUsed> byOffset(
      Selection selection, long after, boolean isLive, boolean isForProjection) {
    return withShards(shards -> {
      ReadByOffset which =
          selection.query().toBuilder().setIsForProjection(isForProjection).build();
      return isLive
          ? live.subscribed(
              shards.all(),
              Topics.of(which),
              after,
              refreshInterval,
              subscription -> OffsetReader.live(subscription, which))
          : OffsetReader.current(shards.all(), which, after);
    });
  }

  /**
   * Returns ids shard by shard, from the shard of {@code afterId} on.
   *
   * @param ofShard reads the ids of one shard: all, or those after an id
   */
  Source<String, NotUsed> pagedIds(
      Optional<String> afterId,
      long limit,
      BiFunction<Shard, Optional<String>, Source<Item, NotUsed>> ofShard) {
    if (limit < 1) {
      throw new IllegalArgumentException(
          "the limit of a page of ids is " + limit + ": use 1 or more");
    }
    return withShards(
            shards -> {
              int first =
                  afterId.map(id -> shards.numberOf(Names.require("persistence id", id))).orElse(0);
              return Source.from(shards.all().subList(first, shards.all().size()))
                  .flatMapConcat(shard ->
                      ofShard.apply(shard, shard.number() == first ? afterId : Optional.empty()));
            })
        .take(limit)
        .map(Item::getPersistenceId);
  }

  static Optional<Item> last(Page page) {
    return page.getItemsCount() == 0
        ? Optional.empty()
        : Optional.of(page.getItems(page.getItemsCount() - 1));
  }
}
