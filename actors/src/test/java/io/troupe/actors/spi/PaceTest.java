package io.troupe.actors.spi;

import static io.troupe.actors.spi.BackgroundWork.BACKUPS;
import static io.troupe.actors.spi.BackgroundWork.QUERIES;
import static io.troupe.actors.spi.BackgroundWork.VIEWS;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** The turns of a node with two cores, in virtual time. */
class PaceTest {
  private record Task(long atNanos, Runnable code) {}

  private final Queue<Task> tasks = new PriorityQueue<>(Comparator.comparingLong(Task::atNanos));
  private long now;
  private int running;
  private int mostRunning;
  private boolean isCalling;
  private long longestWaitNanos;

  /** How long the work of a caller waits for a thread: in any case, and for each running step. */
  private Duration wait = Duration.ZERO;

  private Duration waitForStep = Duration.ZERO;
  private final Pace pace = new Pace(2, () -> now, this::after, this::execute);

  @Test
  void an_idle_node_runs_steps_side_by_side_without_a_pause() {
    work(QUERIES, 100, ofMillis(10));
    pass(ofSeconds(1));

    assertThat(mostRunning).isEqualTo(16);
    assertThat(pace.begun(QUERIES)).isEqualTo(1_600);
    assertThat(pace.waiting(QUERIES)).isEqualTo(84);
  }

  @Test
  void ten_calls_a_second_that_wait_a_little_leave_the_work_its_speed() {
    waitForStep = Duration.ofNanos(250_000);
    call(100, ofMillis(100));
    work(QUERIES, 100, ofMillis(10));
    pass(ofSeconds(10));

    assertThat(pace.begun(QUERIES)).isEqualTo(16_000);
  }

  @Test
  void many_calls_that_do_not_wait_leave_the_work_its_speed() {
    call(20_000, ofMillis(1));
    pass(ofSeconds(5));
    work(QUERIES, 100, ofMillis(10));
    pass(ofSeconds(2));
    long before = pace.begun(QUERIES);
    pass(ofSeconds(1));

    assertThat(pace.begun(QUERIES) - before).isEqualTo(1_600);
  }

  @Test
  void the_work_slows_down_only_until_the_callers_wait_for_a_sixteenth_of_the_time() {
    waitForStep = ofMillis(1);
    call(1_000, Duration.ofNanos(50_370_000)); // out of step with the work
    work(QUERIES, 100, ofMillis(10));
    pass(ofSeconds(5));
    long before = pace.begun(QUERIES);
    longestWaitNanos = 0;
    pass(ofSeconds(10));

    // 20 calls a second may wait for 3.1 ms each, which lies between two steps and four.
    assertThat(pace.begun(QUERIES) - before).isBetween(2_000L, 4_000L);
    assertThat(Duration.ofNanos(longestWaitNanos)).isLessThanOrEqualTo(ofMillis(4));
  }

  @Test
  void on_a_busy_node_one_step_runs_at_a_time_for_a_third_of_the_time() {
    beBusy(ofSeconds(5));
    work(QUERIES, 100, ofMillis(2));
    pass(ofSeconds(3));

    assertThat(mostRunning).isEqualTo(1);
    assertThat(pace.begun(QUERIES)).isBetween(495L, 505L);
  }

  @Test
  void a_call_that_still_waits_slows_the_work_down() {
    work(QUERIES, 100, ofMillis(2));
    wait = Duration.ofDays(1);
    call(1, Duration.ZERO);
    pass(ofMillis(100));

    assertThat(running).isLessThanOrEqualTo(1);
  }

  @Test
  void slow_steps_slow_the_work_down_beside_callers_that_get_their_threads_at_once() {
    call(60, ofMillis(200));
    work(QUERIES, 100, ofMillis(60));
    pass(ofSeconds(2));
    mostRunning = 0;
    pass(ofSeconds(5));

    assertThat(mostRunning).isEqualTo(1);
  }

  @Test
  void slow_steps_do_not_slow_down_an_idle_node() {
    work(QUERIES, 100, ofMillis(60));
    pass(ofSeconds(5));

    assertThat(pace.begun(QUERIES)).isEqualTo(1_600);
  }

  @Test
  void a_limit_of_turns_holds_only_for_its_kind_and_beside_callers() {
    pace.noteCall();
    for (int step = 0; step < 100; step++) {
      pace.turn(BACKUPS, 2);
    }

    assertThat(pace.begun(BACKUPS)).isEqualTo(2);
    assertThat(pace.turn(QUERIES)).isCompleted();

    work(VIEWS, 1, ofMillis(1));
    pass(ofSeconds(4));

    assertThat(pace.waiting(BACKUPS)).isZero();
  }

  @Test
  void calls_without_background_work_start_no_task() {
    pace.noteCall();

    assertThat(tasks).isEmpty();
  }

  @Test
  void small_steps_share_a_turn() {
    beBusy(ofSeconds(5));
    work(VIEWS, 100, ofMillis(2));
    pass(ofSeconds(3));

    assertThat(mostRunning).isEqualTo(8);
    assertThat(pace.begun(VIEWS)).isBetween(3_960L, 4_040L);
  }

  @Test
  void the_work_has_full_speed_again_when_the_callers_have_gone() {
    beBusy(ofSeconds(1));
    work(QUERIES, 100, ofMillis(2));
    pass(ofSeconds(3));

    assertThat(running).isEqualTo(16);
  }

  @Test
  void the_work_keeps_up_with_a_flood_of_calls() {
    beBusy(ofSeconds(2));
    call(20_000, Duration.ofNanos(50_000));
    work(QUERIES, 100, ofMillis(20));
    pass(ofSeconds(1));

    assertThat(pace.begun(QUERIES)).isGreaterThanOrEqualTo(20_000 / Pace.CALLS_FOR_TURN);
  }

  @Test
  void kinds_get_equal_time_whatever_they_had_before_and_however_many_steps_wait() {
    beBusy(ofSeconds(20));
    work(QUERIES, 100, ofMillis(10));
    pass(ofSeconds(10));
    long before = pace.begun(QUERIES);
    work(BACKUPS, 2, ofMillis(1));
    pass(ofSeconds(6));

    assertThat(pace.begun(QUERIES) - before).isBetween(95L, 105L);
    assertThat(pace.begun(BACKUPS)).isBetween(950L, 1_050L);
  }

  @Test
  void steps_that_never_end_do_not_stop_the_others() {
    beBusy(ofSeconds(5));
    work(QUERIES, 3, Duration.ofDays(1));
    work(QUERIES, 1, ofMillis(2));
    pass(ofSeconds(3));

    assertThat(pace.begun(QUERIES)).isGreaterThan(400);
  }

  @Test
  void a_step_that_throws_fails_its_result_and_ends_its_turn() {
    beBusy(ofSeconds(1));
    CompletionStage<Object> failed =
        pace.run(
            QUERIES,
            () -> {
              throw new IllegalStateException("broken");
            });

    assertThat(failed).isCompletedExceptionally();
    assertThat(pace.turn(QUERIES)).isCompleted();
    assertThat(pace.turn(QUERIES)).isNotCompleted();
  }

  /** Starts workers, each of which makes one step after the other. Those of views are small. */
  private void work(BackgroundWork kind, int workers, Duration length) {
    for (int i = 0; i < workers; i++) {
      (kind == VIEWS ? pace.runSmall(kind, () -> step(length)) : pace.run(kind, () -> step(length)))
          .thenRun(() -> work(kind, 1, length));
    }
  }

  private CompletionStage<Integer> step(Duration length) {
    mostRunning = Math.max(mostRunning, ++running);
    CompletableFuture<Integer> end = new CompletableFuture<>();
    after(length, () -> end.complete(--running));
    return end;
  }

  /** Begins 50 calls a second, each of which waits for 5 ms. They last so long after the return. */
  private void beBusy(Duration time) {
    wait = ofMillis(5);
    call(250 + (int) time.dividedBy(ofMillis(20)), ofMillis(20));
    pass(ofSeconds(5));
  }

  private void execute(Runnable code) {
    Duration delay = isCalling ? wait.plus(waitForStep.multipliedBy(running)) : Duration.ZERO;
    longestWaitNanos = Math.max(longestWaitNanos, delay.toNanos());
    after(delay, code);
  }

  private void call(int times, Duration interval) {
    isCalling = true;
    pace.noteCall();
    isCalling = false;
    if (times > 1) {
      after(interval, () -> call(times - 1, interval));
    }
  }

  private void after(Duration delay, Runnable code) {
    tasks.add(new Task(now + delay.toNanos(), code));
  }

  private void pass(Duration time) {
    long end = now + time.toNanos();
    while (tasks.element().atNanos() < end) {
      Task next = tasks.remove();
      now = next.atNanos();
      next.code().run();
    }
    now = end;
  }
}
