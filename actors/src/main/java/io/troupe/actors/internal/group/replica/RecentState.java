package io.troupe.actors.internal.group.replica;

import io.troupe.actors.internal.group.client.Request;
import io.troupe.actors.internal.group.machine.MachineCommand;
import io.troupe.actors.internal.group.machine.ReplicaMachine;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Knows how recent a replica's state is, and answers the reads that may be as old. What it has
 * learned in one role holds in all later ones. Belongs to the replica actor.
 */
final class RecentState {
  private final ReplicaMachine machine;

  /** All writes that were acknowledged before this time are on their way to the state machine. */
  private @Nullable Long freshNanos;

  RecentState(ReplicaMachine machine) {
    this.machine = machine;
  }

  /** Notes that the state can answer a linearizable read that was asked at this time. */
  void confirmed(long askedNanos) {
    if (freshNanos == null || askedNanos - freshNanos > 0) {
      freshNanos = askedNanos;
    }
  }

  /** Answers {@code request} if it is a read that may be as old as the state. */
  boolean answer(Request request) {
    if (request instanceof Request.Read read
        && read.maxAgeNanos() > 0 // a linearizable read trusts no clock
        && freshNanos != null
        && freshNanos - (read.askedNanos() - read.maxAgeNanos()) >= 0
        && machine.answersSoon()) {
      machine.query(List.of(new MachineCommand.Question(read.query(), read.replyTo())));
      return true;
    }
    return false;
  }
}
