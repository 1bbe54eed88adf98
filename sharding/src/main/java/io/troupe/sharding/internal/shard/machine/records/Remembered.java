package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Remember;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;

/** The entities that whoever leads the shard starts by itself. */
public final class Remembered {
  private final ShardKeys keys;
  private final Overlay overlay;
  private final ChangeIndex changes;

  public Remembered(ShardKeys keys, Overlay overlay, ChangeIndex changes) {
    this.changes = changes;
    this.keys = keys;
    this.overlay = overlay;
  }

  /** An earlier leader must not forget an entity that its successor runs. */
  public Reply change(Remember change) {
    if (change.getTerm() > 0) {
      byte[] key = keys.rememberedInTerm(change.getType());
      long latest = overlay.get(key).map(value -> value.getLong(0)).orElse(0L);
      if (change.getTerm() < latest) {
        return Replies.refused(Refused.Reason.NOT_NEXT, "another node leads the shard by now");
      }
      overlay.putLongs(key, change.getTerm());
    }
    for (String entityId : change.getEntityIdsList()) {
      byte[] key = keys.remembered(change.getType(), entityId);
      if (change.getForget()) {
        overlay.delete(key);
      } else {
        overlay.putLongs(key);
      }
      changes.rememberedChanged(change.getType(), entityId);
    }
    return Replies.DONE;
  }
}
