package io.troupe.sharding.internal.shard.client;

import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Request;
import io.troupe.sharding.internal.shard.machine.Sessions;
import java.util.BitSet;

/**
 * Numbers the commands that this ActorSystem sends to one shard, and knows which of them it still
 * waits for. The shard's side is {@link Sessions}. Thread-safe.
 */
public final class RequestNumbers {
  /** The bits of so many numbers that nobody waits for are dropped at once. */
  private static final int DROPPED_AT_ONCE = 1_024;

  private final long run;

  /** The requests that are answered; bit 0 stands for {@link #first}. */
  private BitSet answered = new BitSet();

  private long first = 1;

  /** No request with a lower number is waited for. */
  private long oldest = 1;

  private long last;
  private long givenUpCount;

  public RequestNumbers(long run) {
    this.run = run;
  }

  /** Returns a command as the next request. */
  public synchronized Request begin(Command command) {
    last++;
    return Request.newBuilder()
        .setRun(run)
        .setNumber(last)
        .setOldest(oldest)
        .setCommand(command)
        .build();
  }

  /** The shard has answered a request. */
  synchronized void answered(long number) {
    if (number >= oldest) {
      answered.set(Math.toIntExact(number - first));
      waitFrom(oldest);
    }
  }

  /**
   * A request has had no answer in time. It must not take effect after a later request, so the
   * shard is told that it has expired, and with it all older ones, which have waited even longer.
   */
  public synchronized void givenUp(long number) {
    givenUpCount++;
    waitFrom(Math.max(oldest, number + 1));
  }

  synchronized long givenUpCount() {
    return givenUpCount;
  }

  private void waitFrom(long number) {
    int bit = answered.nextClearBit(Math.toIntExact(number - first));
    oldest = first + bit;
    if (bit >= DROPPED_AT_ONCE) {
      answered = answered.get(bit, Math.max(bit, answered.length()));
      first = oldest;
    }
  }
}
