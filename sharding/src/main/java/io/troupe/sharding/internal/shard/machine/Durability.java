package io.troupe.sharding.internal.shard.machine;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Learns how much of a shard's state would survive a crash, one mark at a time. It lives as long as
 * the database is open, longer than a {@link ShardMachine}: a machine that starts again finds more
 * in the database than would survive. Belongs to one machine at a time.
 */
public final class Durability {
  private final StateDatabase database;
  private long durable;
  private long markedIndex;
  private long mark;

  /** Whether the file of a received snapshot waits for the next mark. */
  private boolean isReplaced;

  private Durability(StateDatabase database, long durable) {
    this.database = database;
    this.durable = durable;
    this.markedIndex = durable;
  }

  /**
   * Returns what is known of a shard when the database was just opened: all that is found then
   * would survive. Call it before anything is written to the shard.
   */
  public static Durability atOpening(StateDatabase database, int shard) {
    return new Durability(database, indexIn(database.get(new ShardKeys(shard).applied())));
  }

  /** Returns the index in what is stored under {@link ShardKeys#applied}. */
  static long indexIn(Optional<ByteBuffer> stored) {
    return stored.map(ByteBuffer::getLong).orElse(0L);
  }

  /** The state is replaced or deleted. */
  void begin() {
    durable = 0;
    markedIndex = 0;
    isReplaced = true;
  }

  /**
   * Returns an index up to which the state would survive a crash.
   *
   * @param applied what has been written by now
   */
  long upTo(long applied) {
    try {
      if (markedIndex > durable && database.isDurable(mark)) {
        durable = markedIndex;
      }
      if (markedIndex == durable && applied > durable) {
        mark = database.mark();
        markedIndex = applied;
        if (isReplaced) {
          isReplaced = false;
          database.hurry(mark);
        }
      }
      return durable;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
