package io.troupe.sharding.internal.shard.machine.purge;

import io.troupe.sharding.internal.proto.store.EraseEntity;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.shard.machine.records.ChangeIndex;
import io.troupe.sharding.internal.shard.machine.records.EntityTypes;
import io.troupe.sharding.internal.shard.machine.records.Events;
import io.troupe.sharding.internal.shard.machine.records.Replies;
import io.troupe.sharding.internal.shard.machine.records.Snapshots;
import io.troupe.sharding.internal.shard.machine.records.States;
import io.troupe.sharding.internal.shard.machine.records.Uploads;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;

/**
 * Removes all that a shard has of a persistence id or an entity. A hash of the id stays, by which
 * the shard refuses a snapshot that the erased actor still sends.
 */
public record ErasedIds(
    ShardKeys keys,
    Overlay overlay,
    Events events,
    Snapshots snapshots,
    States states,
    Uploads uploads,
    ErasedEventsPurge erasedEvents,
    ChangeIndex changes) {

  /** Unfinished uploads are dropped, as they may have anything; their senders begin again. */
  public Reply erase(String id) {
    StreamRecord stream = events.stream(id);
    boolean hadSnapshots = snapshots.erase(id);
    boolean hadState = states.erase(id);
    boolean wasListed = changes.lists(id); // also after its last snapshot is deleted
    changes.erased(id);
    boolean hadRecord = !stream.equals(StreamRecord.getDefaultInstance());
    if (!hadSnapshots && !hadState && !hadRecord && !wasListed && !isOfRememberedEntity(id)) {
      return wasErased(id);
    }
    events.erase(id);
    if (stream.getNumber() != 0) {
      overlay.delete(keys.name(stream.getNumber()));
      erasedEvents.add(stream.getNumber(), EntityTypes.of(id));
    }
    events.noteErased(id, stream.getNumber());
    uploads.dropAll();
    return Replies.done(1);
  }

  /**
   * An entity that has started by the claim of its type may have left nothing else. Without that
   * claim, its data may be under another persistence id, and must not be reported as erased.
   */
  private boolean isOfRememberedEntity(String id) {
    String type = EntityTypes.of(id);
    if (type.isEmpty() || !events.isTypeClaimed(id)) {
      return false;
    }
    String entityId = id.substring(type.length() + 1);
    return overlay.get(keys.remembered(type, entityId)).isPresent()
        || changes.listsRemembered(type, entityId);
  }

  /** Answers with 1 if anything of an id was ever erased, and else with 0. */
  public Reply wasErased(String id) {
    return Replies.done(events.erasedNumber(id).isPresent() ? 1 : 0);
  }

  public Reply forget(EraseEntity entity) {
    overlay.delete(keys.remembered(entity.getType(), entity.getEntityId()));
    changes.erasedRemembered(entity.getType(), entity.getEntityId());
    return Replies.DONE;
  }
}
