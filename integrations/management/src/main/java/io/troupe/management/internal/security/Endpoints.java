package io.troupe.management.internal.security;

import java.net.InetAddress;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.AttributeKey;

/**
 * The two ends of a request's connection.
 *
 * @param bound the address at which the server listens, which may be the wildcard
 * @param peer empty if the server does not tell
 */
public record Endpoints(InetAddress bound, Optional<InetAddress> peer) {
  /** Troupe's own server gives each request this attribute. */
  public static final AttributeKey<Endpoints> KEY =
      AttributeKey.create("troupe-endpoints", Endpoints.class);

  /**
   * Returns whether only programs of this machine can have sent the request. A peer on loopback is
   * not enough: a sidecar proxy passes on the whole network from there.
   */
  public boolean isLocal() {
    return bound.isLoopbackAddress() && peer.filter(InetAddress::isLoopbackAddress).isPresent();
  }
}
