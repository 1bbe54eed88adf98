package io.troupe.actors.spi;

import io.troupe.protocols.NodeId;
import java.util.Collection;

/**
 * Says which messages, commands and formats a node may use, so that nodes can be upgraded one by
 * one. Each release understands the levels up to its own. A cluster stays at its old level until
 * all its nodes understand the next, and until then any node can be rolled back.
 *
 * <p>A level never falls. It is kept in the data directory, on which older releases then refuse to
 * start, and it travels with every message: a node has stored the level of a sender before it sees
 * what was sent. Nodes that understand less are not heard.
 *
 * <p>Thread-safe.
 */
public interface Compatibility {
  /** The level of the latest release. No node runs below it. */
  int OLDEST = 7;

  /** The highest level that this release understands. {@link Feature} says what it adds. */
  int NEWEST = 8;

  /** Returns the level that this node may use, which is durable. Does not block. */
  int level();

  /** Returns whether this node may use a feature. Once true, it stays true. Does not block. */
  default boolean supports(Feature feature) {
    return feature.isIn(level());
  }

  /**
   * Raises {@link #level} to the highest level that all these members, and every other node that
   * this one hears, have said that they understand, and at most to {@code
   * troupe.compatibility.max-level}. Call it repeatedly: it does nothing while the disk fails, or
   * the node has just been restarted and may not have met all others. It does not throw, and is
   * cheap once the level is raised.
   *
   * @param members may include this node
   */
  void raiseIfUnderstoodBy(Collection<NodeId> members);

  /**
   * Raises {@link #level} to {@code level}, because this node is about to store something of that
   * level. Returns when the level is durable, and is cheap if it is so already.
   *
   * @throws java.io.UncheckedIOException if the level cannot be stored; store nothing of it then
   * @throws IllegalArgumentException if {@code level} is above {@link #NEWEST}
   */
  void require(int level);
}
