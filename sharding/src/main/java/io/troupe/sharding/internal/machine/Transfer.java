package io.troupe.sharding.internal.machine;

import io.troupe.actors.FrozenState;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateDatabase.Changes;
import io.troupe.persistence.database.StateDatabase.Frozen;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A shard's whole state on its way to another replica: all its keys, without the shard's number,
 * and values, each with its length before it; a length of -1 ends them.
 */
public final class Transfer {
  private static final int BATCH_BYTES = 1 << 20;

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
    deleteAll();
    DataInputStream in = new DataInputStream(new BufferedInputStream(snapshot, BATCH_BYTES));
    Changes last = new Changes();
    Changes batch = new Changes();
    for (int length = in.readInt(); length >= 0; length = in.readInt()) {
      byte[] key = ByteBuffer.allocate(Integer.BYTES + length).putInt(keys.shard()).array();
      in.readFully(key, Integer.BYTES, length);
      byte[] value = new byte[in.readInt()];
      in.readFully(value);
      if (Arrays.equals(key, keys.applied())) {
        last.put(key, value);
      } else {
        batch.put(key, value);
      }
      batch = writeIfLarge(batch);
    }
    database.write(batch);
    database.write(last);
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

  /** Deletes the state. */
  void deleteAll() {
    database.write(new Changes().delete(keys.applied()));
    Changes[] batch = {new Changes()};
    database.scan(
        keys.all(),
        (key, value) -> {
          boolean belongs = ShardKeys.hasPrefix(key, keys.all());
          if (belongs) {
            batch[0] = writeIfLarge(batch[0].delete(key));
          }
          return belongs;
        });
    database.write(batch[0]);
  }

  private Changes writeIfLarge(Changes batch) {
    if (batch.bytes() < BATCH_BYTES) {
      return batch;
    }
    database.writePatiently(batch);
    return new Changes();
  }
}
