package io.troupe.sharding.internal.node.plugins.query;

import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;

/**
 * The cursor of a query by offset that ends. Its first read is linearizable, because a replica that
 * has passed an offset may still lack a deletion.
 */
final class CurrentCursor implements ShardCursor {
  private final Shard shard;

  private Function<Query, CompletionStage<Page>> reader;
  private long readTo;
  private boolean hasMore = true;

  CurrentCursor(Shard shard, long after) {
    this.shard = shard;
    this.reader = shard.newReader();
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
          reader = shard.newReader(); // which sees that the offset is passed
          hasMore = true;
          return Done.getInstance();
        });
  }

  @Override
  public CompletionStage<Page> read(Query next) {
    return reader
        .apply(next)
        .thenApply(page -> {
          hasMore = !page.getIsEnd();
          readTo = Math.max(readTo, page.getCompleteTo());
          return page;
        });
  }
}
