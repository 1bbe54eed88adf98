package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.common.DebuggedClock;
import io.troupe.actors.internal.wire.Hello;
import io.troupe.protocols.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The other nodes that have introduced themselves. Only the gateway changes it; any thread reads.
 */
final class Peers {
  private final Map<NodeId, Peer> byNode = new ConcurrentHashMap<>();
  private final GatewaySetup setup;
  private final Recipients recipients;
  private final Function<Hello, PeerConnections> connect;

  /**
   * @param connect opens the links to the sender of a hello
   */
  Peers(GatewaySetup setup, Recipients recipients, Function<Hello, PeerConnections> connect) {
    this.setup = setup;
    this.recipients = recipients;
    this.connect = connect;
  }

  Optional<Peer> get(NodeId node) {
    return Optional.ofNullable(byNode.get(node));
  }

  boolean isReachable(NodeId node) {
    return get(node).filter(Peer::isReachable).isPresent();
  }

  /** Returns a view, which follows later changes. */
  Collection<Peer> all() {
    return byNode.values();
  }

  /** Adds the sender of a hello, in the place of any peer with its id or its address. */
  void add(Hello hello) {
    Predicate<Peer> isEarlier =
        peer -> peer.address().equals(hello.address()) || peer.node().equals(hello.node());
    // Artery may not have noticed either that a node has ended, if it has ended in silence.
    boolean doubtsArtery =
        all().stream().anyMatch(it -> it.address().equals(hello.address()) && !it.isRefused());
    close(isEarlier);
    PeerConnections links = connect.apply(hello);
    if (doubtsArtery) {
      links.artery().doubt();
    }
    DebuggedClock.ofThisJvm().ifPresent(it -> it.met(hello.directory(), hello.incarnation()));
    Peer peer = new Peer(setup, hello, links);
    byNode.put(hello.node(), peer);
    int understood = hello.levels().understood();
    setup
        .met()
        .put(hello.node(), new MetNode(links, peer::isReachable, () -> !peer.isLost(), understood));
  }

  void remove(Peer peer) {
    close(peer::equals);
    setup.met().remove(peer.node());
    recipients.forget(peer.node());
  }

  private void close(Predicate<Peer> which) {
    List<Peer> removed = all().stream().filter(which).toList();
    all().removeAll(removed);
    removed.stream().filter(Peer::isReachable).forEach(peer -> peer.suspect(recipients));
    removed.forEach(Peer::close);
  }
}
