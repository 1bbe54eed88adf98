package io.troupe.sharding.internal.node.plugins.journal;

import io.troupe.sharding.internal.shard.client.HostTerm;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.Optional;

/**
 * The term of an entity as a claim or a change of state carries it, by which a shard refuses an
 * entity that has a successor.
 *
 * @param term 0 for an actor that is no entity
 * @param termShard see {@code Claim.term_shard}
 */
record Fence(long term, int termShard) {
  private static final Fence NONE = new Fence(0, 0);

  static Fence of(Optional<HostTerm> entity, Shard ofPersistenceId) {
    if (entity.isEmpty()) {
      return NONE;
    }
    HostTerm host = entity.get();
    return new Fence(host.term(), host.shard() == ofPersistenceId.number() ? 0 : host.shard() + 1);
  }
}
