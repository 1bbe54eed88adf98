package io.troupe.simulator.actors;

import io.troupe.protocols.NodeId;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * One life of a node, from before its types have started.
 *
 * @param chapters of its {@link Ledger}s, to which workloads add theirs
 */
record Boot(ActorNode<?> owner, int life, ActorSystem<?> system, List<Chapter> chapters) {
  NodeId node() {
    return owner.id();
  }

  /** Returns whether the process has crashed: what its actors still do counts for nothing. */
  boolean isOver() {
    return owner.life() == null || owner.lives() != life;
  }
}
