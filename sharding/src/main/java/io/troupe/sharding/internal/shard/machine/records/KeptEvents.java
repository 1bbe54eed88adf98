package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.store.KeptDeletion;
import io.troupe.sharding.internal.proto.store.KeptDeletions;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.shard.machine.blocks.EventAddress;
import io.troupe.sharding.internal.shard.machine.blocks.EventLog;
import io.troupe.sharding.internal.shard.machine.blocks.EventReader;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The deletions whose events a shard still keeps for projections, in the order of their offsets.
 * The shard knows no projection: its leader reads this list, asks the projections, and then
 * releases the deletions that all have passed. Not thread-safe.
 */
public final class KeptEvents {
  /** The most deletions in one answer, and so in one command. */
  public static final int MAX_DELETIONS = 500;

  private final ShardKeys keys;
  private final Overlay overlay;
  private final EventLog log;

  /** The smallest key, so that no scan passes over the deleted keys before it. */
  private byte @Nullable [] first;

  KeptEvents(ShardKeys keys, Overlay overlay, EventLog log) {
    this.log = log;
    this.keys = keys;
    this.overlay = overlay;
  }

  /** Returns the sequence number up to which not even a projection can read a stream's events. */
  public static long goneTo(StreamRecord stream) {
    return stream.hasKeptAfter() ? stream.getKeptAfter() : stream.getDeletedTo();
  }

  /** Returns the sequence number up to which a backup or an export has no event of an id. */
  public static long goneTo(History history) {
    return history.hasKeptAfter() ? history.getKeptAfter() : history.getDeletedTo();
  }

  /** Has a stream keep its deleted events after a sequence number, if there are any. */
  public static StreamRecord.Builder keepAfter(long goneTo, StreamRecord.Builder stream) {
    return goneTo < stream.getDeletedTo() ? stream.setKeptAfter(goneTo) : stream.clearKeptAfter();
  }

  void read() {
    findFirst(keys.allKeptDeletions());
  }

  private void findFirst(byte[] from) {
    first = overlay.firstKey(from, keys.allKeptDeletions()).orElse(null);
  }

  public boolean isEmpty() {
    return first == null;
  }

  /**
   * Lists the last deletion of a stream, if the stream keeps events. Sequence numbers have gaps, so
   * a later event may stand for the last deleted one. A restore may not have loaded that address
   * yet, and calls again.
   */
  public void add(StreamRecord stream) {
    if (!stream.hasKeptAfter()) {
      return;
    }
    for (EventAddress last : log.reader().addressesAfter(stream, stream.getDeletedTo() - 1, 1)) {
      KeptDeletion.Builder deletion =
          KeptDeletion.newBuilder()
              .setStream(stream.getNumber())
              .setTo(stream.getDeletedTo())
              .setOffset(last.offset());
      byte[] key = keys.keptDeletion(deletion.getOffset(), deletion.getTo());
      overlay.put(key, deletion.build());
      if (first == null || Arrays.compareUnsigned(key, first) < 0) {
        first = key;
      }
    }
  }

  /**
   * Returns the first deletions, each with the timestamp of its last event unless that is erased.
   */
  public KeptDeletions list() {
    KeptDeletions.Builder found = KeptDeletions.newBuilder();
    if (first != null) {
      overlay.scan(
          first,
          keys.allKeptDeletions(),
          (_, value) ->
              found.addDeletions(Overlay.parse(value, KeptDeletion.parser())).getDeletionsCount()
                  < MAX_DELETIONS);
    }
    EventReader events = log.reader();
    for (KeptDeletion.Builder deletion : found.getDeletionsBuilderList()) {
      events
          .find(deletion.getOffset())
          .ifPresent(it -> deletion.setTimestamp(it.record().getEvent().getTimestamp()));
    }
    return found.build();
  }

  void remove(KeptDeletions released) {
    released
        .getDeletionsList()
        .forEach(it -> overlay.delete(keys.keptDeletion(it.getOffset(), it.getTo())));
    if (first != null) {
      findFirst(first);
    }
  }
}
