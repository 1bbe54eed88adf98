package io.troupe.sharding.internal.shard.machine;

import io.troupe.actors.FrozenState;
import io.troupe.persistence.database.SortedEntries;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateDatabase.Changes;
import io.troupe.persistence.database.StateDatabase.Frozen;
import io.troupe.sharding.internal.shard.machine.storage.EntryStream;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/**
 * A shard's whole state on its way to another replica: the number -2, and then the entries of each
 * of its two prefixes in ascending order, as an {@link EntryStream} has them. A snapshot of level 7
 * or below has only the entries of the first prefix.
 */
public final class Transfer {
  static final int WITH_BLOCKS = -2;

  private static final int READ_BYTES = 256 << 10;
  private static final int BATCH_BYTES = 1 << 20;
  private static final int MIN_BYTES_TO_COMPACT = 1 << 20;

  private final ShardKeys keys;
  private final StateDatabase database;

  public Transfer(ShardKeys keys, StateDatabase database) {
    this.keys = keys;
    this.database = database;
  }

  /** Returns the state as it is now. */
  FrozenState freeze(BiFunction<ShardKeys, Frozen, EntryStream> format) {
    Frozen frozen = database.freeze();
    return new FrozenState() {
      @Override
      public InputStream newStream() {
        return format.apply(keys, frozen);
      }

      @Override
      public void close() {
        frozen.close();
      }
    };
  }

  /**
   * Replaces the state. How far it was applied is deleted first and comes last: after a crash in
   * between the state counts as empty, and is restored again.
   */
  void restore(InputStream snapshot) throws IOException {
    // A needless deletion would overlap the new tables, and have the engine merge them.
    if (database.get(keys.applied()).isPresent()) {
      database.write(new Changes().delete(keys.applied()));
    }
    DataInputStream in = new DataInputStream(new BufferedInputStream(snapshot, READ_BYTES));
    in.mark(Integer.BYTES);
    boolean hasBlocks = in.readInt() == WITH_BLOCKS;
    if (!hasBlocks) {
      in.reset();
    }
    Changes last = new Changes();
    replace(keys.all(), consumer -> readEntries(in, keys.all(), consumer, last));
    replace(
        keys.allBlocks(),
        hasBlocks
            ? consumer -> readEntries(in, keys.allBlocks(), consumer, last)
            : SortedEntries.NONE);
    database.write(last);
  }

  private void replace(byte[] prefix, SortedEntries entries) throws IOException {
    database.replace(prefix, ShardKeys.afterAllWith(prefix), entries);
  }

  /** Passes on the entries, except that of how far the state was applied: {@code last} gets it. */
  private void readEntries(
      DataInputStream in, byte[] prefix, BiConsumer<byte[], byte[]> consumer, Changes last)
      throws IOException {
    byte[] previous = {};
    for (int length = in.readInt(); length != EntryStream.END; length = in.readInt()) {
      byte[] inShard = read(in, length);
      byte[] key = ByteBuffer.allocate(Integer.BYTES + length).put(prefix).put(inShard).array();
      byte[] value = read(in, in.readInt());
      if (Arrays.equals(key, keys.applied())) {
        last.put(key, value);
      } else if (Arrays.compareUnsigned(key, previous) > 0) {
        consumer.accept(key, value);
        previous = key;
      } else {
        throw new IOException(damaged("its keys are out of order"));
      }
    }
  }

  /** Takes memory only for bytes that are there, whatever the length says. */
  private byte[] read(InputStream in, int length) throws IOException {
    byte[] bytes = in.readNBytes(Math.max(0, length));
    if (bytes.length != length) {
      throw new EOFException(damaged("it has no entry of " + length + " bytes"));
    }
    return bytes;
  }

  private String damaged(String how) {
    return "a snapshot of shard " + keys.shard() + " is damaged: " + how;
  }

  /** Returns whether there is anything, be it what a deletion that was interrupted has left. */
  public boolean hasState() {
    boolean[] found = new boolean[1];
    database.scan(
        keys.all(),
        (key, value) -> {
          found[0] = ShardKeys.hasPrefix(key, keys.all());
          return false;
        });
    return found[0];
  }

  /**
   * Deletes the state, and has its space given back. The blocks go first, for {@link #hasState}.
   */
  void discard() {
    database.write(new Changes().delete(keys.applied()));
    for (byte[] prefix : keys.prefixes().reversed()) {
      if (deleteAll(prefix) >= MIN_BYTES_TO_COMPACT) {
        database.compact(prefix, ShardKeys.afterAllWith(prefix));
      }
    }
  }

  /** Deletes all entries with a prefix, and returns how many bytes they had. */
  private long deleteAll(byte[] prefix) {
    long[] bytes = {0};
    Changes[] batch = {new Changes()};
    database.scan(
        prefix,
        prefix,
        (key, value) -> {
          bytes[0] += key.length + value.remaining();
          batch[0] = writeIfLarge(batch[0].delete(key));
          return true;
        });
    database.write(batch[0]);
    return bytes[0];
  }

  private Changes writeIfLarge(Changes batch) {
    if (batch.bytes() < BATCH_BYTES) {
      return batch;
    }
    database.write(batch);

    return new Changes();
  }
}
