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
  private final Pace pace = new Pace(2, () -> now, this::after, code -> after(Duration.ZERO, code));

  @Test
  void an_idle_node_runs_steps_side_by_side_without_a_pause() {
    work(QUERIES, 100, ofMillis(10));
    pass(ofSeconds(1));

    assertThat(mostRunning).isEqualTo(16);
    assertThat(pace.begun(QUERIES)).isEqualTo(1_600);
    assertThat(pace.waiting(QUERIES)).isEqualTo(84);
  }

  @Test
  void beside_callers_one_step_runs_at_a_time_for_a_third_of_the_time() {
    call(60, ofMillis(50));
    work(QUERIES, 100, ofMillis(2));
    pass(ofSeconds(3));

    assertThat(mostRunning).isEqualTo(1);
    assertThat(pace.begun(QUERIES)).isBetween(495L, 505L);
  }

  @Test
  void small_steps_share_a_turn() {
    call(60, ofMillis(50));
    work(VIEWS, 100, ofMillis(2));
    pass(ofSeconds(3));

    assertThat(mostRunning).isEqualTo(8);
    assertThat(pace.begun(VIEWS)).isBetween(3_960L, 4_040L);
  }

  @Test
  void the_work_has_full_speed_again_when_the_callers_have_gone() {
    call(10, ofMillis(50));
    work(QUERIES, 100, ofMillis(2));
    pass(ofSeconds(1));

    assertThat(running).isEqualTo(16);
  }

  @Test
  void the_work_keeps_up_with_a_flood_of_calls() {
    call(20_000, Duration.ofNanos(50_000));
    work(QUERIES, 100, ofMillis(20));
    pass(ofSeconds(1));

    assertThat(pace.begun(QUERIES)).isGreaterThanOrEqualTo(20_000 / Pace.CALLS_FOR_TURN);
  }

  @Test
  void kinds_get_equal_time_whatever_they_had_before_and_however_many_steps_wait() {
    call(1_000, ofMillis(50));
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
    call(60, ofMillis(50));
    work(QUERIES, 3, Duration.ofDays(1));
    work(QUERIES, 1, ofMillis(2));
    pass(ofSeconds(3));

    assertThat(pace.begun(QUERIES)).isGreaterThan(400);
  }

  @Test
  void a_step_that_throws_fails_its_result_and_ends_its_turn() {
    pace.noteCall();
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

  private void call(int times, Duration interval) {
    pace.noteCall();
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
