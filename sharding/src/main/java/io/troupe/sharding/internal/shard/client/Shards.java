package io.troupe.sharding.internal.shard.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.protocols.ring.KeySpace;
import java.util.List;

/**
 * A way to each shard, wherever it is.
 *
 * @param keys tells the shard of a persistence id
 * @param all by number
 */
public record Shards(KeySpace keys, List<Shard> all) {
  public Shards {
    all = List.copyOf(all);
  }

  /** Returns the number of the shard that holds a persistence id. */
  public int numberOf(String persistenceId) {
    return keys.shardOf(persistenceId.getBytes(UTF_8));
  }

  /** Returns the shard that holds a persistence id. */
  public Shard of(String persistenceId) {
    return all.get(numberOf(persistenceId));
  }
}
