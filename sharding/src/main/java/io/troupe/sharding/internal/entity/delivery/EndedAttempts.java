package io.troupe.sharding.internal.entity.delivery;

import io.troupe.sharding.internal.cluster.maintenance.LeaderWork;
import io.troupe.sharding.internal.node.plugins.journal.Results;
import io.troupe.sharding.internal.proto.rows.CallOutcome;
import io.troupe.sharding.internal.proto.rows.CallPause;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.EndAttempts;
import io.troupe.sharding.internal.proto.rows.FailedAttempt;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.shard.machine.rows.Seeds;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the outcomes of a shard's attempts to its log, one command at a time. Delivered sends are
 * gathered for a moment, unless a later send of some pair waits for their deletion.
 */
final class EndedAttempts {
  private static final long GATHER_NANOS = Duration.ofMillis(250).toNanos();
  private static final int ENOUGH = 64;
  private static final int MAX_IN_COMMAND = 256;

  /** A command has at most so many bytes of the outcomes of calls, and one outcome more. */
  private static final int MAX_OUTCOME_BYTES = 64 << 10;

  /** With so many unwritten outcomes, the shard reads no further deliveries. */
  private static final int TOO_MANY = 1_024;

  private final LeaderWork.Lead lead;
  private final LongSupplier clock;
  private final DeliveryLog log;
  private final Runnable onFailure;
  private final List<DeliveryId> delivered = new ArrayList<>();
  private final Map<Long, FailedAttempt> failed = new LinkedHashMap<>();

  /** The failures in the command that is being written, by their numbers. */
  private final Map<Long, FailedAttempt> writing = new HashMap<>();

  private final Deque<CallOutcome> ofCalls = new ArrayDeque<>();
  private long nextWriteNanos;
  private boolean isWriting;

  EndedAttempts(LeaderWork.Lead lead, LongSupplier clock, DeliveryLog log, Runnable onFailure) {
    this.log = log;
    this.lead = lead;
    this.clock = clock;
    this.onFailure = onFailure;
    this.nextWriteNanos = clock.getAsLong();
  }

  void delivered(DeliveryId send) {
    delivered.add(send);
  }

  void failed(DeliveryId id, long nextAttempt, String why) {
    failed.put(
        id.getNumber(),
        FailedAttempt.newBuilder().setId(id).setNextAttempt(nextAttempt).setWhy(why).build());
  }

  void failed(DeliveryId call, long nextAttempt, String why, CallPause pause) {
    failed(call, nextAttempt, why);
    failed.computeIfPresent(call.getNumber(), (any, it) -> it.toBuilder().setPause(pause).build());
  }

  /** Returns the end of a pause that the shard may not have yet, or 0. */
  long unwrittenPauseEnd(DeliveryId id) {
    FailedAttempt last = unwrittenFailure(id);
    return last == null ? 0 : last.getNextAttempt();
  }

  /** Returns whether a call has a failure that this row of it neither counts nor pauses for. */
  boolean hasFailureAfter(Delivery row) {
    FailedAttempt last = unwrittenFailure(row.getId());
    return last != null && !last.getPause().equals(row.getCall().getPause());
  }

  private @Nullable FailedAttempt unwrittenFailure(DeliveryId id) {
    return failed.getOrDefault(id.getNumber(), writing.get(id.getNumber()));
  }

  void outcome(Delivery call, Serialized command, long nowMillis) {
    CallOutcome.Builder outcome =
        CallOutcome.newBuilder().setId(call.getId()).setCommand(command).setTime(nowMillis);
    ofCalls.add(outcome.setSeed(Seeds.of(call)).build());
  }

  private int size() {
    return delivered.size() + failed.size() + ofCalls.size();
  }

  boolean isFull() {
    return size() >= TOO_MANY;
  }

  /** Returns whether no call may begin, so that calls never keep the shard from reading timers. */
  boolean isHalfFull() {
    return size() >= TOO_MANY / 2;
  }

  boolean isWritten() {
    return !isWriting && size() == 0;
  }

  void write(boolean hasFollowers) {
    if (isWriting || size() == 0) {
      return;
    }
    long waitNanos = nextWriteNanos - clock.getAsLong();
    if (waitNanos > 0 && !hasFollowers && size() == delivered.size() && size() < ENOUGH) {
      lead.wakeWithin(waitNanos);
      return;
    }
    List<DeliveryId> first = delivered.subList(0, Math.min(delivered.size(), MAX_IN_COMMAND));
    EndAttempts.Builder outcomes = EndAttempts.newBuilder().addAllDelivered(first);
    first.clear();
    failed.values().stream().limit(MAX_IN_COMMAND).forEach(outcomes::addFailed);
    outcomes.getFailedList().forEach(attempt -> writing.put(attempt.getId().getNumber(), attempt));
    writing.keySet().forEach(failed::remove);
    for (int bytes = 0; bytes < MAX_OUTCOME_BYTES && !ofCalls.isEmpty(); ) {
      bytes += ofCalls.element().getSerializedSize();
      outcomes.addOutcomes(ofCalls.remove());
    }
    isWriting = true;
    lead.whenDone(
        log.watch(
            lead.shard(),
            lead.shard()
                .write(Command.newBuilder().setEndAttempts(outcomes).build())
                .thenApply(Results::done)),
        done -> {
          isWriting = false;
          writing.clear();
          nextWriteNanos = clock.getAsLong() + GATHER_NANOS;
        },
        cause -> {
          isWriting = false;
          writing.clear();
          onFailure.run();
        });
  }
}
