package io.troupe.actors.spi;

import java.util.Optional;

/**
 * The way to one incarnation of another node, for traffic beside that of groups. Implemented by
 * Troupe only: later releases add methods. Thread-safe.
 */
public interface PeerLink {
  /** One TCP connection. It delivers in order and without gaps until it ends, which is for good. */
  interface Connection {
    /**
     * Sends bytes to the other node's {@link ReplicaHost#onDirectFrame}, without blocking. Returns
     * false if the connection has ended or is full, or if they exceed Artery's {@code
     * maximum-frame-size}.
     */
    boolean send(byte[] frame);

    /** Ends the connection. Another is made. */
    void close();
  }

  /** Returns the other node's Pekko address. */
  String address();

  /** Returns the other node's incarnation. */
  long incarnation();

  /** Returns this node's incarnation, as the other knows it. */
  long ownIncarnation();

  /**
   * Returns the present direct connection, which groups and heartbeats do not use. It is the same
   * object while it lasts. The first call begins to connect, so call it only from compatibility
   * level 2.
   */
  Optional<Connection> connection();
}
