package io.troupe.sharding.internal.entity.delivery;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;

/**
 * Notices the shards of receivers that do not answer. Only a few attempts may wait for such a
 * shard; the others fail at once, and leave their places to sends that can succeed. Thread-safe.
 *
 * @param <K> names a shard
 */
final class SilentReceivers<K> {
  static final int MAX_WAITING = 4;
  static final Duration SILENCE = Duration.ofMillis(500);

  /** The most receivers that are remembered because all attempts to them have timed out. */
  private static final int MAX_REMEMBERED = 1_024;

  private static final class Receiver {
    private int waiting;
    private long answeredNanos;
  }

  private final LongSupplier clock;
  private final Map<K, Receiver> awaited = new HashMap<>();
  private final Map<K, Receiver> timedOut = new LinkedHashMap<>();

  SilentReceivers(LongSupplier clock) {
    this.clock = clock;
  }

  /** Returns whether enough attempts wait for a receiver that has not answered for a while. */
  synchronized boolean isSilent(K key) {
    Receiver receiver = awaited.get(key);
    return receiver != null
        && receiver.waiting >= MAX_WAITING
        && clock.getAsLong() - receiver.answeredNanos > SILENCE.toNanos();
  }

  synchronized void begin(K key) {
    Receiver receiver = awaited.get(key);
    if (receiver == null) {
      receiver = timedOut.remove(key);
      if (receiver == null) {
        receiver = new Receiver();
        receiver.answeredNanos = clock.getAsLong();
      }
      awaited.put(key, receiver);
    }
    receiver.waiting++;
  }

  synchronized void end(K key, boolean isAnswered) {
    Receiver receiver = Objects.requireNonNull(awaited.get(key));
    if (isAnswered) {
      receiver.answeredNanos = clock.getAsLong();
    }
    if (--receiver.waiting == 0) {
      awaited.remove(key);
      if (!isAnswered) {
        timedOut.put(key, receiver);
      }
      if (timedOut.size() > MAX_REMEMBERED) {
        timedOut.remove(timedOut.keySet().iterator().next());
      }
    }
  }
}
