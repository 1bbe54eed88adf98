package io.troupe.sharding.internal.entity.link;

import io.troupe.actors.spi.PeerLink;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Has a {@link Link} for the latest incarnation of each other node. Thread-safe. */
public final class Links {
  /**
   * Beyond so many, the links to forgotten nodes are removed. Until then they stay, as such a node
   * may come back and repeat its batches.
   */
  private static final int MAX_LINKS = 4096;

  private final ReplicaHost host;
  private final Link.Setup setup;
  private final String path;
  private final Map<NodeId, Link> links = new ConcurrentHashMap<>();

  /**
   * @param path of the actor that takes a {@link Batch} on other nodes
   */
  public Links(ReplicaHost host, Link.Setup setup, String path) {
    this.host = host;
    this.setup = setup;
    this.path = path;
  }

  /** Returns the link to a node; empty if that was never met. */
  public Optional<Link> to(NodeId node) {
    Link link = links.get(node);
    PeerLink peer = host.linkTo(node).orElse(null);
    return peer == null || (link != null && link.peer().equals(peer))
        ? Optional.ofNullable(link)
        : renew(node);
  }

  private synchronized Optional<Link> renew(NodeId node) {
    if (links.size() > MAX_LINKS) {
      links.keySet().removeIf(other -> host.linkTo(other).isEmpty());
    }
    Link link = links.get(node);
    PeerLink peer = host.linkTo(node).orElse(null);
    if (peer == null) {
      return Optional.ofNullable(link);
    } else if (link != null && link.peer().incarnation() == peer.incarnation()) {
      link.setPeer(peer);
    } else {
      link = new Link(setup, peer, host.surroundings().actorAt(peer.address(), path));
      links.put(node, link);
    }
    return Optional.of(link);
  }
}
