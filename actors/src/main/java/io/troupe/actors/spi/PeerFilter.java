package io.troupe.actors.spi;

import io.troupe.protocols.NodeId;
import java.util.Optional;

/**
 * Keeps nodes apart that have the same cluster name, and must not work together. A node that is
 * turned away is no peer: its votes, its name and its compatibility level count for nothing. The
 * methods run on the gateway's thread, and must neither block nor throw.
 */
public interface PeerFilter {
  /** Turns nobody away. */
  PeerFilter NONE =
      new PeerFilter() {
        @Override
        public String introduction() {
          return "";
        }

        @Override
        public Optional<String> refusal(Visitor visitor) {
          return Optional.empty();
        }
      };

  /**
   * One run of another node.
   *
   * @param says its introduction or its refusal; empty if it has no filter
   * @param refuses whether it turns this node away
   * @param isClone whether it is of another cluster, which runs on clones of the same disks. It is
   *     then turned away whatever the filter says
   */
  record Visitor(
      NodeId node,
      String address,
      long incarnation,
      String says,
      boolean refuses,
      boolean isClone) {}

  /** Returns what this node says of itself in each hello. */
  String introduction();

  /**
   * Returns the answer to a node that is turned away, or empty to accept the node. Called for each
   * hello, and for each peer again in every seek interval.
   */
  Optional<String> refusal(Visitor visitor);

  /**
   * Returns whether a hello that was not refused gets no answer for now. Its sender greets again.
   *
   * @param isNamed whether this node's configuration or its Pekko Cluster names the address
   */
  default boolean defers(Visitor visitor, boolean isNamed) {
    return false;
  }
}
