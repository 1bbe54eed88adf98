package io.troupe.sharding.internal.node.plugins.query;

import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/** The progress of one query in one shard. It has one request under way at a time. */
interface ShardCursor {
  Shard shard();

  /** Returns whether the shard may have something that the query has not read. */
  boolean isBehind();

  /** Returns the offset up to which the shard has nothing more for the query, and never will. */
  long completeTo();

  /** Completes when the cursor is complete up to an offset, or else is behind. */
  CompletionStage<Done> awaitPassed(long offset);

  CompletionStage<Page> read(Query next);
}
