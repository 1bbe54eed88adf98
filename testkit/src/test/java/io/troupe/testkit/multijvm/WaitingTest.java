package io.troupe.testkit.multijvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class WaitingTest {

  @Test
  void it_asks_until_the_answer_is_wanted() {
    AtomicInteger asked = new AtomicInteger();

    assertThat(Waiting.until("three", asked::incrementAndGet, answer -> answer >= 3)).isEqualTo(3);
    Waiting.until("five", () -> asked.incrementAndGet() >= 5);
    Waiting.untilAsserted(() -> assertThat(asked.incrementAndGet()).isGreaterThan(6));

    assertThat(asked).hasValue(7);
  }

  @Test
  void a_wait_in_vain_says_what_it_was_for() {
    assertThatThrownBy(() -> Waiting.until("a leader", Duration.ZERO, Optional::empty))
        .isInstanceOf(TrialFailure.class)
        .hasMessage("a leader: not within 0 s");
  }

  @Test
  void the_failure_of_a_stage_is_the_cause() {
    RuntimeException failure = new IllegalStateException("broken");

    assertThatThrownBy(() -> Waiting.get(CompletableFuture.failedStage(failure)))
        .hasMessageContaining("broken")
        .cause()
        .isSameAs(failure);
  }

  /** A future that was waited for may leave such a permit. A fault would then last no time. */
  @Test
  void a_pause_lasts_its_time_although_the_thread_was_unparked_before() {
    long nanos = Duration.ofMillis(20).toNanos();
    LockSupport.unpark(Thread.currentThread());
    long began = System.nanoTime();

    Waiting.pause(nanos);

    assertThat(System.nanoTime() - began).isGreaterThanOrEqualTo(nanos);
  }
}
