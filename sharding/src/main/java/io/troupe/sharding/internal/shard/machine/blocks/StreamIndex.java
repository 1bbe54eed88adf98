package io.troupe.sharding.internal.shard.machine.blocks;

import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.shard.machine.storage.BlockKeys;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import troupe.shaded.protobuf.ByteString;

/**
 * The {@link EventAddress}es of each stream's events. The newest ones lie in the stream's record,
 * which an event changes anyway. The others lie in groups, each in a row of its own. Not
 * thread-safe.
 */
public record StreamIndex(BlockKeys keys, Overlay overlay) {
  private static final int MAX_IN_RECORD = 16;
  private static final int MAX_IN_GROUP = 256;

  /** Adds the next addresses of a stream. */
  public void add(StreamRecord.Builder stream, List<EventAddress> added) {
    stream.setAddresses(
        EventAddress.tryAppend(stream.getAddresses(), added, overlay.limit(MAX_IN_RECORD))
            .orElseGet(() -> groupAllButLast(stream, added)));
  }

  /** Returns the last address, encoded. */
  private ByteString groupAllButLast(StreamRecord.Builder stream, List<EventAddress> added) {
    List<EventAddress> all = EventAddress.decode(stream.getAddresses());
    all.addAll(added);
    EventAddress last = all.removeLast();
    putGroups(stream.getNumber(), all);
    return EventAddress.encode(List.of(last));
  }

  /** Copies the addresses of a record into a group, as the record is going to lose them. */
  public void detach(StreamRecord stream) {
    putGroups(stream.getNumber(), EventAddress.decode(stream.getAddresses()));
  }

  /** Adds addresses that follow each other, to a stream whose record has none. */
  public void putGroups(long stream, List<EventAddress> addresses) {
    for (int from = 0; from < addresses.size(); from += MAX_IN_GROUP) {
      List<EventAddress> group =
          addresses.subList(from, Math.min(addresses.size(), from + MAX_IN_GROUP));
      overlay.put(
          keyOf(keys, stream, group.getLast().sequenceNr()),
          EventAddress.encode(group).toByteArray());
    }
  }

  /** Deletes the groups that end within a range of sequence numbers, without its first number. */
  public void dropGroups(long stream, long after, long to) {
    List<byte[]> groups = new ArrayList<>();
    overlay.scan(
        keyOf(keys, stream, after + 1),
        keys.addresses(stream),
        (key, _) -> ShardKeys.lastLong(key) <= to && groups.add(key));
    groups.forEach(overlay::delete);
  }

  /** Returns a stream's first addresses after a sequence number. They may be of deleted events. */
  public List<EventAddress> after(StreamRecord stream, long sequenceNr, int atMost) {
    return after(keys, overlay::scan, stream, sequenceNr, atMost);
  }

  static List<EventAddress> after(
      BlockKeys keys, Overlay.Scanner rows, StreamRecord stream, long sequenceNr, int atMost) {
    List<EventAddress> found = new ArrayList<>();
    Predicate<List<EventAddress>> take =
        group -> {
          for (EventAddress next : group) {
            if (next.sequenceNr() > sequenceNr && found.size() < atMost) {
              found.add(next);
            }
          }
          return found.size() < atMost;
        };
    List<EventAddress> newest = EventAddress.decode(stream.getAddresses());
    long beforeNewest = newest.isEmpty() ? Long.MAX_VALUE : newest.getFirst().sequenceNr() - 1;
    if (sequenceNr < beforeNewest) {
      rows.scan(
          keyOf(keys, stream.getNumber(), sequenceNr + 1),
          keys.addresses(stream.getNumber()),
          (key, value) ->
              take.test(EventAddress.decode(ByteString.copyFrom(value)))
                  && ShardKeys.lastLong(key) < beforeNewest);
    }
    var _ = take.test(newest);
    return found;
  }

  private static byte[] keyOf(BlockKeys keys, long stream, long lastSequenceNr) {
    return ShardKeys.numbered(keys.addresses(stream), lastSequenceNr);
  }
}
