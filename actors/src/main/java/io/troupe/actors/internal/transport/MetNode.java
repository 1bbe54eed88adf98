package io.troupe.actors.internal.transport;

import io.troupe.actors.spi.PeerLink;
import java.util.function.BooleanSupplier;

/**
 * Another node, as the gateway last met it.
 *
 * @param isReachable returns what the replicas were last told about it, on any thread
 * @param isHeard returns whether it does not count as lost, on any thread
 * @param understood the highest compatibility level that it accepts
 */
public record MetNode(
    PeerLink link, BooleanSupplier isReachable, BooleanSupplier isHeard, int understood) {
  /** Returns the link for sending. A node that is sent anything gets all heartbeats. */
  public PeerLink useLink() {
    if (link instanceof Links links) {
      links.noteUse();
    }
    return link;
  }

  /** Returns its address, as Pekko writes it. */
  public String address() {
    return link.address();
  }
}
