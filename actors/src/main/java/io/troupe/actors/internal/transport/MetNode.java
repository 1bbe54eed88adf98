package io.troupe.actors.internal.transport;

import io.troupe.actors.spi.Connections;
import io.troupe.actors.spi.Contact;
import io.troupe.actors.spi.PeerLink;
import java.util.Optional;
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
    if (link instanceof PeerConnections links) {
      links.noteUse();
    }
    return link;
  }

  /** Returns what is known of the connections to it. */
  public Contact contact() {
    boolean isHeardNow = isReachable.getAsBoolean();
    if (link instanceof PeerConnections links && links.artery().isStillRefused() && !isHeardNow) {
      return Contact.REFUSING;
    } else if (link instanceof PeerConnections links && links.artery().isSilent() && isHeardNow) {
      return Contact.WITHOUT_ARTERY;
    }
    return isHeardNow ? Contact.REACHABLE : Contact.SILENT;
  }

  /** Returns why its direct port takes no connection, if that has lasted. */
  public Optional<Connections.BlockedPort> blockedPort() {
    return link instanceof PeerConnections links ? links.blockedPort() : Optional.empty();
  }

  /** Sends a message to a system actor; returns false if it must go through Artery. */
  public boolean tellDirectly(String path, Object message) {
    return link instanceof PeerConnections links && links.tellDirectly(path, message);
  }

  /** Returns its address, as Pekko writes it. */
  public String address() {
    return link.address();
  }
}
