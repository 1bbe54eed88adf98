package io.troupe.management.internal.server;

import java.net.InetAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The open connections of a server. Thread-safe.
 *
 * <p>A server that stops accepting at its limit lets idle connections keep all others out. So this
 * one always accepts, and closes the connection that has made no progress for longest, of the peer
 * that has most. Progress is a whole request, or bytes of a response; a request that comes byte by
 * byte makes none.
 */
final class Connections {
  /** With Pekko's limits alone, the headers of each connection could take 512 KiB. */
  private static final int MAX_HEAD_BYTES = 64 << 10;

  private final int max;
  private final long idleNanos;
  private final LongSupplier clock;
  private final Map<InetAddress, Set<Connection>> byPeer = new HashMap<>();
  private int count;

  private enum Phase {
    HEAD,
    BODY,
    HANDLER
  }

  Connections(int max, Duration idleTimeout, LongSupplier clock) {
    this.max = max;
    this.idleNanos = idleTimeout.toNanos();
    this.clock = clock;
  }

  /**
   * Adds a connection, and closes one if there are too many then. That is the new one only if all
   * others of its peer wait for a handler.
   *
   * @param abort closes the connection; it must return at once
   */
  synchronized Connection add(InetAddress peer, Runnable abort) {
    Connection added = new Connection(peer, abort);
    byPeer.computeIfAbsent(peer, any -> new LinkedHashSet<>()).add(added);
    if (++count > max) {
      long now = clock.getAsLong();
      int most = byPeer.values().stream().mapToInt(Set::size).max().orElseThrow();
      Collections.min(
              byPeer.values().stream()
                  .filter(ofPeer -> ofPeer.size() == most)
                  .flatMap(Set::stream)
                  .toList(),
              Comparator.comparing(Connection::isBusy)
                  .thenComparingLong(connection -> connection.progressNanos - now))
          .abort();
    }
    return added;
  }

  /** Closes the connections that have made no progress within the idle timeout. */
  void closeIdle() {
    long now = clock.getAsLong();
    all().stream()
        .filter(connection -> !connection.isBusy() && now - connection.progressNanos >= idleNanos)
        .forEach(Connection::abort);
  }

  boolean isAnyBusy() {
    return all().stream().anyMatch(Connection::isBusy);
  }

  synchronized int count() {
    return count;
  }

  private synchronized List<Connection> all() {
    return byPeer.values().stream().flatMap(Set::stream).toList();
  }

  private synchronized void remove(Connection connection) {
    Set<Connection> ofPeer = byPeer.get(connection.peer);
    if (ofPeer != null && ofPeer.remove(connection)) {
      count--;
      if (ofPeer.isEmpty()) {
        byPeer.remove(connection.peer);
      }
    }
  }

  /** One connection, whose stream reports what happens on it. */
  final class Connection {
    private final InetAddress peer;
    private final Runnable abort;
    private volatile long progressNanos = clock.getAsLong();
    private volatile Phase phase = Phase.HEAD;

    /** Used by the stream only. */
    private long headBytes;

    private Connection(InetAddress peer, Runnable abort) {
      this.peer = peer;
      this.abort = abort;
    }

    /** The last bytes are not judged, as they may hold the end of the headers and a body. */
    void received(int bytes) {
      if (phase == Phase.HEAD) {
        if (headBytes > MAX_HEAD_BYTES) {
          abort();
        }
        headBytes += bytes;
      }
    }

    void headRead() {
      headBytes = 0;
      phase = Phase.BODY;
    }

    void bodyRead() {
      progressNanos = clock.getAsLong();
      phase = Phase.HANDLER;
    }

    /** After a body that was refused, the rest of it is dropped and the connection ends. */
    void answered() {
      progressNanos = clock.getAsLong();
      if (phase == Phase.HANDLER) {
        phase = Phase.HEAD;
      }
    }

    void sent() {
      progressNanos = clock.getAsLong();
    }

    void closed() {
      remove(this);
    }

    private boolean isBusy() {
      return phase == Phase.HANDLER;
    }

    private void abort() {
      remove(this);
      abort.run();
    }
  }
}
