package io.troupe.protocols.raft;

import io.troupe.protocols.InternalApi;
import io.troupe.protocols.NodeId;
import java.util.Optional;

/** The reason why a proposal or a read was not taken. A refused proposal never reaches any log. */
@InternalApi
public sealed interface Refusal {
  /** This replica does not lead. {@code leader} is the latest leader that it knows. */
  record NotLeader(Optional<NodeId> leader) implements Refusal {}

  /** Leadership is being transferred to {@code target}. */
  record TransferInProgress(NodeId target) implements Refusal {}

  /** The members change already, as {@code members} says. */
  record ChangeInProgress(Members members) implements Refusal {}

  /**
   * The leader cannot change the members yet: it has committed nothing, needs fresh answers, or
   * waits for an old lease to end.
   */
  record LeaderIsNew() implements Refusal {}

  /** The members cannot be changed like this. */
  record NoSuchChange(String why) implements Refusal {}

  /** A bound is reached: {@code limit} names it with its unit. */
  record Overloaded(String limit) implements Refusal {}
}
