package io.troupe.sharding.internal.entity.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SilentReceiversTest {
  private final AtomicLong clock = new AtomicLong();
  private final SilentReceivers<String> receivers = new SilentReceivers<>(clock::get);

  private void beginMany() {
    IntStream.range(0, SilentReceivers.MAX_WAITING).forEach(i -> receivers.begin("a"));
  }

  @Test
  void a_receiver_is_silent_until_it_answers_and_a_timeout_is_no_answer() {
    beginMany();
    assertThat(receivers.isSilent("a")).isFalse();
    clock.addAndGet(2 * SilentReceivers.SILENCE.toNanos());
    assertThat(receivers.isSilent("a")).isTrue();
    assertThat(receivers.isSilent("b")).isFalse();

    IntStream.range(0, SilentReceivers.MAX_WAITING).forEach(i -> receivers.end("a", false));
    assertThat(receivers.isSilent("a")).as("it is tried again").isFalse();
    beginMany();
    assertThat(receivers.isSilent("a")).isTrue();

    receivers.end("a", true);
    beginMany();
    assertThat(receivers.isSilent("a")).isFalse();
  }
}
