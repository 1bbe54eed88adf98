package io.troupe.actors.internal.transport;

import java.time.Duration;
import java.util.List;

/**
 * The section {@code troupe.gateway}.
 *
 * @param contactPoints addresses at which other nodes may be found
 * @param seekInterval how often to greet the nodes that have not answered
 * @param maxEnvelopeBytes bytes in one envelope, unless one item alone is larger
 * @param watchConnections whether to hold a connection to each peer, to notice when it dies
 */
public record GatewaySettings(
    List<String> contactPoints,
    Duration seekInterval,
    int maxEnvelopeBytes,
    boolean watchConnections) {
  public GatewaySettings {
    contactPoints = List.copyOf(contactPoints);
  }
}
