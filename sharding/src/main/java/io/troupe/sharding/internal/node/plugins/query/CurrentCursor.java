package io.troupe.sharding.internal.node.plugins.query;

import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/**
 * The cursor of a query by offset that ends. Its reads are linearizable, because a replica that has
 * passed an offset may still lack a deletion.
 */
final class CurrentCursor implements ShardCursor {
  private final Shard shard;

  private long readTo;
  private boolean hasMore = true;

  CurrentCursor(Shard shard, long after) {
    this.shard = shard;
    this.readTo = after;
  }

  @Override
  public Shard shard() {
    return shard;
  }

  @Override
  public boolean isBehind() {
    return hasMore;
  }

  @Override
  public long completeTo() {
    return readTo;
  }

  @Override
  public CompletionStage<Done> awaitPassed(long offset) {
    return shard
        .pass(offset)
        .thenApply(passed -> {
          hasMore = true;
          return Done.getInstance();
        });
  }

  @Override
  public CompletionStage<Page> read(Query next) {
    return shard
        .read(next)
        .thenApply(page -> {
          hasMore = !page.getIsEnd();
          readTo = Math.max(readTo, page.getCompleteTo());
          return page;
        });
  }
}
