package io.troupe.actors.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.internal.transport.ArterySilence.Step;
import io.troupe.actors.internal.transport.ArterySilence.Stream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ArterySilenceTest {
  private final ArterySilence silence = new ArterySilence();

  /** Returns the milliseconds after which a step was taken, while some streams answer at once. */
  private List<Integer> timesOf(Step wanted, int seconds, Stream... answering) {
    List<Integer> times = new ArrayList<>();
    for (int millis = 100; millis <= 1_000 * seconds; millis += 100) {
      Step step = silence.pass(Duration.ofMillis(100).toNanos());
      if (step == Step.PROBE) {
        List.of(answering).forEach(silence::onAnswer);
      }
      if (step == wanted) {
        times.add(millis);
      }
    }
    return times;
  }

  @Test
  void a_sound_artery_is_probed_seldom_and_never_replaced() {
    assertThat(timesOf(Step.PROBE, 16, Stream.values())).containsExactly(5_000, 10_000, 15_000);
    silence.doubt();
    assertThat(timesOf(Step.REPLACE, 60, Stream.values())).isEmpty();
    assertThat(silence.isSilent()).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void one_silent_stream_is_enough_and_is_reported_until_it_answers(Stream answering) {
    assertThat(timesOf(Step.REPLACE, 30, answering)).containsExactly(15_000, 25_000);
    assertThat(silence.isSilent()).isTrue();

    assertThat(timesOf(Step.REPLACE, 30, Stream.values())).isEmpty();
    assertThat(silence.isSilent()).isFalse();
  }

  @Test
  void after_a_fault_of_the_network_artery_gets_little_time_once() {
    silence.doubt();

    assertThat(timesOf(Step.REPLACE, 20)).containsExactly(3_100, 13_100);
  }
}
