package io.troupe.testkit.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class WaitingTest {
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
