package io.troupe.actors.internal.group.replica;

import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.internal.group.GroupContext;
import io.troupe.actors.internal.group.client.ClientCommand;
import io.troupe.actors.internal.group.client.ReplyTo;
import io.troupe.actors.internal.group.client.Request;
import java.util.Optional;

/**
 * A leader gathers its requests into frames and rounds of reads. The first request asks for a flush
 * at the end of the node's cycle.
 */
record LeaderRole(
    GroupContext context,
    LeaderWrites writes,
    LeaderReads reads,
    MembersChange membersChange,
    HandOver handOver,
    RequestRouter router,
    ReplicaTimer timer)
    implements Role {
  @Override
  public void enter() {
    router.takeHeld().forEach(this::onRequest);
  }

  @Override
  public void onRequest(Request request) {
    switch (request) {
      case Request.Write write -> {
        writes.add(write);
        onProgress();
      }
      case Request.Read _, Request.ReadIndex _ -> {
        reads.add(request);
        timer.flushSoon();
      }
      case Request.Change change -> membersChange.begin(change);
    }
  }

  @Override
  public void onConfirmLeader(ClientCommand.ConfirmLeader confirm) {
    boolean isAlone = reads.isIdle() && !writes.hasQueued();
    reads.add(confirm);
    if (isAlone && confirm.byQuorum()) {
      onFlush(); // the gateway gathers the questions of a cycle
    } else {
      timer.flushSoon();
    }
  }

  @Override
  public void onFlush() {
    reads.ask();
    reads.sharedUntilNanos().ifPresent(timer::wakeBy);
    long pauseNanos = writes.pauseNanos();
    writes.propose();
    pauseNanos = Math.max(pauseNanos, writes.pauseNanos()); // it may have ended, or begun, just now
    if (pauseNanos > 0 && writes.hasQueued()) {
      timer.wakeBy(context.now() + pauseNanos);
    }
    if ((mayPropose() || reads.hasQueued()) && !writes.hasUncommitted()) {
      timer.wakeSoon(); // they wait for the state machine, which does not say when it is done
    }
  }

  @Override
  public void onProgress() {
    if (mayPropose()) {
      timer.flushSoon();
    }
  }

  private boolean mayPropose() {
    return writes.hasQueued() && !writes.awaitsTurn();
  }

  @Override
  public void expire(long nowNanos) {
    writes.expire(nowNanos - context.requestTimeoutNanos());
  }

  /**
   * Refuses what has not been begun in half of its time. What is begun then is still answered in
   * time, so that an overload ends with its cause, and no node has more here than it may have
   * waiting.
   */
  @Override
  public void onTick() {
    long now = context.now();
    long timeout = context.requestTimeoutNanos();
    reads.giveUpLateRounds(now);
    reads.expire(now - timeout);
    membersChange.tick(now - timeout);
    writes.refuseQueued(now - timeout / 2, LeaderRole::refuseLate);
    reads.refuseQueued(now - timeout / 2, LeaderRole::refuseLate);
    if (writes.hasQueued() || !reads.isIdle()) {
      timer.flushSoon();
    }
    handOver.offerIfDue();
  }

  private static void refuseLate(ReplyTo late) {
    late.rejected(
        Reason.OVERLOADED,
        "the request waited at the leader for over half of troupe.client.request-timeout",
        Optional.empty());
  }

  @Override
  public void leave() {
    writes.giveBack();
    reads.giveBack();
    router.forwardHeld();
  }
}
