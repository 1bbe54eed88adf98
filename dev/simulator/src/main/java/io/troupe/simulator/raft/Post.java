package io.troupe.simulator.raft;

import io.troupe.protocols.support.Beat;
import io.troupe.simulator.Wrapper;

/** The messages between the nodes of a Raft group. */
sealed interface Post extends Wrapper permits Addressed, Post.NodeBeat {
  /**
   * A beat of one process for another.
   *
   * @param process the sender's, counted from 1 on its node
   * @param to the receiver's as the sender knows it; 0 if it knows none, so that this is a greeting
   */
  record NodeBeat(int process, int to, Beat beat) implements Post {
    @Override
    public Object wrapped() {
      return beat;
    }
  }
}
