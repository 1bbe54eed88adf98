package io.troupe.sharding.internal.entity.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Asks in steps of a virtual millisecond, to a store that answers five in each, in order. */
class AskLimitTest {
  private static final int CAPACITY = 5;

  private static final class Ask {
    private final int askedAt;
    private boolean hasEnded;

    private Ask(int askedAt) {
      this.askedAt = askedAt;
    }
  }

  private final Queue<Ask> inStore = new ArrayDeque<>();
  private final Queue<Ask> byTimeout = new ArrayDeque<>();
  private final Map<Integer, List<Ask>> inEntities = new HashMap<>();
  private long idleMoments;
  private final AskLimit limit = new AskLimit(0, () -> idleMoments, isOverloaded -> {});
  private IntUnaryOperator entityDelay = now -> 0;
  private IntPredicate isDown = now -> false;
  private boolean isBusyWithOthers;
  private int now;
  private int mostInStore;

  private record Tally(int answered, int refused, int timedOut) {}

  private static long nanos(int millis) {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }

  private Tally run(int millis, int asksPerMilli, int timeout) {
    int answered = 0;
    int refused = 0;
    int timedOut = 0;
    for (int end = now + millis; now < end; now++) {
      for (int i = 0; i < asksPerMilli; i++) {
        if (limit.admit(nanos(now), nanos(timeout))) {
          Ask ask = new Ask(now);
          inStore.add(ask);
          byTimeout.add(ask);
        } else {
          refused++;
        }
      }
      mostInStore = Math.max(mostInStore, inStore.size());
      for (int i = 0; i < CAPACITY && !inStore.isEmpty() && !isDown.test(now); i++) {
        inEntities
            .computeIfAbsent(now + 1 + entityDelay.applyAsInt(now), at -> new ArrayList<>())
            .add(inStore.remove());
      }
      idleMoments += inStore.isEmpty() && !isBusyWithOthers ? 1 : 0;
      for (Ask ask : inEntities.getOrDefault(now, List.of())) {
        if (!ask.hasEnded) {
          ask.hasEnded = true;
          limit.answered(nanos(now - ask.askedAt));
          answered++;
        }
      }
      while (!byTimeout.isEmpty() && now - byTimeout.element().askedAt >= timeout) {
        Ask ask = byTimeout.remove();
        if (!ask.hasEnded) {
          ask.hasEnded = true;
          limit.timedOut();
          timedOut++;
        }
      }
    }
    return new Tally(answered, refused, timedOut);
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 3_000, 5_000, 10_000})
  void at_ten_times_the_capacity_most_of_it_is_answered_in_time_and_all_is_normal_soon_after(
      int timeout) {
    run(2_000, 2, timeout);

    Tally firstHalf = run(7_500, 10 * CAPACITY, timeout);
    Tally secondHalf = run(7_500, 10 * CAPACITY, timeout);
    run(5_000, 2, timeout);

    assertThat(firstHalf.answered() + secondHalf.answered())
        .isGreaterThan(15_000 * CAPACITY * 3 / 4);
    assertThat(mostInStore).isLessThan(CAPACITY * (timeout + 4_000));
    assertThat(run(1_000, 2, timeout)).isEqualTo(new Tally(2_000, 0, 0));
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 8, 10, 15})
  void in_a_mild_overload_that_lasts_the_capacity_is_answered_in_time(int asksPerMilli) {
    run(40_000, asksPerMilli, 3_000);

    assertThat(run(10_000, asksPerMilli, 3_000).answered()).isGreaterThan(9_000 * CAPACITY);
  }

  @Test
  void a_burst_with_a_long_timeout_is_not_refused_while_its_first_answers_are_slow() {
    isDown = now -> now < 3_000 && now % 50 > 0;

    Tally burst = run(2_000, 20, 30_000);
    Tally rest = run(20_000, 0, 30_000);

    assertThat(burst.answered() + rest.answered()).isEqualTo(40_000);
  }

  @Test
  void a_burst_that_can_be_answered_within_its_timeout_is_not_refused() {
    assertThat(run(1_000, 100, 30_000).refused()).isZero();
    assertThat(run(30_000, 1, 30_000).refused()).isZero();
  }

  @Test
  void asks_that_wait_for_a_failover_are_not_refused() {
    isDown = now -> now > 1_000 && now < 4_000;

    Tally tally = run(10_000, 3, 5_000);

    assertThat(tally.refused() + tally.timedOut()).isZero();
  }

  @Test
  void asks_that_wait_for_something_else_in_their_entities_are_not_refused() {
    entityDelay = now -> 1_000 + now * 7_919 % 3_000;

    assertThat(run(20_000, 3, 5_000).refused()).isZero();
  }

  @Test
  void nor_are_they_while_other_entities_keep_the_store_busy() {
    isBusyWithOthers = true;
    entityDelay = now -> 1_000 + now * 7_919 % 3_000;

    assertThat(run(20_000, 3, 5_000)).extracting(Tally::refused, Tally::timedOut).containsOnly(0);
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 1_000, 2_000})
  void refusals_end_with_the_overload_also_if_entities_are_slow_and_the_store_is_busy(int spread) {
    isBusyWithOthers = true;
    entityDelay = now -> 1_500 + now * 7_919 % spread;
    run(5_000, 2, 5_000);
    assertThat(run(3_000, 10 * CAPACITY, 5_000).refused()).isPositive();

    run(40_000, 2, 5_000);

    assertThat(run(5_000, 2, 5_000).refused()).isZero();
  }

  @Test
  void nor_are_those_that_nobody_answers() {
    entityDelay = now -> now % 10 == 0 ? 200 : 1_000_000;

    assertThat(run(20_000, 3, 5_000).refused()).isZero();
  }
}
