package io.troupe.sharding.internal.entity.delivery;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.internal.entity.delivery.CallTurns.Purpose;
import io.troupe.sharding.internal.entity.delivery.CallTurns.Turn;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.shard.machine.rows.DuePlace;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CallTurnsTest {
  private static final int AT_ONCE = 8;
  private static final CallPolicy POLICY =
      CallPolicy.backoff(ofSeconds(10), ofSeconds(10)).giveUpAfter(ofSeconds(100)).atOnce(AT_ONCE);

  private final Deque<Turn> underWay = new ArrayDeque<>();
  private long nanos;
  private long millis;
  private long numbers;
  private final CallTurns turns =
      new CallTurns(
          new CallTurns.Limits(() -> POLICY, () -> false, () -> 1),
          () -> nanos,
          () -> millis,
          (delay, alarm) -> {});

  /** Adds the queue of one more shard. */
  private void add(DueKind kind, int calls) {
    ReceiverQueue queue = null;
    for (int i = 0; i < calls; i++) {
      Delivery call = call(++numbers);
      Arrival arrival = Arrival.late(1, DuePlace.of(call), 0);
      queue = i == 0 ? new ReceiverQueue(new ReceiverQueue.Name(kind, "charge"), arrival) : queue;
      queue.add(call, arrival, false, calls);
    }
    turns.update(queue, this::attempt, true);
    turns.begin();
  }

  private static Delivery call(long number) {
    Delivery.Builder call = Delivery.newBuilder();
    call.getIdBuilder().setTimer("call").setNumber(number);
    call.getCallBuilder().setKey("key " + number);
    return call.build();
  }

  private void attempt(ReceiverQueue queue, ReceiverQueue.Item item, Turn turn) {
    queue.begin(item);
    turns.update(queue, this::attempt, true);
    underWay.add(turn);
  }

  /** Ends attempts until no more begin, and returns their number. */
  private int endAll(boolean isAnswered) {
    turns.begin();
    int ended = 0;
    for (; !underWay.isEmpty(); ended++) {
      Turn turn = underWay.remove();
      turn.note(isAnswered);
      turn.end();
      turns.begin();
    }
    return ended;
  }

  @Test
  void all_shards_share_the_room_and_retries_that_hang_leave_half_of_it_to_new_calls() {
    add(DueKind.FAILED_CALLS, 100);
    add(DueKind.NEW_CALLS, 2);
    add(DueKind.NEW_CALLS, 100);

    assertThat(underWay)
        .hasSize(AT_ONCE)
        .filteredOn(it -> it.purpose() == Purpose.RETRY)
        .hasSize(4);
    assertThat(endAll(true)).isEqualTo(202);
  }

  @Test
  void a_system_that_is_down_gets_few_retries_in_a_second_of_either_clock_until_it_answers() {
    add(DueKind.FAILED_CALLS, 1_000);
    int failed = endAll(false);
    assertThat(failed).isLessThan(100);

    nanos += ofSeconds(1).toNanos();
    assertThat(endAll(false)).isEqualTo(CallTurns.RETRIES_IN_OUTAGE);
    millis += 1_000;
    assertThat(endAll(false)).isEqualTo(CallTurns.RETRIES_IN_OUTAGE);
    add(DueKind.NEW_CALLS, 300);
    add(DueKind.GIVEN_UP_CALLS, 300);
    assertThat(endAll(false)).as("these do not wait").isEqualTo(600);

    millis += 1_000;
    assertThat(endAll(true)).isEqualTo(1_000 - failed - 2 * CallTurns.RETRIES_IN_OUTAGE);
  }

  @Test
  void calls_whose_time_is_over_end_although_the_functions_take_all_room() {
    add(DueKind.NEW_CALLS, AT_ONCE + 3);
    underWay.clear();

    millis = 100_000;
    turns.begin();

    assertThat(underWay).hasSize(3).allMatch(it -> it.purpose() == Purpose.ENDING);
  }

  @Test
  void no_call_begins_while_many_outcomes_are_on_their_way() {
    IntStream.range(0, CallTurns.MAX_DELIVERING).forEach(i -> turns.beginDelivery("Type|" + i));
    add(DueKind.NEW_CALLS, 1);
    assertThat(underWay).isEmpty();

    turns.endDelivery("Type|0");
    assertThat(endAll(true)).isOne();
  }

  @Test
  void calls_that_fail_together_spread_and_none_comes_before_a_named_pause() {
    List<Delivery> calls = IntStream.range(0, 100).mapToObj(CallTurnsTest::call).toList();

    assertThat(calls.stream().map(it -> CallTimes.afterFailure(it, POLICY, 0)).distinct())
        .hasSizeGreaterThan(80)
        .allMatch(time -> time >= 8_000 && time <= 10_000);
    assertThat(calls)
        .map(it -> CallTimes.afterNamedPause(it, POLICY, ofSeconds(50), 0))
        .allMatch(time -> time >= 50_000 && time <= 60_000);
    Duration never = ofSeconds(Long.MAX_VALUE);
    assertThat(CallTimes.afterNamedPause(call(1), POLICY, never, 0)).isEqualTo(100_000);
    assertThat(CallTimes.afterNamedPause(call(1), POLICY, never.negated(), 7)).isEqualTo(10_007);
  }
}
