package io.troupe.sharding.internal.shard.machine.rows;

import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.RowKeys;
import java.nio.ByteBuffer;

/**
 * The order of the sends that wait in each pair. It is a list that is linked in both directions,
 * because a scan for the next send would pass over the deleted keys of other pairs.
 */
final class Pairs {
  /** In place of a send's number. */
  static final long NONE = 0;

  /** The numbers of the sends before and after a send. */
  record Neighbours(long previous, long next) {
    private byte[] toBytes() {
      return ByteBuffer.allocate(2 * Long.BYTES).putLong(previous).putLong(next).array();
    }
  }

  private final RowKeys keys;
  private final Overlay overlay;
  private final FilteredKeys lasts;

  /**
   * @param lasts the keys of {@link RowKeys#pair}
   */
  Pairs(RowKeys keys, Overlay overlay, FilteredKeys lasts) {
    this.keys = keys;
    this.overlay = overlay;
    this.lasts = lasts;
  }

  /** Puts a send into its place, which is the last except in a restore. */
  Neighbours add(DeliveryId send) {
    byte[] pair = keys.pair(send.getPersistenceId(), send.getReceiver());
    long number = send.getNumber();
    long previous = lasts.get(pair).map(value -> value.getLong(0)).orElse(NONE);
    if (previous == NONE) {
      lasts.add(pair, ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    } else if (previous < number) {
      overlay.putLongs(pair, number);
    }
    long next = NONE;
    while (previous > number) {
      next = previous;
      previous = neighboursOf(previous).previous();
    }
    Neighbours neighbours = new Neighbours(previous, next);
    overlay.add(keys.neighbours(number), neighbours.toBytes());
    setNext(previous, number);
    setPrevious(next, number);
    return neighbours;
  }

  /** Takes a send out, and returns the neighbours that it had. */
  Neighbours remove(DeliveryId send) {
    Neighbours neighbours = neighboursOf(send.getNumber());
    overlay.remove(keys.neighbours(send.getNumber()), 2 * Long.BYTES);
    setNext(neighbours.previous(), neighbours.next());
    setPrevious(neighbours.next(), neighbours.previous());
    if (neighbours.next() == NONE) {
      byte[] pair = keys.pair(send.getPersistenceId(), send.getReceiver());
      if (neighbours.previous() == NONE) {
        overlay.remove(pair, Long.BYTES);
      } else {
        overlay.putLongs(pair, neighbours.previous());
      }
    }
    return neighbours;
  }

  boolean has(long send) {
    return overlay.get(keys.neighbours(send)).isPresent();
  }

  /** Returns whether a send that waits is the first of its pair. */
  boolean isFirst(long send) {
    return neighboursOf(send).previous() == NONE;
  }

  private void setNext(long send, long next) {
    if (send != NONE) {
      overlay.putLongs(keys.neighbours(send), neighboursOf(send).previous(), next);
    }
  }

  private void setPrevious(long send, long previous) {
    if (send != NONE) {
      overlay.putLongs(keys.neighbours(send), previous, neighboursOf(send).next());
    }
  }

  private Neighbours neighboursOf(long send) {
    ByteBuffer value =
        overlay
            .get(keys.neighbours(send))
            .orElseThrow(() -> keys.shard().missing("the place of outbox message " + send));
    return new Neighbours(value.getLong(0), value.getLong(Long.BYTES));
  }
}
