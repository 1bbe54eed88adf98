package io.troupe.actors.internal.group.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.CopyProgress;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IncomingCopiesTest {
  private Duration now = Duration.ZERO;
  private final IncomingCopies copies = new IncomingCopies(() -> now.toNanos());
  private final IncomingCopies.Copy first = copies.new Copy();
  private final IncomingCopies.Copy second = copies.new Copy();

  @Test
  void a_waiting_copy_counts_with_the_mean_size_and_the_time_follows_the_speed_so_far() {
    first.asked(true);
    second.asked(false);
    assertThat(copies.progress()).as("at once").isEmpty();
    now = Duration.ofSeconds(4);
    assertThat(copies.progress()).contains(new CopyProgress(1, 1, 0, Optional.empty()));

    first.received(1_000, 1_000);
    assertThat(copies.progress()).contains(progress(1, 1, 1_500, 12));

    now = Duration.ofSeconds(8);
    first.installed(1_000, 1_000);
    first.end();
    second.asked(true);
    assertThat(copies.progress()).contains(progress(1, 0, 1_000, 8));
    second.end();
    assertThat(copies.progress()).isEmpty();
  }

  @Test
  void a_copy_whose_leader_is_gone_is_forgotten_unless_it_is_being_installed() {
    first.received(10, 1_000);
    second.installed(0, 1_000);
    now = Duration.ofMinutes(1);

    assertThat(copies.progress()).contains(progress(1, 0, 500, 60));
  }

  private static CopyProgress progress(int underWay, int waiting, long bytes, long seconds) {
    return new CopyProgress(underWay, waiting, bytes, Optional.of(Duration.ofSeconds(seconds)));
  }
}
