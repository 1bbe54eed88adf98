package io.troupe.actors.internal.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import scala.concurrent.ExecutionContext;

class FramePacerTest {
  private final ManualScheduler time = new ManualScheduler();
  private final FramePacer pacer =
      new FramePacer(
          (delay, task) -> time.scheduleOnce(delay, task, ExecutionContext.parasitic$.MODULE$),
          time::nanoTime,
          FramePacer.MAX_INTERVAL);
  private final List<String> turns = new ArrayList<>();
  private final FramePacer.Proposer a = () -> turns.add("a");
  private final FramePacer.Proposer b = () -> turns.add("b");
  private final FramePacer.Proposer c = () -> turns.add("c");

  @Test
  void while_frames_do_not_queue_nobody_waits() {
    framesQueueFor(Duration.ofNanos(300_000));

    assertThat(List.of(asks(a), asks(b), asks(c))).containsOnly(true);
    assertThat(time.tasks()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"2, 4", "7, 14", "5000, 20"})
  void leaders_share_a_turn_after_an_interval_that_grows_with_the_queueing(
      int queuedMillis, int intervalMillis) {
    framesQueueFor(Duration.ofMillis(queuedMillis));
    assertThat(asks(a)).isTrue();

    assertThat(List.of(asks(b), asks(c), asks(b))).containsOnly(false);
    long askedNanos = time.nanoTime();
    time.pass(Duration.ofMillis(intervalMillis - 1));
    assertThat(turns).isEmpty();
    time.pass(Duration.ofMillis(1));

    assertThat(turns).containsExactly("b", "c");
    assertThat(pacer.tryPropose(b, askedNanos)).isTrue();
    assertThat(pacer.tryPropose(c, askedNanos)).isTrue();
    assertThat(asks(a)).isFalse();
  }

  @Test
  void a_lone_caller_does_not_wait_however_slow_its_commits_are() {
    framesQueueFor(Duration.ofSeconds(1));

    for (FramePacer.Proposer leader : List.of(a, b, b, c, a)) {
      assertThat(asks(leader)).isTrue();
      pacer.onCommitted(leader, Duration.ofSeconds(1).toNanos());
    }
  }

  @Test
  void a_group_that_commits_nothing_holds_a_lone_caller_up_only_once() {
    framesQueueFor(Duration.ofSeconds(1));
    assertThat(asks(a)).isTrue();
    assertThat(asks(b)).isFalse();
    time.pass(FramePacer.MAX_INTERVAL);

    pacer.onCommitted(b, 0);

    assertThat(asks(c)).isTrue();
  }

  @Test
  void a_busy_leader_cannot_put_off_the_turn_of_another() {
    framesQueueFor(Duration.ofSeconds(1));
    assertThat(List.of(asks(a), asks(a), asks(b), asks(a)))
        .containsExactly(true, true, false, false);

    time.pass(FramePacer.MAX_INTERVAL);

    assertThat(turns).containsExactly("b", "a");
  }

  @Test
  void the_interval_ends_with_the_load_and_one_stalled_frame_does_not_bring_it_back() {
    framesQueueFor(Duration.ofSeconds(1));
    framesQueueFor(Duration.ZERO);
    assertThat(List.of(asks(a), asks(b))).containsOnly(true);

    pacer.onCommitted(c, Duration.ofSeconds(5).toNanos());
    time.pass(Duration.ofMillis(3));

    assertThat(asks(a)).isTrue();
  }

  private void framesQueueFor(Duration queued) {
    for (int frame = 0; frame < 200; frame++) {
      pacer.onCommitted(c, queued.toNanos());
    }
    time.pass(Duration.ofSeconds(1));
  }

  private boolean asks(FramePacer.Proposer leader) {
    time.pass(Duration.ofNanos(1_000));
    return pacer.tryPropose(leader, time.nanoTime());
  }
}
