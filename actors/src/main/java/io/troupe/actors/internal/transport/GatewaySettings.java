package io.troupe.actors.internal.transport;

import io.troupe.protocols.support.SupportTiming;
import java.time.Duration;
import java.util.List;

/**
 * The section {@code troupe.gateway}.
 *
 * @param contactPoints addresses at which other nodes may be found
 * @param seekInterval how often to greet the nodes that have not answered
 * @param maxEnvelopeBytes bytes in one envelope, unless one item alone is larger
 * @param watchConnections whether to hold a connection to each peer, to notice when it dies
 * @param timing the beat and the lease that this node wants
 */
public record GatewaySettings(
    List<String> contactPoints,
    Duration seekInterval,
    int maxEnvelopeBytes,
    boolean watchConnections,
    SupportTiming timing) {
  public GatewaySettings {
    contactPoints = List.copyOf(contactPoints);
  }
}
