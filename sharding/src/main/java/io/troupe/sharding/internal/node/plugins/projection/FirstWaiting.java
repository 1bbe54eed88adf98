package io.troupe.sharding.internal.node.plugins.projection;

import io.troupe.actors.spi.BackgroundWork;
import io.troupe.actors.spi.Stages;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.proto.projection.Feed;
import io.troupe.sharding.internal.proto.projection.Handled;
import io.troupe.sharding.internal.proto.projection.Position;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Finds the first event or state that waits behind a position with a feed. A worker stores no
 * offset while nothing comes for it, so the offset alone does not say what it has passed.
 * Thread-safe.
 */
final class FirstWaiting {
  private static final int MAX_SEARCHES = 16_384;

  private record Search(int shard, Feed feed, long after, List<Handled> ahead) {}

  private final Steps steps;

  /** Up to where searches have found nothing, so that none passes over other slices twice. */
  private final LinkedHashMap<Search, Long> emptyUpTo = new LinkedHashMap<>(16, 0.75f, true);

  FirstWaiting(Steps steps) {
    this.steps = steps;
  }

  /** Returns the start of the backlog in all shards. Its count means nothing. */
  CompletionStage<Backlog> in(Shards shards, Position position) {
    return Stages.all(shards.all().stream().map(shard -> in(shards, shard, position)))
        .thenApply(all -> all.stream().reduce(Backlog::plus).orElseThrow());
  }

  /** Does the same for one shard. */
  CompletionStage<Backlog> in(Shards shards, Shard shard, Position position) {
    return CompletableFuture.completedStage(position)
        .thenCompose(_ -> Backlog.startOf(shards, position))
        .thenCompose(after -> {
          Search search =
              new Search(shard.number(), position.getFeed(), after, position.getAheadList());
          return find(shard, position, search);
        });
  }

  private CompletionStage<Backlog> find(Shard shard, Position position, Search search) {
    CompletableFuture<Backlog> found = new CompletableFuture<>();
    AtomicLong from = new AtomicLong(startOf(search));
    return steps
        .repeat(() ->
            shard
                .pace()
                .run(BackgroundWork.SEARCHES, () -> Backlog.readFirst(shard, position, from.get()))
                .thenApply(part -> {
                  if (part.first().isPresent() || part.isComplete()) {
                    return !found.complete(part);
                  }
                  from.set(part.firstOffset());
                  noteEmpty(search, part.firstOffset());
                  return true;
                }))
        .thenCompose(_ -> found);
  }

  private synchronized long startOf(Search search) {
    return emptyUpTo.getOrDefault(search, search.after());
  }

  private synchronized void noteEmpty(Search search, long upTo) {
    emptyUpTo.merge(search, upTo, Math::max);
    if (emptyUpTo.size() > MAX_SEARCHES) {
      emptyUpTo.pollFirstEntry();
    }
  }
}
