package io.troupe.actors.internal.transport;

import io.troupe.protocols.NodeId;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which peers are reachable, and tells the recipients. A suspicion is only a hint to the
 * followers of that peer: a wrong one changes nothing.
 */
final class Liveness {
  private static final Logger LOG = LoggerFactory.getLogger(Liveness.class);

  /**
   * The number of seek intervals without a message after which a peer is greeted again, if its
   * lease has ended, too.
   */
  private static final int SILENT_INTERVALS = 3;

  private final GatewaySetup setup;
  private final Peers peers;
  private final Recipients recipients;
  private final Greeter greeter;

  Liveness(GatewaySetup setup, Peers peers, Recipients recipients, Greeter greeter) {
    this.setup = setup;
    this.peers = peers;
    this.recipients = recipients;
    this.greeter = greeter;
  }

  /** Reports the peers whose support has begun or ended. */
  void checkSupport() {
    long now = setup.surroundings().nanoTime();
    peers.all().forEach(peer -> peer.reportReachability(recipients, now));
  }

  /**
   * Greets the silent peers, which may have restarted and not know this node. One that does not
   * answer is lost, also if no connection was reset.
   */
  void greetSilent() {
    long silence = SILENT_INTERVALS * setup.settings().seekInterval().toNanos();
    long now = setup.surroundings().nanoTime();
    for (Peer peer : List.copyOf(peers.all())) {
      long since = now - Math.max(silence, peer.timing().lease().toNanos());
      if (peer.isLost() || peer.isSilentSince(since)) {
        greeter.greetAgain(peer);
        if (peer.countUnanswered()) {
          onLost(peer);
        }
      }
    }
  }

  /** If only the connection is gone, the peer answers again, and is then no longer lost. */
  void onConnectionReset(NodeId node, long incarnation) {
    peers
        .get(node)
        .filter(peer -> peer.incarnation() == incarnation)
        .ifPresent(
            peer -> {
              LOG.info("node {}: the connection to node {} was reset", setup.self(), node);
              peer.onReset();
              greeter.greetAgain(peer);
              onLost(peer);
            });
  }

  /** A guest may never come back. If it does, it introduces itself again. */
  private void onLost(Peer peer) {
    peer.suspect(recipients);
    if (peer.isGuest()) {
      peers.remove(peer);
    }
  }
}
