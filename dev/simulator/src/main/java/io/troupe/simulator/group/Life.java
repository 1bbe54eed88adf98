package io.troupe.simulator.group;

import io.troupe.protocols.NodeId;

/**
 * One life of a node's replica, from its start to its death. It does for the pure roles of a
 * protocol what the actors do in production: it carries out their outputs in order.
 *
 * @param <M> the messages between nodes
 */
public interface Life<M> {
  /** Does what a replica does first. */
  default void begin() {}

  /**
   * Takes a message.
   *
   * @param senderLife the life in which the sender sent it, see {@link SimulatedNode#incarnation}
   */
  void receive(NodeId from, int senderLife, M message);

  /** All writes up to number {@code write} are durable. */
  void persisted(long write);

  /** The node's clock shows {@link #wakeAtNanos} or more. */
  void tick();

  long wakeAtNanos();

  /**
   * Returns whether this replica leads. Without leaders: whether it is trying to decide something,
   * which makes it as good a target for faults.
   */
  boolean leads();

  /** The process died, or stopped this replica. Nothing that the life does now has an effect. */
  void died();
}
