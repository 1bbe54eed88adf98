package io.troupe.sharding.internal.shard.machine;

import io.troupe.actors.FrozenState;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateDatabase.Changes;
import io.troupe.persistence.database.StateDatabase.Frozen;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.BiConsumer;

/**
 * A shard's whole state on its way to another replica: all its keys in ascending order, without the
 * shard's number, and values, each with its length before it; a length of -1 ends them.
 */
public final class Transfer {
  private static final int BATCH_BYTES = 1 << 20;
  private static final int MIN_BYTES_TO_COMPACT = 1 << 20;
  private static final int END = -1;

  private final ShardKeys keys;
  private final StateDatabase database;

  public Transfer(ShardKeys keys, StateDatabase database) {
    this.keys = keys;
    this.database = database;
  }

  /** Returns the state as it is now. */
  FrozenState freeze() {
    Frozen frozen = database.freeze();
    return new FrozenState() {
      @Override
      public InputStream newStream() {
        return new ShardStream(keys.all(), frozen);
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
    Changes last = new Changes();
    database.replace(
        keys.all(),
        new ShardKeys(keys.shard() + 1).all(),
        consumer -> readEntries(snapshot, consumer, last));
    database.write(last);
  }

  /** Passes on the entries, except that of how far the state was applied: {@code last} gets it. */
  private void readEntries(InputStream snapshot, BiConsumer<byte[], byte[]> consumer, Changes last)
      throws IOException {
    DataInputStream in = new DataInputStream(new BufferedInputStream(snapshot, BATCH_BYTES));
    byte[] previous = {};
    for (int length = in.readInt(); length != END; length = in.readInt()) {
      byte[] inShard = read(in, length);
      byte[] key = ByteBuffer.allocate(Integer.BYTES + length).put(keys.all()).put(inShard).array();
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
   * Deletes the state, and has its space given back. LevelDB would keep it, as nobody writes among
   * these keys any more, and scans that end there would have to pass over all of them.
   */
  void discard() {
    if (deleteAll() >= MIN_BYTES_TO_COMPACT) {
      database.compact(keys.all(), new ShardKeys(keys.shard() + 1).all());
    }
  }

  /** Deletes the state, and returns how many bytes it had. */
  private long deleteAll() {
    long[] bytes = {0};
    database.write(new Changes().delete(keys.applied()));
    Changes[] batch = {new Changes()};
    database.scan(
        keys.all(),
        (key, value) -> {
          boolean belongs = ShardKeys.hasPrefix(key, keys.all());
          if (belongs) {
            bytes[0] += key.length + value.remaining();
            batch[0] = writeIfLarge(batch[0].delete(key));
          }
          return belongs;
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
