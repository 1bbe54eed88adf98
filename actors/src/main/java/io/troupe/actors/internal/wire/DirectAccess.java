package io.troupe.actors.internal.wire;

/**
 * The port and the token with which other nodes reach a gateway without Artery.
 *
 * @param port on the host in the sender's address; 1 to 65535
 * @param token the first bytes that a connection must send; nodes learn it from the handshake
 */
public record DirectAccess(int port, long token) {
  public DirectAccess {
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException("the port must be 1 to 65535: " + port);
    }
  }
}
