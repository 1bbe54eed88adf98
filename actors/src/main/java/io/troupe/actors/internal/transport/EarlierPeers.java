package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.wire.DirectAccess;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Greets the peers of this node's last run at their direct ports, and keeps the {@link PeerFile}
 * for the next run. If this node has moved to another IP address, the peers' Artery still writes to
 * the old one, and so cannot answer a hello. Belongs to the gateway.
 *
 * <p>The file also names this node. At another Pekko address the node may be a copy, which would
 * take the place of its original, so it greets only the peers that it looks for anyway.
 */
final class EarlierPeers {
  /** An earlier peer that has not answered by then has ended, or has another port. */
  private static final long SOUGHT_NANOS = Duration.ofMinutes(1).toNanos();

  /** Stands in the file beside this node's own address. */
  private static final DirectAccess OWN = new DirectAccess(1, 0);

  private final GatewaySetup setup;
  private final PeerFile file;
  private final Peers peers;
  private final Greeter greeter;
  private final long startedNanos;
  private final Map<String, DirectAccess> unmet;
  private final boolean hasSameAddress;
  private Map<String, DirectAccess> stored;

  EarlierPeers(GatewaySetup setup, PeerFile file, Peers peers, Greeter greeter) {
    this.setup = setup;
    this.file = file;
    this.peers = peers;
    this.greeter = greeter;
    this.startedNanos = setup.surroundings().nanoTime();
    this.stored = file.ofLastRun();
    this.unmet = new HashMap<>(stored);
    this.hasSameAddress = unmet.remove(setup.address()) != null;
  }

  /**
   * Called in each seek interval.
   *
   * @param isSought says whether an address is looked for anyway, and so is never given up
   */
  void seek(Predicate<String> isSought) {
    if (setup.surroundings().nanoTime() - startedNanos > SOUGHT_NANOS) {
      unmet.keySet().removeIf(isSought.negate());
    }
    Map<String, DirectAccess> known = new HashMap<>();
    for (Peer peer : peers.all()) {
      unmet.remove(peer.address());
      peer.direct().ifPresent(port -> known.put(peer.address(), port));
    }
    unmet.forEach((address, port) -> {
      if (hasSameAddress || isSought.test(address)) {
        greeter.greetDirectly(address, port, true);
        known.put(address, port);
      }
    });
    known.put(setup.address(), OWN);
    if (!known.equals(stored)) {
      stored = known;
      file.store(known);
    }
  }
}
