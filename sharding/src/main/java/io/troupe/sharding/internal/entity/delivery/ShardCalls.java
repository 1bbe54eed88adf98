package io.troupe.sharding.internal.entity.delivery;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.internal.cluster.maintenance.LeaderWork;
import io.troupe.sharding.internal.cluster.maintenance.Rest;
import io.troupe.sharding.internal.common.NodeRun;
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
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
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

  /** The queues that have a next call. */
  private final Set<ReceiverQueue> ready = new LinkedHashSet<>();

  /**
   * The attempts that run, and the outcomes that the shard does not have yet, by the calls'
   * numbers. A call that leaves its queue and comes back is therefore not made again.
   */
  private final Map<Long, CompletableFuture<CallResult>> results = new HashMap<>();

  /** For each entity, the outcomes in their first delivery. */
  private final Map<String, Integer> delivering = new HashMap<>();

  /** Null until this term has a call. */
  private @Nullable CallHandOver handOver;

  /** The calls whose function runs, or whose outcome is in its first delivery. */
  private final Set<Item> underWay = new LinkedHashSet<>();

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
  }

  /** Call it after each change of a queue of calls. */
  void update(ReceiverQueue queue) {
    if (queue.next().isPresent()) {
      ready.add(queue);
    } else {
      ready.remove(queue);
    }
    node.turnsOf(queue.name().receiver()).update(queue, this, mayBegin && !isPaused(queue));
  }

  /** A call that is given up gets its outcome also while its kind is paused. */
  private boolean isPaused(ReceiverQueue queue) {
    return !queue.name().kind().isGivenUp()
        && CallKinds.isPaused(
            newer(paused, lead.shard().link().dueFeed().paused()), queue.name().receiver());
  }

  private static PausedCalls newer(PausedCalls one, PausedCalls other) {
    return other.getVersion() > one.getVersion() ? other : one;
  }

  /** Takes a call that has ended, or whose outcome is stored. */
  void closed(Delivery call) {
    results.remove(call.getId().getNumber());
  }

  /** Changes of the shard were missed, so any call may have ended. */
  void forgetResults() {
    results.clear();
  }

  /** Returns whether a hand-over waits for the outcomes to be written. */
  boolean isStopping() {
    return handOver != null && handOver.isStopping();
  }

  /** Begins what can begin. Call it after the queues have taken the changes of the shard. */
  void advance() {
    if (handOver == null) {
      if (ready.isEmpty()) {
        return;
      }
      handOver = node.handOverOf(lead.shard());
      handOver.watch(lead::wake);
      catchUp();
    }
    boolean may = isCurrent && !handOver.isStopping() && !ended.isHalfFull();
    PausedCalls pausedNow = newer(paused, lead.shard().link().dueFeed().paused());
    if (may != mayBegin || pausedNow.getVersion() != paused.getVersion()) {
      paused = pausedNow;
      mayBegin = may;
      List.copyOf(ready).forEach(this::update);
    }
    if (!ready.isEmpty()) {
      node.begin();
    }
    if (handOver.isStopping() && underWay.isEmpty() && ended.isWritten()) {
      handOver.letGo();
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
        cause -> work.schedule(ShardDeliveries.PAUSES.first(), () -> lead.execute(this::catchUp)));
  }

  /** Returns the calls that are due or under way. Their queues know when there are more. */
  Rest rest() {
    List<Delivery> calls = underWay.stream().map(item -> item.delivery).toList();
    boolean isDue = !ready.stream().allMatch(this::isPaused);
    return new Rest(isDue || !calls.isEmpty(), calls, List.of(), begun, Long.MAX_VALUE);
  }

  void end() {
    if (handOver != null) {
      handOver.watch(null);
    }
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // results never fail
  public void attempt(ReceiverQueue queue, Item item, CallTurns.Turn turn) {
    if (isPaused(queue)) { // the pause is stored, and this term has not advanced yet
      turn.end();
      return;
    }
    queues.begin(queue, item);
    underWay.add(item);
    begun++;
    long number = item.delivery.getId().getNumber();
    CompletableFuture<CallResult> earlier = results.get(number);
    if (earlier != null) {
      turn.end();
      earlier.thenAcceptAsync(result -> onEarlierResult(queue, item, result), work);
      return;
    }
    CompletableFuture<CallResult> result = new CompletableFuture<>();
    results.put(number, result);
    Consumer<CallResult> onResult = it -> onResult(queue, item, result, it);
    if (item.delivery.hasCommand()) {
      node.attempt(item.delivery, turn, onResult);
    } else {
      queues
          .withCommand(item.delivery)
          .whenCompleteAsync(
              (whole, failure) -> onRead(item, whole, failure, turn, onResult), work);
    }
  }

  /** The row may have changed since the queue got it. */
  private void onRead(
      Item item,
      @Nullable Delivery whole,
      @Nullable Throwable failure,
      CallTurns.Turn turn,
      Consumer<CallResult> onResult) {
    if (whole != null && CallRows.isOpen(whole)) {
      node.attempt(whole, turn, onResult);
    } else {
      turn.end();
      String why = failure == null ? "it has its outcome" : Stages.causeOf(failure).toString();
      onResult.accept(CallSteps.retrySoon(item.delivery, why, false, run.currentMillis()));
    }
    node.begin();
  }

  private void onResult(
      ReceiverQueue queue, Item item, CompletableFuture<CallResult> attempt, CallResult result) {
    if (result instanceof CallResult.Retry) {
      results.remove(item.delivery.getId().getNumber(), attempt);
    }
    attempt.complete(result);
    conclude(queue, item, result);
  }

  /** A call that was given up during an attempt gets that attempt's outcome, if there is one. */
  private void onEarlierResult(ReceiverQueue queue, Item item, CallResult result) {
    if (result instanceof CallResult.Retry
        && CallRows.isGivenUp(item.delivery)
        && queue.has(item)) {
      queues.putBack(queue, item, 0);
      finish(item);
    } else {
      conclude(queue, item, result);
    }
  }

  private void conclude(ReceiverQueue queue, Item item, CallResult result) {
    Delivery call = item.delivery;
    if (!queue.has(item)) {
      finish(item);
    } else if (result instanceof CallResult.Outcome outcome) {
      deliver(queue, item, outcome.command());
    } else if (result instanceof CallResult.Retry retry) {
      log.attemptFailed(call, retry.why());
      ended.failed(call.getId(), retry.nextAttempt(), retry.why(), pauseOf(call, retry));
      finish(item);
    } else {
      ((CallResult.Ended) result).failure().ifPresent(why -> log.callFailed(call, why));
      ended.delivered(call.getId());
      finish(item);
    }
  }

  private CallPause pauseOf(Delivery call, CallResult.Retry retry) {
    CallPause.Builder pause =
        CallPause.newBuilder()
            .setSince(run.currentMillis())
            .setIsAfterGivingUp(CallRows.isGivenUp(call));
    return (retry.isUnusable() ? pause.setUnusableInRun(run.id()) : pause).build();
  }

  /** An entity that is slow to take its outcomes leaves room for those of other entities. */
  private void deliver(ReceiverQueue queue, Item item, Serialized command) {
    String entity = item.delivery.getId().getPersistenceId();
    if (delivering.getOrDefault(entity, 0) >= Turns.WINDOW_OF_RECEIVER) {
      ended.outcome(item.delivery.getId(), command, run.currentMillis());
      finish(item);
      return;
    }
    delivering.merge(entity, 1, Integer::sum);
    node.turnsOf(queue.name().receiver()).addDelivering(1);
    CompletableFuture.completedStage(item.delivery.toBuilder().setCommand(command).build())
        .thenCompose(
            timer ->
                attempts.make(
                    timer, SendSeen.getDefaultInstance(), lead.term(), Attempts.Manner.OUTCOME))
        .whenCompleteAsync(
            (result, failure) ->
                onDelivery(
                    queue, item, command, failure == null && result.end() == Attempts.End.HANDLED),
            work);
  }

  private void onDelivery(ReceiverQueue queue, Item item, Serialized command, boolean isHandled) {
    delivering.compute(item.delivery.getId().getPersistenceId(), (id, n) -> n == 1 ? null : n - 1);
    node.turnsOf(queue.name().receiver()).addDelivering(-1);
    if (queue.has(item) && isHandled) { // its write deletes it; a cancellation that failed does not
      queues.putBack(queue, item, ShardDeliveries.PAUSES.first().toMillis());
    } else if (queue.has(item)) {
      ended.outcome(item.delivery.getId(), command, run.currentMillis());
    }
    finish(item);
    node.begin();
  }

  private void finish(Item item) {
    underWay.remove(item);
    lead.wake();
  }
}
