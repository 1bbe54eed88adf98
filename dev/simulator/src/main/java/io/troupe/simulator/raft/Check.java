package io.troupe.simulator.raft;

import io.troupe.protocols.Frame;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.protocols.raft.PersistentState;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RaftMessage;
import io.troupe.protocols.raft.RoleKind;

/**
 * One family of invariants, told of everything that a group does at the moment it does it. Throws
 * {@link io.troupe.simulator.InvariantViolation}.
 */
interface Check {
  /** A life begins with {@code state}, folded from what the disk held. */
  default void started(ObservedNode node, PersistentState state) {}

  /** The node decided on {@code event}, because of {@code cause}; its view is as before. */
  default void deciding(ObservedNode node, RaftInput cause, LogEvent event) {}

  /** The node's view has taken {@code event}. */
  default void decided(ObservedNode node, LogEvent event) {}

  /** A message leaves the node. */
  default void sending(ObservedNode node, NodeId to, RaftMessage message) {}

  /** The machine is given {@code frame}; the view is as before. */
  default void applying(ObservedNode node, Frame frame) {}

  /** The machine has applied everything up to {@code node.applied}. */
  default void applied(ObservedNode node, ListMachine machine) {}

  /** The machine is about to be replaced by a snapshot; the view is as before. */
  default void restoring(ObservedNode node, LogPosition position) {}

  /** A snapshot became durable; {@code digest} and {@code index} are what it says. */
  default void snapshotSaved(ObservedNode node, LogPosition position, ListMachine contents) {}

  /** A step ended; the view's role, term and commit are still those before it. */
  default void stepping(ObservedNode node, RoleKind role, long term, long commit) {}

  /** A step ended; the view is up to date. */
  default void stepped(ObservedNode node) {}

  /** A client was told that its proposal will never be in any log. */
  default void refused(long proposal) {}

  /** A client was told that its proposal is committed. */
  default void acknowledged(ObservedNode node, long proposal) {}

  /** A read was answered from a machine at {@code index}; it must be at {@code floor} or later. */
  default void readServed(ObservedNode node, long index, long floor) {}
}
