package io.troupe.sharding.internal.node.plugins.journal;

import io.troupe.sharding.internal.shard.client.HostTerm;
import io.troupe.sharding.internal.shard.machine.records.Guests;
import io.troupe.sharding.internal.shard.machine.storage.IdHashes;
import java.util.Optional;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * The actor that recovers or changes a persistence id, as a shard tells actors apart.
 *
 * @param host the leadership of its entity; empty if it belongs to none
 * @param entity the key of that entity; empty if it belongs to none
 * @param isDescendant whether it is not the entity's own actor
 */
public record Claimant(Optional<HostTerm> host, String entity, boolean isDescendant) {
  /** An actor that belongs to no entity. */
  public static final Claimant PLAIN = new Claimant(Optional.empty(), "", false);

  /** Returns the claimant for the sender of a request, which may have none. */
  public static Claimant of(@Nullable ActorRef actor) {
    if (actor == null) {
      return PLAIN;
    }
    ActorPath path = actor.path();
    return HostTerm.entityOf(path)
        .map(it -> new Claimant(HostTerm.of(path), HostTerm.keyOf(it), !it.equals(path)))
        .orElse(PLAIN);
  }

  /** Returns whether the shard may make it a guest of an id. */
  boolean mayBeGuest(String persistenceId) {
    return !entity.equals(persistenceId);
  }

  /** Returns {@code Claim.actor}. */
  long inClaim(String persistenceId) {
    if (entity.isEmpty()) {
      return Guests.NO_ENTITY;
    }
    return entity.equals(persistenceId) ? Guests.OWN_ENTITY : hashOfEntity();
  }

  /** Returns {@code Append.actor}. */
  long inChange(String persistenceId) {
    return !isDescendant && entity.equals(persistenceId) ? 0 : inClaim(persistenceId);
  }

  /**
   * Returns {@code SaveSnapshot.actor}. An entity does not have the state that its child saves, so
   * the child is named as another entity is. The shards of all releases then have the entity
   * recover again, and take no rows from it until it has.
   */
  long inSnapshot(String persistenceId) {
    return isDescendant ? hashOfEntity() : inChange(persistenceId);
  }

  private long hashOfEntity() {
    return IdHashes.of(entity).asReadOnlyByteBuffer().getLong() | Long.MIN_VALUE;
  }
}
