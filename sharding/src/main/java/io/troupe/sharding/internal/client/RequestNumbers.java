package io.troupe.sharding.internal.client;

import io.troupe.sharding.internal.machine.Sessions;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Request;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Numbers the commands that this ActorSystem sends to one shard, and knows which of them it still
 * waits for. The shard's side is {@link Sessions}. Thread-safe.
 */
public final class RequestNumbers {
  private final long host;

  /** In the order of their numbers. */
  private final Set<Long> waiting = new LinkedHashSet<>();

  private long last;

  public RequestNumbers(long host) {
    this.host = host;
  }

  /** Returns a command as the next request. */
  public synchronized Request begin(Command command) {
    last++;
    waiting.add(last);
    return Request.newBuilder()
        .setHost(host)
        .setNumber(last)
        .setOldest(waiting.iterator().next())
        .setCommand(command)
        .build();
  }

  /** The shard has answered a request. */
  synchronized void answered(long number) {
    waiting.remove(number);
  }

  /**
   * A request has had no answer in time. It must not take effect after a later request, so the
   * shard is told that it has expired, and with it all older ones, which have waited even longer.
   */
  public synchronized void givenUp(long number) {
    Iterator<Long> oldest = waiting.iterator();
    while (oldest.hasNext() && oldest.next() <= number) {
      oldest.remove();
    }
  }
}
