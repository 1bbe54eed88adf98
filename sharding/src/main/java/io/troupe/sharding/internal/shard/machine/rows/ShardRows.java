package io.troupe.sharding.internal.shard.machine.rows;

import io.troupe.sharding.internal.proto.backup.EndedDeliveries;
import io.troupe.sharding.internal.proto.backup.SavedReceipt;
import io.troupe.sharding.internal.proto.rows.CallOutcome;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.DropDelivery;
import io.troupe.sharding.internal.proto.rows.DueDeliveries;
import io.troupe.sharding.internal.proto.rows.EndAttempts;
import io.troupe.sharding.internal.proto.rows.EntityKey;
import io.troupe.sharding.internal.proto.rows.ExpireReceipts;
import io.troupe.sharding.internal.proto.rows.ImportRows;
import io.troupe.sharding.internal.proto.rows.KeyState;
import io.troupe.sharding.internal.proto.rows.KeyStates;
import io.troupe.sharding.internal.proto.rows.NewSend;
import io.troupe.sharding.internal.proto.rows.PauseCalls;
import io.troupe.sharding.internal.proto.rows.ReadDue;
import io.troupe.sharding.internal.proto.rows.ReadKeys;
import io.troupe.sharding.internal.proto.rows.ReadWaitingSends;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.rows.StoredCalls;
import io.troupe.sharding.internal.proto.rows.TimerChange;
import io.troupe.sharding.internal.proto.rows.TimerKey;
import io.troupe.sharding.internal.proto.rows.WaitingSends;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.machine.records.ChangeIndex;
import io.troupe.sharding.internal.shard.machine.records.Counters;
import io.troupe.sharding.internal.shard.machine.records.PageBuilder;
import io.troupe.sharding.internal.shard.machine.records.Replies;
import io.troupe.sharding.internal.shard.machine.records.RowWriter;
import io.troupe.sharding.internal.shard.machine.records.Streams;
import io.troupe.sharding.internal.shard.machine.records.WaitingDeliveries;
import io.troupe.sharding.internal.shard.machine.rows.RowCounts.Count;
import io.troupe.sharding.internal.shard.machine.storage.Digest;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.RowKeys;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import io.troupe.sharding.internal.shard.machine.views.ShardViews;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Carries out the commands and answers the queries of {@code rows.proto}. */
public final class ShardRows implements RowWriter {
  /** The most that a key state's field tag and length take in an answer. */
  private static final int OVERHEAD_BYTES = 8;

  private final int shard;
  private final Counters counters;
  private final Streams streams;
  private final ChangeIndex changes;
  private final ShardViews views;
  private final RowFilters filters;
  private final RowCounts counts;
  private final Receipts receipts;
  private final CallKinds calls;
  private final DueIndex due;
  private final WaitingRows waiting;
  private final ImportedRows imported;

  /**
   * @param shards how many there are in all
   */
  public ShardRows(
      ShardKeys shardKeys,
      int shards,
      Overlay overlay,
      Counters counters,
      Digest digest,
      Streams streams,
      ChangeIndex changes,
      ShardViews views,
      DueFeed feed,
      RowFilters filters) {
    RowKeys keys = new RowKeys(shardKeys);
    this.shard = shardKeys.shard();
    this.counters = counters;
    this.streams = streams;
    this.changes = changes;
    this.views = views;
    this.filters = filters;
    this.counts = new RowCounts(keys, overlay);
    this.receipts = new Receipts(keys, shards, overlay, digest, counts, filters);

    this.calls = new CallKinds(keys, overlay, digest, feed);
    this.due = new DueIndex(keys, overlay, counts, calls, feed);
    this.waiting = new WaitingRows(keys, overlay, counters, digest, counts, due, filters);

    this.imported = new ImportedRows(shardKeys, overlay, streams, counters, receipts, waiting);
  }

  /** Takes from the database what is kept in memory, too. The overlay must be empty. */
  public void read() {
    counts.read();
    calls.read();
    filters.reset();
    receipts.reset();
    due.reset();
    waiting.reset();
  }

  @Override
  public Optional<Reply> refusal(String id, Rows rows) {
    return RowSizes.excess(id, rows)
        .or(() -> rows.hasKey() ? refusalOfKey(id, rows) : Optional.empty())
        .map(why ->
            Replies.refused(Refused.Reason.NOT_NEXT, "a write of " + id + " is refused: " + why));
  }

  private Optional<String> refusalOfKey(String id, Rows rows) {
    CommandKey key = rows.getKey();
    if (key.getKindCase() == CommandKey.KindCase.KIND_NOT_SET) {
      return Optional.of("its key is empty");
    } else if (stateOf(id, key).getIsUsed()) {
      return Optional.of(
          key.hasTimer()
              ? "the timer of its command has fired before, or was cancelled or replaced"
              : "a command with the same key was handled before");
    } else if (key.hasSend() && receipts.mayHaveExpired(key.getSend(), rows.getSeen())) {
      return Optional.of(
          "its command is an outbox message that was read long ago, and may have been handled"
              + " before. If it still waits, it is delivered again");
    }
    return Optional.empty();
  }

  private KeyState stateOf(String id, CommandKey key) {
    KeyState.Builder state = KeyState.newBuilder();
    switch (key.getKindCase()) {
      case GIVEN, AUTOMATIC, SEND ->
          receipts.get(id, key).ifPresent(receipt -> state.setIsUsed(true).setReceipt(receipt));
      case TIMER -> state.setIsUsed(timerOf(id, key.getTimer()).isEmpty());
      case KIND_NOT_SET -> state.setIsUsed(true);
    }
    return state.build();
  }

  private Optional<Delivery> timerOf(String id, TimerKey key) {
    return waiting.get(
        DeliveryId.newBuilder()
            .setPersistenceId(id)
            .setTimer(key.getName())
            .setNumber(key.getNumber())
            .build());
  }

  @Override
  public void store(String id, Rows rows) {
    long clock = TimeUnit.MILLISECONDS.toMicros(Math.max(0, rows.getTime()));
    CommandKey key = rows.getKey();
    if (key.hasTimer()) {
      timerOf(id, key.getTimer()).ifPresent(waiting::remove);
    } else if (rows.hasKey()) {
      receipts.add(
          id,
          key,
          rows.getReceipt().toBuilder()
              .setOffset(counters.nextOffset(clock))
              .setSenderToken(key.hasSend() ? Receipts.tokenOf(key.getSend().getSender()) : 0));
    }
    for (NewSend send : rows.getSendsList()) {
      waiting.add(
          Delivery.newBuilder()
              .setId(newId(id, clock).setReceiver(send.getReceiver()))
              .setCommand(send.getCommand())
              .setSeed(send.getSeed())
              .setDue(rows.getTime())
              .build());
    }
    for (TimerChange timer : rows.getTimersList()) {
      if (!timer.getGivesUp().isEmpty()) {
        giveUp(id, timer, clock);
        continue;
      }
      cancel(id, timer.getName());
      if (timer.hasCommand()) {
        Delivery.Builder row =
            Delivery.newBuilder()
                .setId(newId(id, clock).setTimer(timer.getName()))
                .setCommand(timer.getCommand())
                .setSeed(timer.getSeed())
                .setDue(timer.getDue());
        Delivery set = (timer.hasCall() ? row.setCall(timer.getCall()) : row).build();
        waiting.add(set);
        due.noteWrite(set, rows.getTime());
      }
    }
    if (rows.hasKey() || rows.getSendsCount() > 0 || rows.getTimersCount() > 0) {
      noteChange(id);
    }
  }

  @Override
  public void written(String id, Rows rows) {
    views.written(id, rows.getViewsList());
  }

  private DeliveryId.Builder newId(String id, long clock) {
    return DeliveryId.newBuilder().setPersistenceId(id).setNumber(counters.nextOffset(clock));
  }

  private void cancel(String id, String timer) {
    waiting.timer(id, timer).ifPresent(waiting::remove);
  }

  private void giveUp(String id, TimerChange change, long clock) {
    waiting
        .timer(id, change.getName())
        .filter(it -> CallRows.isOpen(it) && !CallRows.isGivenUp(it))
        .ifPresent(call ->
            waiting.replace(
                call, CallRows.givenUp(call, change.getGivesUp(), counters.nextOffset(clock))));
  }

  private void storeOutcome(CallOutcome outcome) {
    waiting
        .get(outcome.getId())
        .filter(it -> CallRows.isOpen(it) && it.getHeld() == 0)
        .ifPresent(call -> {
          long clock = TimeUnit.MILLISECONDS.toMicros(Math.max(0, outcome.getTime()));
          waiting.replace(call, CallRows.withOutcome(call, outcome, counters.nextOffset(clock)));
          noteChange(call.getId().getPersistenceId());
        });
  }

  /** Backups need neither the failures of attempts nor the expiry of receipts. */
  private void noteChange(String id) {
    if (changes.generation() > 0 && streams.noteChangeOfRows(id, changes.generation())) {
      changes.rowsChanged(id);
    }
  }

  /**
   * Only the write of its command deletes a timer, so one that is named as delivered stays. A call
   * that awaits no outcome has no such write.
   */
  public Reply endAttempts(EndAttempts attempts) {
    for (DeliveryId id : attempts.getDeliveredList()) {
      if (id.hasReceiver()) {
        waiting.get(id).ifPresent(this::delete);
      } else {
        waiting
            .get(id)
            .filter(it -> CallRows.isOpen(it) && !it.getCall().getAwaitsOutcome())
            .ifPresent(this::delete);
      }
    }
    attempts.getOutcomesList().forEach(this::storeOutcome);
    attempts.getFailedList().forEach(waiting::fail);
    return Replies.DONE;
  }

  /** Returns whether the send or timer was waiting, and the action counts for it. */
  public boolean drop(DropDelivery drop) {
    Optional<Delivery> found = waiting.find(drop.getPersistenceId(), drop.getNumber());
    if (drop.getAction() != DropDelivery.Action.DROP) {
      Delivery call = found.filter(it -> CallRows.isOpen(it) && it.getHeld() == 0).orElse(null);
      return call != null
          && (drop.getAction() == DropDelivery.Action.RETRY ? retry(call) : fail(call));
    }
    found.ifPresent(this::delete);
    return found.isPresent();
  }

  private boolean retry(Delivery call) {
    if (!CallRows.isGivenUp(call) && calls.isPaused(call.getCall().getKind())) {
      return false;
    } else if (call.getNextAttempt() != 0) {
      waiting.replace(call, CallRows.dueNow(call));
    }
    return true;
  }

  private boolean fail(Delivery call) {
    if (CallRows.isGivenUp(call)) {
      return false;
    }
    waiting.replace(
        call, CallRows.givenUp(call, "an operator has failed it", counters.nextOffset(0)));
    noteChange(call.getId().getPersistenceId());
    return true;
  }

  public Reply pause(PauseCalls command) {
    if (!calls.apply(command)) {
      return Replies.refused(Refused.Reason.NOT_NEXT, "too many kinds of call are named");
    }
    due.pausesChanged();
    return Replies.DONE;
  }

  public StoredCalls storedCalls() {
    return calls.summary();
  }

  private void delete(Delivery delivery) {
    waiting.remove(delivery);
    noteChange(delivery.getId().getPersistenceId());
  }

  public Reply expire(ExpireReceipts command) {
    return Replies.done(receipts.expire(command));
  }

  /**
   * Removes a bounded number of an id's rows, and returns whether there were any. The caller notes
   * the erasure in the {@link ChangeIndex}.
   */
  public boolean eraseSome(String id) {
    views.erase(id);
    boolean hadDeliveries = waiting.removeSome(id);
    boolean hadReceipts = receipts.removeSome(id);
    return hadDeliveries || hadReceipts;
  }

  /** Removes a bounded number of an id's sends and timers, and returns whether there were any. */
  public boolean eraseSomeDeliveries(String id) {
    boolean hadAny = waiting.removeSome(id);
    if (hadAny) {
      noteChange(id);
    }
    return hadAny;
  }

  /** Returns whether an id has a send or a timer. */
  public boolean hasDeliveries(String id) {
    return waiting.hasAny(id);
  }

  /** Returns whether an id has a receipt, a send or a timer. */
  public boolean hasAny(String id) {
    return waiting.hasAny(id) || receipts.hasAny(id);
  }

  public Reply importRows(ImportRows step) {
    long passed = counters.passed();
    int storedReceipts = imported.apply(step);
    if (counters.passed() > passed) { // each change takes an offset
      noteChange(step.getPersistenceId());
    }
    return Replies.done(storedReceipts);
  }

  /** Stores a receipt of a backup with its offset, in place of any other of its key. */
  public void load(SavedReceipt saved) {
    receipts.remove(saved.getPersistenceId(), saved.getKey());
    receipts.add(saved.getPersistenceId(), saved.getKey(), saved.getReceipt().toBuilder());
  }

  /**
   * Stores a send or a timer of a backup with its number, in place of the same send or of a timer
   * with the same name. The sends of a pair cost least in the order of their numbers.
   */
  public void load(Delivery delivery) {
    DeliveryId id = delivery.getId();
    if (id.hasTimer()) {
      cancel(id.getPersistenceId(), id.getTimer());
    } else {
      waiting.get(id).ifPresent(waiting::remove);
    }
    waiting.add(delivery);
  }

  /** Deletes the sends and timers that an increment of a backup shows to have ended. */
  public void load(EndedDeliveries ended) {
    waiting.removeAll(ended);
  }

  /** Returns the answer to a query about rows; empty for any other query. Writes nothing. */
  public Optional<Reply> answer(Query query) {
    Reply.Builder reply =
        switch (query.getBodyCase()) {
          case DUE -> Reply.newBuilder().setDue(read(query.getDue()).setPassed(counters.passed()));
          case KEYS -> Reply.newBuilder().setKeys(read(query.getKeys()));
          case DELIVERIES -> Reply.newBuilder().setDeliveries(waiting.read(query.getDeliveries()));
          case STUCK -> Reply.newBuilder().setDeliveries(due.read(query.getStuck()));
          case CALLS -> Reply.newBuilder().setCalls(calls.summary());
          case EXPIRING -> Reply.newBuilder().setExpiring(receipts.read(query.getExpiring()));
          case WAITING_SENDS -> Reply.newBuilder().setWaitingSends(read(query.getWaitingSends()));
          default -> null;
        };
    return reply == null ? Optional.empty() : Optional.of(reply.build());
  }

  private DueDeliveries.Builder read(ReadDue query) {
    if (query.hasOnly()) {
      return DueDeliveries.newBuilder()
          .addAllDeliveries(waiting.get(query.getOnly()).stream().toList());
    } else if (!query.hasRange()) {
      throw new IllegalArgumentException("a query of a later release of Troupe: upgrade this node");
    } else if (query.getLimit() != 0) {
      return due.readPage(query);
    }
    due.readRange(query.getRange(), query.getNow());
    publishDue();
    return DueDeliveries.newBuilder();
  }

  private KeyStates.Builder read(ReadKeys query) {
    KeyStates.Builder answer = KeyStates.newBuilder();
    int bytes = 0;
    for (EntityKey key : query.getKeysList()) {
      KeyState state = stateOf(key.getPersistenceId(), key.getKey());
      if (key.hasSeen()) {
        state =
            state.toBuilder()
                .setMayHaveExpired(receipts.mayHaveExpired(key.getKey().getSend(), key.getSeen()))
                .build();
      }
      bytes += state.getSerializedSize() + OVERHEAD_BYTES;
      if (bytes > PageBuilder.MAX_BYTES && answer.getStatesCount() > 0) {
        break;
      }
      answer.addStates(state);
    }
    return answer;
  }

  private WaitingSends.Builder read(ReadWaitingSends query) {
    return WaitingSends.newBuilder()
        .setShard(shard)
        .setPassed(counters.passed())
        .addAllNumbers(query.getNumbersList().stream().filter(waiting::hasSend).toList());
  }

  /**
   * Returns whether rows were changed or read after the last call; never if there never were any.
   */
  public boolean takeHasChanged() {
    return counts.takeHasChanged();
  }

  /** Gives the {@link DueFeed} what has changed after the last call. */
  public void publishDue() {
    due.publish(counters.passed());
  }

  /**
   * Keeps those changes from the feed, whose reader starts over at the next {@link #publishDue}.
   */
  public void withholdDue() {
    due.forgetChanges();
  }

  public WaitingDeliveries waitingDeliveries() {
    return new WaitingDeliveries(
        counts.get(Count.SENDS),
        counts.get(Count.TIMERS),
        counts.get(Count.FAILING),
        due.oldestDue(),
        due.nextAttempt());
  }

  /** Returns the earliest time from which a delivery has been both stored and due. */
  public long oldestWait() {
    return due.oldestWait();
  }

  /** Returns the delivery that is due first now. Any thread may ask for it. */
  public Supplier<Optional<Delivery>> oldestDelivery() {
    return due.oldest();
  }

  public StoredReceipts storedReceipts() {
    return receipts.summary();
  }
}
