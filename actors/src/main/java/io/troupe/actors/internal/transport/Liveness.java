package io.troupe.actors.internal.transport;

import io.troupe.protocols.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

  /** The addresses of the guests that were lost in the last seconds, and when. */
  private final Map<String, Long> lostGuests = new LinkedHashMap<>();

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

  /**
   * Replaces Artery's connections to the guests that have stayed away. Nothing else watches those
   * any more, and if they are dead, the next guest at the address gets no answer.
   */
  void reconnectLostGuests() {
    peers.all().forEach(peer -> lostGuests.remove(peer.address()));
    long now = setup.surroundings().nanoTime();
    for (String address : List.copyOf(lostGuests.keySet())) {
      if (now - lostGuests.getOrDefault(address, now) >= PeerSilence.FOR_ARTERY_NANOS) {
        lostGuests.remove(address);
        setup.surroundings().reconnect(address);
      }
    }
  }

  /** If only the connection is gone, the peer answers again, and is then no longer lost. */
  void onConnectionReset(NodeId node, long incarnation) {
    peers
        .get(node)
        .filter(peer -> peer.incarnation() == incarnation)
        .ifPresent(peer -> {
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
      lostGuests.put(peer.address(), setup.surroundings().nanoTime());
    }
  }
}
