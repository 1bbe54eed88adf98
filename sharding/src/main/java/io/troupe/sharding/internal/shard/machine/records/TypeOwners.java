package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.sharding.internal.proto.store.ClaimType;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import io.troupe.sharding.internal.shard.machine.storage.Digest;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.util.HashMap;
import java.util.Map;

/**
 * For each entity type, the latest leader of the shard that has started such entities. It owns all
 * persistence ids of the type that no actor has claimed singly. Not thread-safe.
 */
final class TypeOwners {
  /**
   * A leader, by its term and the run of its ActorSystem.
   *
   * @param term 0 if no leader has claimed the type; the run is 0 then, too
   */
  record Owner(long term, long run) {}

  private static final Owner NOBODY = new Owner(0, 0);

  private final ShardKeys keys;
  private final Overlay overlay;
  private final Digest digest;
  private final Map<String, Owner> byType = new HashMap<>();

  TypeOwners(ShardKeys keys, Overlay overlay, Digest digest) {
    this.keys = keys;
    this.overlay = overlay;
    this.digest = digest;
  }

  /** Takes the owners that are stored. */
  void read() {
    byType.clear();
    for (var stored : overlay.startingWith(keys.typeOwner("")).values()) {
      note(Overlay.parse(stored, ClaimType.parser()));
    }
  }

  Reply claim(ClaimType claim) {
    if (claim.getTerm() < byType.getOrDefault(claim.getType(), NOBODY).term()) {
      return Replies.refused(Refused.Reason.NOT_NEXT, "another node leads the shard by now");
    }
    byte[] value = claim.toByteArray();
    digest.add(value);
    overlay.put(keys.typeOwner(claim.getType()), value);
    note(claim);
    return Replies.DONE;
  }

  private void note(ClaimType claim) {
    byType.put(claim.getType(), new Owner(claim.getTerm(), claim.getRun()));
  }

  /** Returns the owner of the type of a persistence id. */
  Owner of(String persistenceId) {
    return byType.getOrDefault(EntityTypes.of(persistenceId), NOBODY);
  }
}
