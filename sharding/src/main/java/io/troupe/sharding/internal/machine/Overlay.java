package io.troupe.sharding.internal.machine;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateDatabase.Changes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import troupe.shaded.protobuf.InvalidProtocolBufferException;
import troupe.shaded.protobuf.MessageLite;
import troupe.shaded.protobuf.Parser;

/**
 * The database with changes that were made to it and are not written yet. So the changes of many
 * commands become one write, and each command sees those before it. Not thread-safe.
 */
final class Overlay {
  /** About how many bytes of memory a change takes beyond its key and value. */
  private static final int CHANGE_BYTES = 100;

  private static final ByteBuffer NONE = ByteBuffer.allocate(0);

  private final StateDatabase database;
  private final NavigableMap<byte[], Optional<ByteBuffer>> changed =
      new TreeMap<>(Arrays::compareUnsigned);
  private long bytes;
  private long freedBytes;

  Overlay(StateDatabase database) {
    this.database = database;
  }

  Optional<ByteBuffer> get(byte[] key) {
    Optional<ByteBuffer> changedValue = changed.get(key);
    return changedValue == null ? database.get(key) : changedValue.map(ByteBuffer::duplicate);
  }

  /** Returns the message under a key, or empty if there is none. */
  <M extends MessageLite> Optional<M> get(byte[] key, Parser<M> parser) {
    return get(key).map(bytes -> parse(bytes, parser));
  }

  void put(byte[] key, byte[] value) {
    change(key, Optional.of(ByteBuffer.wrap(value)));
  }

  void put(byte[] key, MessageLite value) {
    put(key, value.toByteArray());
  }

  void putLongs(byte[] key, long... numbers) {
    ByteBuffer value = ByteBuffer.allocate(numbers.length * Long.BYTES);
    for (long number : numbers) {
      value.putLong(number);
    }
    put(key, value.array());
  }

  /** Adds bytes at the end of a value, or begins one with them. */
  void append(byte[] key, byte[] more) {
    ByteBuffer value = get(key).orElse(NONE);
    int end = value.limit();
    boolean hasRoom = !value.isReadOnly() && value.capacity() - end >= more.length;
    ByteBuffer longer =
        hasRoom ? value : ByteBuffer.allocate(2 * (end + more.length)).put(value).rewind();
    change(key, Optional.of(longer.limit(end + more.length).put(end, more)));
  }

  void delete(byte[] key) {
    change(key, Optional.empty());
  }

  /** Counts the bytes of a value that is deleted, and that the database's files still hold. */
  void freed(int valueBytes) {
    freedBytes += valueBytes;
  }

  /** Returns the sum of what was {@link #freed}. */
  long freedBytes() {
    return freedBytes;
  }

  private void change(byte[] key, Optional<ByteBuffer> value) {
    Optional<ByteBuffer> before = changed.put(key, value);
    bytes += valueBytes(value);
    bytes += before == null ? CHANGE_BYTES + key.length : -valueBytes(before);
  }

  private static int valueBytes(Optional<ByteBuffer> value) {
    return value.map(ByteBuffer::limit).orElse(0);
  }

  /** Returns whether there are changes to keys that begin with a prefix. */
  boolean hasChanges(byte[] prefix) {
    byte[] first = changed.ceilingKey(prefix);
    return first != null && ShardKeys.hasPrefix(first, prefix);
  }

  /** Returns about how many bytes of memory the changes take. */
  long bytes() {
    return bytes;
  }

  /** Returns all entries whose keys begin with a prefix; there must be few. */
  NavigableMap<byte[], ByteBuffer> startingWith(byte[] prefix) {
    NavigableMap<byte[], ByteBuffer> found = new TreeMap<>(Arrays::compareUnsigned);
    database.scan(
        prefix,
        (key, value) -> {
          boolean belongs = ShardKeys.hasPrefix(key, prefix);
          if (belongs) {
            found.put(key, value);
          }
          return belongs;
        });
    for (Map.Entry<byte[], Optional<ByteBuffer>> change : changed.tailMap(prefix).entrySet()) {
      if (!ShardKeys.hasPrefix(change.getKey(), prefix)) {
        break;
      }
      change
          .getValue()
          .ifPresentOrElse(
              value -> found.put(change.getKey(), value.duplicate()),
              () -> found.remove(change.getKey()));
    }
    return found;
  }

  /** Returns the first key from a key on, among those with a prefix. */
  Optional<byte[]> firstKey(byte[] from, byte[] prefix) {
    List<byte[]> firsts = new ArrayList<>(2);
    for (Map.Entry<byte[], Optional<ByteBuffer>> change : changed.tailMap(from).entrySet()) {
      if (!ShardKeys.hasPrefix(change.getKey(), prefix)) {
        break;
      } else if (change.getValue().isPresent()) {
        firsts.add(change.getKey());
        break;
      }
    }
    database.scan(
        from,
        (key, value) -> {
          boolean belongs = ShardKeys.hasPrefix(key, prefix);
          boolean isCurrent = !changed.containsKey(key);
          if (belongs && isCurrent) {
            firsts.add(key);
          }
          return belongs && !isCurrent;
        });
    return firsts.stream().min(Arrays::compareUnsigned);
  }

  /** Returns all entries as they are now, without writing any. Close it. */
  StateDatabase.Frozen freeze() {
    return new FrozenOverlay(database.freeze(), changed);
  }

  /** Writes all changes at once. */
  void write() {
    Changes changes = new Changes();
    changed.forEach(
        (key, value) ->
            value.ifPresentOrElse(
                bytes -> changes.put(key, bytesOf(bytes)), () -> changes.delete(key)));
    database.write(changes);
    forget();
  }

  private static byte[] bytesOf(ByteBuffer value) {
    byte[] bytes = new byte[value.limit()];
    value.get(0, bytes);
    return bytes;
  }

  /** Drops all changes. */
  void forget() {
    changed.clear();
    bytes = 0;
  }

  /** Reads a message that this package wrote. */
  static <M extends MessageLite> M parse(ByteBuffer bytes, Parser<M> parser) {
    try {
      return parser.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new JournalException.Damaged("a record of the state database is not readable", e);
    }
  }
}
