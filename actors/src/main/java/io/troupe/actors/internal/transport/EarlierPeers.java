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
 */
final class EarlierPeers {
  /** An earlier peer that has not answered by then has ended, or has another port. */
  private static final long SOUGHT_NANOS = Duration.ofMinutes(1).toNanos();

  private final GatewaySetup setup;
  private final PeerFile file;
  private final Peers peers;
  private final Greeter greeter;
  private final long startedNanos;
  private final Map<String, DirectAccess> unmet;
  private Map<String, DirectAccess> stored;

  EarlierPeers(GatewaySetup setup, PeerFile file, Peers peers, Greeter greeter) {
    this.setup = setup;
    this.file = file;
    this.peers = peers;
    this.greeter = greeter;
    this.startedNanos = setup.surroundings().nanoTime();
    this.stored = file.ofLastRun();
    this.unmet = new HashMap<>(stored);
  }

  /**
   * Called in each seek interval.
   *
   * @param isSought says whether an address is looked for anyway, and so is never given up
   */
  void seek(Predicate<String> isSought) {
    if (setup.level().level() < Greeter.LEVEL_WITHOUT_ARTERY) {
      return;
    }
    if (setup.surroundings().nanoTime() - startedNanos > SOUGHT_NANOS) {
      unmet.keySet().removeIf(isSought.negate());
    }
    Map<String, DirectAccess> known = new HashMap<>();
    for (Peer peer : peers.all()) {
      unmet.remove(peer.address());
      peer.direct().ifPresent(port -> known.put(peer.address(), port));
    }
    unmet.forEach((address, port) -> greeter.greetDirectly(address, port, true));
    known.putAll(unmet);
    if (!known.equals(stored)) {
      stored = known;
      file.store(known);
    }
  }
}
