package io.troupe.actors.internal.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DebuggedClockTest {
  private static final Duration BREAKPOINT = Duration.ofMinutes(5);
  private static final UUID HERE = new UUID(0, 1);

  private long machineNanos = 1_000;
  private final DebuggedClock clock = new DebuggedClock(() -> machineNanos);

  private Duration shownAfter(Duration time) {
    long before = clock.nanoTime();
    machineNanos += time.toNanos();
    return Duration.ofNanos(clock.nanoTime() - before);
  }

  @Test
  void it_skips_pauses_and_nothing_else_while_all_nodes_are_in_this_jvm() {
    clock.started(HERE, 7);
    clock.met(HERE, 7);

    assertThat(shownAfter(BREAKPOINT)).hasNanos(1);
    assertThat(shownAfter(Duration.ofMillis(10))).hasMillis(10);
  }

  @Test
  void it_counts_every_pause_once_a_node_of_another_jvm_was_met() {
    clock.started(HERE, 7);
    clock.met(new UUID(0, 2), 7);
    clock.met(HERE, 7);

    assertThat(shownAfter(BREAKPOINT)).isEqualTo(BREAKPOINT);
  }

  @Test
  void a_node_that_has_gone_on_in_another_jvm_is_a_node_of_another_jvm() {
    clock.started(HERE, 7);
    clock.met(HERE, 8);

    assertThat(shownAfter(BREAKPOINT)).isEqualTo(BREAKPOINT);
  }

  @Test
  void a_jvm_has_it_only_with_the_agent() {
    boolean hasAgent =
        ManagementFactory.getRuntimeMXBean().getInputArguments().toString().contains("jdwp");

    assertThat(DebuggedClock.ofThisJvm().isPresent()).isEqualTo(hasAgent);
  }
}
