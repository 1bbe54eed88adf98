package io.troupe.sharding.internal.shard.machine.backup;

import io.troupe.persistence.database.StateDatabase.Frozen;
import io.troupe.sharding.internal.proto.cut.CutCursor;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import troupe.shaded.protobuf.ByteString;

/**
 * The streams of as many neighbouring persistence ids as fit into a few megabytes, sorted by their
 * numbers. Their addresses lie in that order, and neighbours often share a block. All replicas form
 * the same groups. Immutable.
 *
 * <p>A cursor within a group also fits a later cut. There the group lacks the streams that have
 * begun meanwhile, which are changes since the earlier cut.
 */
final class StreamGroup {
  private static final int MAX_BYTES = 8 << 20;

  /** About how many bytes of memory a stream takes beyond its id. */
  private static final int STREAM_BYTES = 150;

  record Member(String id, long number) {}

  private final ByteString from;
  private final NavigableMap<Long, Member> byNumber = new TreeMap<>();
  private @Nullable ByteString next;
  private byte[] lastKey = new byte[0];
  private long bytes;

  /** Reads the group of a cursor. */
  StreamGroup(ShardKeys keys, Frozen frozen, CutCursor at) {
    this.from = at.getKey();
    byte[] prefix = keys.allStreams();
    byte[] knownEnd = at.getLastKey().toByteArray();
    boolean isKnown = at.getLastStream() > 0;
    long lastStream = isKnown ? at.getLastStream() : Long.MAX_VALUE;
    frozen.scan(
        from.isEmpty() ? prefix : from.toByteArray(),
        (key, value) -> {
          if (!ShardKeys.hasPrefix(key, prefix)) {
            return false;
          } else if (isKnown ? Arrays.compareUnsigned(key, knownEnd) > 0 : bytes >= MAX_BYTES) {
            next = ByteString.copyFrom(key);
            return false;
          }
          add(key, value, lastStream);
          return true;
        });
  }

  private void add(byte[] key, ByteBuffer value, long lastStream) {
    bytes += STREAM_BYTES + key.length;
    lastKey = key;
    StreamRecord stream = Overlay.parse(value, StreamRecord.parser());
    if (stream.getNumber() != 0 && stream.getNumber() <= lastStream) { // 0: it is claimed only
      byNumber.put(stream.getNumber(), new Member(ShardKeys.idInState(key), stream.getNumber()));
    }
  }

  /** Returns the cursor at an event of a member. */
  CutCursor cursorAt(Member stream, long sequenceNr) {
    return CutCursor.newBuilder()
        .setKey(from)
        .setLastKey(ByteString.copyFrom(lastKey))
        .setLastStream(byNumber.lastKey())
        .setStream(stream.number())
        .setNumber(sequenceNr)
        .build();
  }

  boolean beginsAt(ByteString key) {
    return from.equals(key);
  }

  /** Returns the streams from a number on. */
  Collection<Member> from(long number) {
    return byNumber.tailMap(number).values();
  }

  /** Returns the key at which the next group begins; empty if this is the last. */
  Optional<ByteString> next() {
    return Optional.ofNullable(next);
  }
}
