package io.troupe.sharding.internal.entity;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Looks for an entity id that a classic extractor puts into two shards. Cluster Sharding runs two
 * entities then, and Troupe one. It looks at a region's first messages, and then at a sample.
 */
final class ShardIds {
  private static final int FIRST_MESSAGES = 10_000;

  /** A prime, so that senders which take turns are all sampled. */
  private static final int SAMPLE_EVERY = 101;

  private static final int MAX_ENTITIES = 1_000;
  private static final int MAX_ID_CHARS = 256;

  private final Function<Object, Optional<String>> shardId;
  private final Runnable report;
  private final Map<String, String> seen = new HashMap<>();
  private long messages;

  ShardIds(Function<Object, Optional<String>> shardId, Runnable report) {
    this.shardId = shardId;
    this.report = report;
  }

  void check(String entityId, Object message) {
    messages++;
    if ((messages <= FIRST_MESSAGES || messages % SAMPLE_EVERY == 0)
        && entityId.length() <= MAX_ID_CHARS) {
      shardId.apply(message).ifPresent(shard -> note(entityId, shard));
    }
  }

  private void note(String entityId, String shard) {
    String earlier = seen.put(entityId, shard);
    if (earlier != null && !earlier.equals(shard)) {
      report.run();
    }
    if (seen.size() > MAX_ENTITIES) {
      seen.clear();
    }
  }
}
