package io.troupe.sharding.internal.shard.machine.rows;

import io.troupe.sharding.internal.proto.rows.Horizon;
import io.troupe.sharding.internal.proto.rows.SendSeen;
import io.troupe.sharding.internal.shard.machine.storage.Digest;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.RowKeys;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps a send from counting again after its receipt has expired.
 *
 * <p>A receipt expires only after a read of the sender's shard has shown that the send is gone, and
 * the deletion of a send passes an offset. So every copy of that send's command comes from a read
 * at a lower offset. The {@link Horizon} refuses those, whenever they arrive. A send that still
 * waits may be refused with them, and gets through after the next read.
 */
final class Horizons {
  private final RowKeys keys;
  private final Overlay overlay;
  private final Digest digest;

  /** By the senders' shard. */
  private final Map<Integer, Horizon> known = new HashMap<>();

  Horizons(RowKeys keys, Overlay overlay, Digest digest) {
    this.keys = keys;
    this.overlay = overlay;
    this.digest = digest;
  }

  /** Forgets everything, because the state is replaced. */
  void reset() {
    known.clear();
  }

  /** Returns whether a send may have had a receipt that has expired. */
  boolean covers(int senderShard, long number, SendSeen seen) {
    Horizon horizon = of(senderShard);
    long passed = seen.getShard() == senderShard ? seen.getPassed() : 0;
    return number <= horizon.getNumber() && passed < horizon.getPassed();
  }

  /** Notes that a receipt expires, as its send was gone when its shard had passed an offset. */
  void raise(int senderShard, long number, long passed) {
    Horizon before = of(senderShard);
    if (number > before.getNumber() || passed > before.getPassed()) {
      Horizon after =
          Horizon.newBuilder()
              .setNumber(Math.max(number, before.getNumber()))
              .setPassed(Math.max(passed, before.getPassed()))
              .build();
      byte[] value = after.toByteArray();
      digest.add(value);
      overlay.put(keys.horizon(senderShard), value);
      known.put(senderShard, after);
    }
  }

  private Horizon of(int senderShard) {
    return known.computeIfAbsent(
        senderShard,
        shard ->
            overlay
                .get(keys.horizon(shard), Horizon.parser())
                .orElse(Horizon.getDefaultInstance()));
  }
}
