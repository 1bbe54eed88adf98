package io.troupe.sharding.internal.entity.delivery;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.internal.base.Backoff;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.cluster.maintenance.LeaderWork;
import io.troupe.sharding.internal.cluster.maintenance.Rest;
import io.troupe.sharding.internal.entity.delivery.ReceiverQueue.Item;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.proto.rows.CallPause;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.DueDeliveries;
import io.troupe.sharding.internal.proto.rows.DueOrder;
import io.troupe.sharding.internal.proto.rows.ReadDue;
import io.troupe.sharding.internal.proto.rows.SendSeen;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.records.WaitingDeliveries;
import io.troupe.sharding.internal.shard.machine.rows.CallRows;
import io.troupe.sharding.internal.shard.machine.rows.DueFeed;
import io.troupe.sharding.internal.shard.machine.rows.DuePlace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.apache.pekko.actor.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the sends, timers and calls of one shard, in one term of this node as its leader. The
 * replica's {@link DueFeed} fills the {@link DueQueues}, {@link Turns} begins the attempts, and
 * their outcomes go through the shard's log. Each attempt is an ask with a key, so it does no harm
 * if an earlier leader still delivers, or if this class forgets everything and starts over. Due
 * calls go from their queues to the {@link ShardCalls}.
 */
public final class ShardDeliveries implements LeaderWork.Duty, Turns.Sender, ShardCalls.Queues {
  static final Backoff PAUSES = new Backoff(Duration.ofMillis(200), Duration.ofMinutes(1));

  /** The clock is read at least so often while anything waits, as the clock may jump. */
  private static final long LONGEST_SLEEP_MILLIS = 5_000;

  /** A smaller error of a clock may lengthen a pause. */
  private static final long CLOCK_SLACK_MILLIS = 1_000;

  /** The time in which a new leader may apply sends that the last leader has delivered. */
  private static final long TAKEOVER_NANOS = Duration.ofSeconds(5).toNanos();

  /** The parts that the shards of a node share. */
  record Setup(
      NodeRun run,
      ShardAccess access,
      Turns turns,
      Attempts attempts,
      NodeCalls calls,
      DeliveryLog log) {}

  /** A timer that pauses in its place. */
  private record Pause(long untilMillis, ReceiverQueue queue, Item item) {}

  private final Setup setup;
  private final LeaderWork.Lead lead;
  private final Shard shard;
  private final DueFeed feed;
  private final EndedAttempts ended;
  private final ShardCalls calls;
  private final ShardQueues queues;
  private final DisplacedTimers displaced = new DisplacedTimers();
  private final Queue<Pause> pauses =
      new PriorityQueue<>(Comparator.comparingLong(Pause::untilMillis));

  /** The attempts that are under way, which {@link Turns} bounds. */
  private final Map<Turns.Turn, Item> underWay = new HashMap<>();

  /** From here on, failed deliveries may have a next attempt that a wrong clock has set. */
  private DuePlace unchecked = DuePlace.BEFORE_ALL;

  private long nowMillis;

  /** The most that the time of day was ahead of the monotonic clock, after the last start. */
  private long aheadMillis = Long.MIN_VALUE;

  private long noReadBeforeMillis;
  private boolean isReading;
  private long begun;

  /**
   * Has this node deliver the sends and timers of the shards that it leads.
   *
   * @param regions finds this node's region for a type
   */
  public static void start(
      NodeRun run,
      ShardAccess access,
      NodeCalls calls,
      Function<String, Optional<ActorRef>> regions) {
    LeaderWork work = access.leaderWork();
    Setup setup =
        new Setup(
            run,
            access,
            new Turns(
                run.clock(),
                run::currentMillis,
                work::schedule,
                step -> access.recoveries().turnOfDeliveries().thenAcceptAsync(step, work)),
            new Attempts(regions, run, access),
            calls,
            new DeliveryLog(run.clock(), work));
    work.add(lead -> new ShardDeliveries(setup, lead));
  }

  private ShardDeliveries(Setup setup, LeaderWork.Lead lead) {
    this.setup = setup;
    this.lead = lead;
    this.shard = lead.shard();
    this.feed = shard.link().dueFeed();
    this.ended = new EndedAttempts(lead, setup.run().clock(), setup.log(), this::onShardFailure);
    this.calls = new ShardCalls(setup, lead, ended, this);
    int shards = setup.access().placedNow().orElseThrow().all().size();
    this.queues =
        new ShardQueues(
            shards,
            setup.run()::limit,
            setup.run().clock(),
            calls::update,
            queue -> setup.turns().update(queue, this),
            call -> setup.calls().turnsOf(call).failingGroups());
    feed.watch(lead::wake);
  }

  @Override
  public void end() {
    feed.watch(null);
    calls.end();
    startOver();
  }

  private void startOver() {
    queues.all().forEach(DueQueues::clear);
    pauses.clear();
    displaced.startOver();
    unchecked = DuePlace.BEFORE_ALL;
    noReadBeforeMillis = 0;
  }

  /** Attempts whose outcome is lost are made again, and find their receipts. */
  private void onShardFailure() {
    readClock();
    startOver();
    noReadBeforeMillis = nowMillis + PAUSES.first().toMillis();
  }

  /** After a clock has gone back, queued timers may not be due, and pauses end too late. */
  private void readClock() {
    long before = nowMillis;
    long monotonicMillis = TimeUnit.NANOSECONDS.toMillis(setup.run().clock().getAsLong());
    nowMillis = setup.run().currentMillis();
    long ahead = setup.run().hasTestClock() ? 0 : nowMillis - monotonicMillis;
    if (nowMillis < before || ahead + CLOCK_SLACK_MILLIS < aheadMillis) {
      aheadMillis = ahead;
      startOver();
    }
    aheadMillis = Math.max(aheadMillis, ahead);
  }

  @Override
  public void advance() {
    readClock();
    feed.take().forEach(this::take);
    while (!pauses.isEmpty() && pauses.element().untilMillis() <= nowMillis) {
      Pause pause = pauses.remove();
      if (pause.queue().has(pause.item())) {
        queues.of(pause.queue()).change(pause.queue(), () -> pause.item().isPaused = false);
      }
    }
    setup.turns().begin();
    calls.advance();
    ended.write(feed.hasFollowers() || calls.isStopping());
    if (shard.link().deliveries().oldestDue() != WaitingDeliveries.NEVER) {
      long next =
          Math.min(read(), pauses.isEmpty() ? Long.MAX_VALUE : pauses.element().untilMillis());
      lead.wakeWithin(
          TimeUnit.MILLISECONDS.toNanos(Math.min(next - nowMillis, LONGEST_SLEEP_MILLIS)));
    }
  }

  @Override
  public Rest hurry() {
    noReadBeforeMillis = 0;
    advance();
    ended.write(/* hasFollowers= */ true); // so that it gathers nothing
    long until =
        shard.link().deliveries().oldestDue() == WaitingDeliveries.NEVER
            ? Long.MAX_VALUE
            : LongStream.concat(
                    queues.all().stream().mapToLong(DueQueues::nextReadMillis),
                    pauses.stream()
                        .filter(pause -> pause.queue().has(pause.item()))
                        .mapToLong(Pause::untilMillis))
                .min()
                .orElseThrow();
    List<Delivery> attempts = new ArrayList<>();
    List<Delivery> stashed = new ArrayList<>();
    underWay.values().forEach(item -> (item.isStashed ? stashed : attempts).add(item.delivery));
    boolean isBusy =
        isReading
            || setup.turns().awaitsTurn()
            || !ended.isWritten()
            || !attempts.isEmpty()
            || until <= nowMillis;
    return new Rest(isBusy, attempts, stashed, begun, until).plus(calls.rest());
  }

  private void take(DueFeed.Item item) {
    switch (item) {
      case DueFeed.Change change -> onChange(change.before(), change.after());
      case DueFeed.Range range -> {
        queues.add(range, nowMillis, displaced::holdsBack);
        if (range.index() == DueOrder.FAILING && range.covers(unchecked)) {
          unchecked = range.until();
          range.deliveries().forEach(this::checkPause);
          if (unchecked.equals(DuePlace.AFTER_ALL)) {
            displaced.seenAll();
          }
        }
      }
      case DueFeed.Gap _ -> {
        calls.forgetResults();
        startOver();
      }
    }
  }

  private void onChange(@Nullable Delivery before, @Nullable Delivery after) {
    if (before != null) {
      displaced.changed(before);
    }
    if (before != null
        && after != null
        && DueKind.of(before) == DueKind.TIMERS
        && DueKind.of(after) == DueKind.TIMERS) {
      queues.of(DueKind.TIMERS).update(after);
      return;
    }
    if (before != null) {
      queues.of(before).remove(before);
      if (CallRows.isOpen(before) && (after == null || !CallRows.isOpen(after))) {
        calls.closed(before);
      } else if (after != null && CallRows.isOpen(before)) {
        calls.keepPause(before, after);
      }
    }
    if (after != null) {
      DueKind kind = DueKind.of(after);
      boolean isUntried =
          kind == DueKind.NEW_SENDS
              && !after.hasCall() // an outcome is stored after its first delivery
              && setup.run().clock().getAsLong() - lead.sinceNanos() > TAKEOVER_NANOS;
      queues.of(after).add(after, isUntried, nowMillis);
      checkPause(after);
    }
  }

  /** Ends a pause that is longer than any right clock has made it, or that displaces a timer. */
  private void checkPause(Delivery delivery) {
    if (CallRows.isOpen(delivery)) {
      checkPauseOfCall(delivery);
      return;
    } else if (putsBack(delivery)) {
      return;
    }
    long longest = PAUSES.pause(delivery.getFailures() - 1L).toMillis() + CLOCK_SLACK_MILLIS;
    if (delivery.getHeld() == 0 && delivery.getNextAttempt() > nowMillis + longest) {
      ended.failed(delivery.getId(), nowMillis, delivery.getLastFailure());
    }
  }

  private boolean putsBack(Delivery delivery) {
    boolean wereHeldBack = displaced.holdsBack(DueKind.TIMERS);
    if (!displaced.takes(delivery)) {
      return false;
    } else if (!wereHeldBack) {
      queues.of(DueKind.TIMERS).clear();
      queues.of(DueKind.STASHED).clear();
    }
    ended.failed(delivery.getId(), 0, delivery.getLastFailure());
    return true;
  }

  /**
   * A call may pause for any time, so a pause that began in the future begins again now. A failed
   * call without a pause has the place of its write, which may be in the future too.
   */
  private void checkPauseOfCall(Delivery call) {
    CallPause pause = call.getCall().getPause();
    int withoutAttempt = pause.getWithoutAttempt() + 1;
    if (pause.getSince() > nowMillis + CLOCK_SLACK_MILLIS && call.getNextAttempt() != 0) {
      ended.failed(
          call.getId(),
          nowMillis + call.getNextAttempt() - pause.getSince(),
          call.getLastFailure(),
          pause.toBuilder().setWithoutAttempt(withoutAttempt).setSince(nowMillis).build());
    } else if (call.getFailures() > 0
        && call.getNextAttempt() == 0
        && call.getDue() > nowMillis + CLOCK_SLACK_MILLIS) {
      ended.failed(
          call.getId(),
          nowMillis,
          call.getLastFailure(),
          pause.toBuilder()
              .setSince(nowMillis)
              .setWithoutAttempt(withoutAttempt)
              .setIsAfterGivingUp(CallRows.isGivenUp(call))
              .build());
    }
  }

  /** Reads a range of an index, if one is needed. Returns when the next one is needed. */
  private long read() {
    if (isReading || ended.isFull()) {
      return Long.MAX_VALUE;
    } else if (nowMillis < noReadBeforeMillis) {
      return nowMillis + PAUSES.first().toMillis();
    }
    long next = Long.MAX_VALUE;
    for (int i = 0; i < queues.all().size(); i++) {
      DueQueues reader = queues.nextReader();
      DueKind kind = reader.kind();
      if (displaced.holdsBack(kind)) {
        continue;
      } else if (kind == DueKind.FAILED && !unchecked.equals(DuePlace.AFTER_ALL)) {
        read(DueOrder.FAILING, unchecked);
      } else {
        reader.nextRead(nowMillis).ifPresent(from -> read(kind.index(), from));
      }
      if (isReading) {
        return Long.MAX_VALUE;
      }
      next = Math.min(next, reader.nextReadMillis());
    }
    return next;
  }

  private void read(DueOrder index, DuePlace from) {
    ReadDue.Builder query = ReadDue.newBuilder().setNow(nowMillis);
    query.getRangeBuilder().setIndex(index).setTime(from.time()).setNumber(from.number());
    isReading = true;
    lead.whenDone(
        readHere(query),
        reply -> isReading = false,
        cause -> {
          isReading = false;
          onShardFailure();
        });
  }

  /** A stale replica does no harm: the receiver's shard refuses what was delivered before. */
  private CompletionStage<DueDeliveries> readHere(ReadDue.Builder query) {
    return setup
        .log()
        .watch(shard, shard.readRowsHere(Query.newBuilder().setDue(query)))
        .thenApply(Reply::getDue);
  }

  @Override
  public void begin(ReceiverQueue queue, Item item) {
    queues.of(queue).change(queue, () -> queue.begin(item));
  }

  @Override
  public void putBack(ReceiverQueue queue, Item item, long pauseMillis) {
    keepInPlace(queue, item, false, pauseMillis);
  }

  @Override
  public void attempt(ReceiverQueue queue, Item item, Turns.Turn turn) {
    begin(queue, item);
    underWay.put(turn, item);
    begun += item.isStashed ? 0 : 1;
    Attempts.Manner manner = mannerOf(queue, item, turn);
    SendSeen seen = SendSeen.newBuilder().setShard(shard.number()).setPassed(feed.passed()).build();
    withCommand(item.delivery)
        .thenCompose(whole -> setup.attempts().make(whole, seen, lead.term(), manner))
        .exceptionally(cause -> Attempts.Result.failure(Stages.causeOf(cause).toString()))
        .thenAccept(result ->
            setup.access().leaderWork().execute(() -> onResult(queue, item, turn, result)));
  }

  private Attempts.Manner mannerOf(ReceiverQueue queue, Item item, Turns.Turn turn) {
    if (item.isStashed) {
      return item.delivery.getFailures() <= 1 || holdsOthersUp(queue, turn)
          ? Attempts.Manner.WAIT_BRIEFLY
          : Attempts.Manner.WAIT_LONG;
    }
    return item.isUntried ? Attempts.Manner.FIRST : Attempts.Manner.PLAIN;
  }

  private boolean holdsOthersUp(ReceiverQueue queue, Turns.Turn turn) {
    boolean fillsWindow = queue.hasBacklog() || queue.size() >= Turns.WINDOW_OF_RECEIVER;
    return fillsWindow || turn.hasOthersBehind() || queues.of(queue).isCrowded();
  }

  @Override
  public CompletionStage<Delivery> withCommand(Delivery delivery) {
    return delivery.hasCommand()
        ? CompletableFuture.completedStage(delivery)
        : readHere(ReadDue.newBuilder().setOnly(delivery.getId()))
            .thenApply(due ->
                due.getDeliveriesList().stream()
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("its command cannot be read")));
  }

  /** The turn ends also if the term is over, or the delivery has gone meanwhile. */
  private void onResult(ReceiverQueue queue, Item item, Turns.Turn turn, Attempts.Result result) {
    readClock();
    underWay.remove(turn);
    queue.ended(item, result.end());
    if (queue.has(item)) {
      conclude(queue, item, result, holdsOthersUp(queue, turn));
      lead.wake();
    }
    turn.end(result.end() == Attempts.End.HANDLED);
    setup.turns().begin();
  }

  private void conclude(
      ReceiverQueue queue, Item item, Attempts.Result result, boolean holdsOthersUp) {
    DeliveryId id = item.delivery.getId();
    Attempts.End end = result.end();
    if (end == Attempts.End.HANDLED) {
      if (id.hasReceiver()) {
        ended.delivered(id);
      } else { // its write deletes a timer; a cancellation that has failed does not
        keepInPlace(queue, item, false, PAUSES.first().toMillis());
      }
      return;
    }
    setup.log().attemptFailed(item.delivery, result.why());
    boolean isStashed = end == Attempts.End.STASHED;
    boolean isBusy = end == Attempts.End.UNANSWERED || isStashed;
    long pause = isBusy ? 0 : PAUSES.pause(item.delivery.getFailures()).toMillis();
    DueQueues timers = queues.of(DueKind.TIMERS);
    boolean leavesOrder =
        end == Attempts.End.FAILED
            || (isStashed
                && (!isBusy || timers.isCrowded() || (queue.isStalled() && holdsOthersUp)));
    if (queue.name().kind() != DueKind.TIMERS || leavesOrder) {
      if (isStashed && id.hasTimer() && !item.delivery.hasCall()) {
        displaced.displacesOne();
      }
      ended.failed(id, nowMillis + pause, result.why());
      return;
    }
    ended.failed(id, 0, result.why());
    if (timers.isCrowded()) {
      timers.skip(queue, nowMillis + PAUSES.pause(item.delivery.getFailures()).toMillis());
    } else {
      keepInPlace(queue, item, isStashed, pause);
    }
  }

  private void keepInPlace(ReceiverQueue queue, Item item, boolean isStashed, long pauseMillis) {
    item.isStashed = isStashed;
    item.isPaused = pauseMillis > 0;
    if (item.isPaused) {
      pauses.add(new Pause(nowMillis + pauseMillis, queue, item));
    }
    queues.of(queue).change(queue, () -> queue.putBack(item));
  }
}
