package io.troupe.sharding.internal.entity.delivery;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.cluster.maintenance.LeaderWork;
import io.troupe.sharding.internal.cluster.maintenance.Rest;
import io.troupe.sharding.internal.entity.delivery.OpenCall.Stage;
import io.troupe.sharding.internal.entity.delivery.ReceiverQueue.Item;
import io.troupe.sharding.internal.proto.rows.CallPause;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.PausedCalls;
import io.troupe.sharding.internal.proto.rows.ReadCalls;
import io.troupe.sharding.internal.proto.rows.SendSeen;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.shard.machine.rows.CallKinds;
import io.troupe.sharding.internal.shard.machine.rows.CallRows;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the due calls of one shard, in one term. An outcome goes to its entity as the command of a
 * timer, whose write deletes the call. If that first delivery does not end, the shard stores the
 * command, and the call is a timer from then on. Belongs to the {@link LeaderWork}.
 */
final class ShardCalls implements CallTurns.Sender {
  /** The queues of the shard, in which calls wait as sends and timers do. */
  interface Queues {
    void begin(ReceiverQueue queue, Item item);

    /** Has a call tried again without a write. */
    void putBack(ReceiverQueue queue, Item item, long pauseMillis);

    /** Returns a delivery with its command, which the queues lack if that is large. */
    CompletionStage<Delivery> withCommand(Delivery delivery);
  }

  private final NodeRun run;
  private final LeaderWork work;
  private final NodeCalls node;
  private final Attempts attempts;
  private final DeliveryLog log;
  private final LeaderWork.Lead lead;
  private final EndedAttempts ended;
  private final Queues queues;
  private final CallLease lease;

  /** The queues that have a next call. */
  private final Set<ReceiverQueue> ready = new LinkedHashSet<>();

  /** By their numbers. */
  private final Map<Long, OpenCall> open = new LinkedHashMap<>();

  /** Null until this term has a call. */
  private @Nullable CallHandOver handOver;

  /** As the queues were last told. It may be newer than the replica's, after a read. */
  private PausedCalls paused = PausedCalls.getDefaultInstance();

  private long begun;
  private boolean isCurrent;
  private boolean mayBegin;

  ShardCalls(
      ShardDeliveries.Setup setup, LeaderWork.Lead lead, EndedAttempts ended, Queues queues) {
    this.run = setup.run();
    this.work = setup.access().leaderWork();
    this.node = setup.calls();
    this.attempts = setup.attempts();
    this.log = setup.log();
    this.lead = lead;
    this.ended = ended;
    this.queues = queues;
    this.lease = node.leaseOf(lead);
    node.addLed(this);
  }

  /** Call it after each change of a queue of calls. */
  void update(ReceiverQueue queue) {
    if (queue.next().isPresent()) {
      ready.add(queue);
    } else {
      ready.remove(queue);
    }
    turnsOf(queue).update(queue, this, mayBegin && !isPaused(queue) && !isHeld(queue));
  }

  private CallTurns turnsOf(ReceiverQueue queue) {
    return node.turnsOf(DueKind.callOf(queue.name()));
  }

  /** A call that is given up gets its outcome also while its kind is paused. */
  private boolean isPaused(ReceiverQueue queue) {
    return !queue.name().kind().isGivenUp()
        && CallKinds.isPaused(
            newer(paused, lead.shard().link().dueFeed().paused()), DueKind.callOf(queue.name()));
  }

  private boolean isHeld(ReceiverQueue queue) {
    return node.drain().holds(DueKind.callOf(queue.name()));
  }

  /** Call it when the node's stop holds other kinds back than before. */
  void heldKindsChanged() {
    List.copyOf(ready).forEach(this::update);
    lead.wake();
  }

  private static PausedCalls newer(PausedCalls one, PausedCalls other) {
    return other.getVersion() > one.getVersion() ? other : one;
  }

  /** Takes a call that has ended, or whose outcome is stored. */
  void closed(Delivery call) {
    forget(call);
    node.callEnded(call.getId().getNumber());
  }

  private void forget(Delivery call) {
    OpenCall known = open.remove(call.getId().getNumber());
    if (known != null) {
      known.close();
    }
  }

  /** Changes of the shard were missed, so any call may have ended. */
  void forgetResults() {
    open.values().forEach(OpenCall::missedChanges);
    open.values().removeIf(OpenCall::isToForget);
  }

  /** Returns whether a hand-over or the node's stop waits for the outcomes to be written. */
  boolean isStopping() {
    return handOver != null && (handOver.isStopping() || node.drain().hasBegun());
  }

  /** Returns the calls that the next leader would repeat. Sends may keep the shard writing. */
  Stream<OpenCall> unfinished() {
    return open.values().stream()
        .filter(it -> it.isUnderWay() || (it.isQueued() && !ended.isWritten()));
  }

  private boolean isHandingOver() {
    return handOver != null && handOver.isStopping();
  }

  /** Begins what can begin. Call it after the queues have taken the changes of the shard. */
  void advance() {
    if (handOver == null) {
      if (ready.isEmpty()) {
        return;
      }
      handOver = node.handOverOf(lead.shard());
      handOver.watch(() -> {
        lease.drop();
        lead.wake();
      });
      catchUp();
    }
    refresh();
    if (!ready.isEmpty()) {
      node.begin();
    }
    if (handOver.isStopping() && ended.isWritten() && unfinished().findAny().isEmpty()) {
      handOver.letGo();
    }
  }

  /** Tells the turns which queues may begin, if that has changed. */
  private void refresh() {
    boolean may = isCurrent && !isHandingOver() && !ended.isHalfFull();
    PausedCalls pausedNow = newer(paused, lead.shard().link().dueFeed().paused());
    if (may != mayBegin || pausedNow.getVersion() != paused.getVersion()) {
      paused = pausedNow;
      mayBegin = may;
      List.copyOf(ready).forEach(this::update);
    }
  }

  /**
   * A new leader may still be applying its log, and would make calls that have ended long ago. No
   * shard can refuse those, as it does a timer's write. So a linearizable read comes first. It also
   * brings a pause that this replica has not applied yet.
   */
  private void catchUp() {
    lead.whenDone(
        log.watch(
            lead.shard(),
            lead.shard().readRows(Query.newBuilder().setCalls(ReadCalls.getDefaultInstance()))),
        reply -> {
          paused = newer(paused, reply.getCalls().getPaused());
          isCurrent = true;
        },
        cause -> catchUpSoon());
  }

  private void catchUpSoon() {
    work.schedule(ShardDeliveries.PAUSES.first(), () -> lead.execute(this::catchUp));
  }

  /** Returns the calls that are due or under way. One that lacks room waits for those under way. */
  Rest rest() {
    boolean isDue = false;
    long untilMillis = Long.MAX_VALUE;
    for (ReceiverQueue queue : ready.stream().filter(it -> !isPaused(it)).toList()) {
      CallTurns turns = turnsOf(queue);
      long waitMillis = turns.rateWaitMillis();
      isDue |= !mayBegin || (waitMillis == 0 && !turns.waitsForAsks());
      untilMillis =
          waitMillis == 0 ? untilMillis : Math.min(untilMillis, run.currentMillis() + waitMillis);
    }
    List<Delivery> calls =
        open.values().stream().filter(OpenCall::isUnderWay).map(OpenCall::row).toList();
    return new Rest(isDue, calls, List.of(), begun, untilMillis);
  }

  void end() {
    node.removeLed(this);
    lease.drop();
    if (handOver != null) {
      handOver.watch(null);
    }
  }

  @Override
  public void attempt(ReceiverQueue queue, Item item, CallTurns.Turn turn) {
    queues.begin(queue, item);
    begun++;
    long number = item.delivery.getId().getNumber();
    OpenCall known = open.get(number);
    if (known != null) {
      turn.end();
      known.cameBack(queue, item);
      if (known.stage() == Stage.ANSWERED) {
        conclude(known);
      }
      return;
    } else if (ended.hasFailureAfter(item.delivery)) {
      turn.end(); // the write of that failure will replace the row
      queues.putBack(queue, item, ShardDeliveries.PAUSES.first().toMillis());
      return;
    }
    OpenCall call = new OpenCall(queue, item);
    open.put(number, call);
    if (item.delivery.hasCommand()) {
      runIfWanted(call, item.delivery, turn);
    } else {
      queues
          .withCommand(item.delivery)
          .whenCompleteAsync((whole, failure) -> onRead(call, whole, failure, turn), work);
    }
  }

  /** The row may have changed since the queue got it. */
  private void onRead(
      OpenCall call, @Nullable Delivery whole, @Nullable Throwable failure, CallTurns.Turn turn) {
    if (whole != null && CallRows.isOpen(whole)) {
      runIfWanted(call, whole, turn);
    } else {
      turn.end();
      String why = failure == null ? "it has its outcome" : Stages.causeOf(failure).toString();
      onResult(call, CallSteps.retrySoon(call.row(), why, false, run.currentMillis()));
    }
    node.begin();
  }

  private void runIfWanted(OpenCall call, Delivery whole, CallTurns.Turn turn) {
    boolean isWanted =
        call.stage() == Stage.PREPARING && call.isQueued() && !call.isGivenUpMeanwhile();
    if (isWanted
        && isCurrent
        && !isHandingOver()
        && !isPaused(call.queue())
        && !isHeld(call.queue())) {
      call.run(() -> node.attempt(whole, turn, lease, result -> onResult(call, result)));
    } else {
      refresh();
      onResult(call, new CallResult.NotBegun());
      turn.end();
    }
  }

  /** A failure is written with its pause also if the row has changed during the attempt. */
  private void onResult(OpenCall call, CallResult result) {
    if (call.stage() == Stage.CLOSED) {
      return;
    } else if (result instanceof CallResult.Outcome || result instanceof CallResult.Ended) {
      call.answer(result);
      conclude(call);
      return;
    }
    if (result instanceof CallResult.NotBegun && lease.isDenied() && isCurrent) {
      isCurrent = false; // the shard takes no further turn until it has answered a read
      catchUpSoon();
      refresh();
    }
    Delivery row = call.row();
    forget(row);
    lead.wake();
    if (result instanceof CallResult.Retry retry && !call.isGivenUpMeanwhile()) {
      log.attemptFailed(row, retry.why());
      ended.failed(row.getId(), retry.nextAttempt(), retry.why(), pauseOf(row, retry));
    } else if (call.isQueued()) {
      queues.putBack(call.queue(), call.item(), 0);
    }
  }

  /**
   * Takes a change of an open call. The failure of an earlier leader's attempt may commit during a
   * pause, and cut that short. That pause is then written again.
   */
  void keepPause(Delivery before, Delivery after) {
    CallPause pause = before.getCall().getPause();
    long now = run.currentMillis();
    long end = before.getNextAttempt();
    boolean isFurtherFailure =
        after.getFailures() > before.getFailures()
            && pause.getSince() <= now; // otherwise a wrong clock is being corrected
    if (isFurtherFailure
        && end > Math.max(now, after.getNextAttempt())
        && end >= ended.unwrittenPauseEnd(before.getId())) {
      ended.failed(
          before.getId(),
          end,
          before.getLastFailure(),
          pause.toBuilder().setWithoutAttempt(pause.getWithoutAttempt() + 1).build());
    }
  }

  private CallPause pauseOf(Delivery call, CallResult.Retry retry) {
    CallPause.Builder pause =
        CallRows.countsOf(call)
            .setSince(run.currentMillis())
            .setIsAfterGivingUp(CallRows.isGivenUp(call));
    switch (retry.pause()) {
      case NAMED -> pause.setNamedPauses(pause.getNamedPauses() + 1);
      case OF_TIMER -> pause.setWithoutAttempt(pause.getWithoutAttempt() + 1);
      case OF_POLICY -> {}
    }
    return (retry.isUnusable() ? pause.setUnusableInRun(run.id()) : pause).build();
  }

  /** A call that is not queued keeps its outcome until it comes back, as after it is given up. */
  private void conclude(OpenCall call) {
    if (call.isQueued() && call.outcome() instanceof CallResult.Outcome outcome) {
      deliver(call, outcome.command());
    } else if (call.isQueued() && call.outcome() instanceof CallResult.Ended end) {
      end.failure().ifPresent(why -> log.callFailed(call.row(), why));
      ended.delivered(call.row().getId());
    }
    settle(call);
  }

  private void deliver(OpenCall call, Serialized command) {
    if (!turnsOf(call.queue()).beginDelivery(call.row().getId().getPersistenceId())) {
      ended.outcome(call.row(), command, run.currentMillis());
      return;
    }
    call.moveTo(Stage.DELIVERING);
    CompletableFuture.completedStage(call.row().toBuilder().setCommand(command).build())
        .thenCompose(timer ->
            attempts.make(
                timer, SendSeen.getDefaultInstance(), lead.term(), Attempts.Manner.OUTCOME))
        .whenCompleteAsync(
            (result, failure) ->
                onDelivery(call, command, failure == null && result.end() == Attempts.End.HANDLED),
            work);
  }

  private void onDelivery(OpenCall call, Serialized command, boolean isHandled) {
    turnsOf(call.queue()).endDelivery(call.row().getId().getPersistenceId());
    if (call.stage() == Stage.DELIVERING) {
      call.moveTo(Stage.ANSWERED);
      if (call.isQueued()
          && isHandled) { // its write deletes it; a cancellation that failed does not
        queues.putBack(call.queue(), call.item(), ShardDeliveries.PAUSES.first().toMillis());
      } else if (call.isQueued()) {
        ended.outcome(call.row(), command, run.currentMillis());
      }
      settle(call);
    }
    node.begin();
  }

  private void settle(OpenCall call) {
    if (call.isToForget()) {
      forget(call.row());
    }
    if (call.stage() != Stage.DELIVERING) {
      lead.wake();
    }
  }
}
