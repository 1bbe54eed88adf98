package io.troupe.sharding.internal.node.plugins.journal;

import io.troupe.sharding.internal.base.pekko.RecoveringActor;
import io.troupe.sharding.internal.shard.client.HostTerm;
import io.troupe.sharding.internal.shard.client.HostedEntities;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The leaderships under which the {@code DurableStateBehavior}s of this node run, by persistence
 * id, for entities and their descendants. Thread-safe.
 */
final class StateOwners {
  private static final int MIN_SIZE_TO_SWEEP = 1_024;

  private record Owner(RecoveringActor actor, HostTerm term) {}

  private final Map<String, Owner> owners = new ConcurrentHashMap<>();
  private final HostedEntities entities;

  /** Stopped actors are dropped whenever the map has doubled. */
  private int sizeToSweep = MIN_SIZE_TO_SWEEP;

  StateOwners(HostedEntities entities) {
    this.entities = entities;
  }

  /**
   * An actor recovers. Returns its leadership; empty if it belongs to no entity. The entity whose
   * key is the id stays the owner while it runs here.
   */
  synchronized Optional<HostTerm> recovers(String persistenceId, RecoveringActor actor) {
    Claimant claimant = Claimant.of(actor.ref());
    Optional<HostTerm> term = claimant.host();
    if (claimant.entity().equals(persistenceId) || ofEntity(persistenceId).isEmpty()) {
      term.ifPresent(it -> owners.put(persistenceId, new Owner(actor, it)));
    }
    if (owners.size() >= sizeToSweep) {
      owners.values().removeIf(owner -> owner.actor().isStopped());
      sizeToSweep = Math.max(MIN_SIZE_TO_SWEEP, 2 * owners.size());
    }
    return term;
  }

  /**
   * Returns the leadership of the entity whose key is this id, for one that calls the store itself.
   */
  Optional<HostTerm> ofEntity(String persistenceId) {
    return entities.termOf(persistenceId);
  }

  /** Returns the leadership under which a state is changed from this node. */
  Optional<HostTerm> of(String persistenceId) {
    Owner owner = owners.get(persistenceId);
    return owner == null || owner.actor().isStopped()
        ? ofEntity(persistenceId)
        : Optional.of(owner.term());
  }
}
