package io.troupe.actors.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.internal.transport.PeerSilence.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerSilenceTest {
  private static final long BEAT = Duration.ofMillis(100).toNanos();

  private PeerSilence silence = new PeerSilence(Duration.ofMillis(600));

  /** Returns the milliseconds of silence after which a step was taken. */
  private List<Integer> timesOf(Step step, int seconds, long answered, boolean hasDirect) {
    List<Integer> times = new ArrayList<>();
    for (int millis = 100; millis <= 1_000 * seconds; millis += 100) {
      if (silence.pass(BEAT, answered, hasDirect) == step) {
        times.add(millis);
      }
    }
    return times;
  }

  @Test
  void a_peer_that_answers_some_beat_in_each_second_keeps_its_connections() {
    for (int beat = 10; beat < 1_000; beat++) {
      assertThat(silence.pass(BEAT, beat / 10, true)).isEqualTo(Step.NOTHING);
    }
  }

  @Test
  void direct_connections_are_replaced_after_each_two_leases_of_silence() {
    assertThat(timesOf(Step.REPLACE_DIRECT, 4, 0, true)).containsExactly(1_200, 2_400, 3_600);
  }

  @Test
  void a_pause_of_the_peer_below_ten_seconds_loses_no_message_of_artery() {
    assertThat(timesOf(Step.REPLACE_ALL, 25, 0, true)).containsExactly(10_000, 20_000);
  }

  @Test
  void artery_is_replaced_sooner_if_it_is_the_only_way() {
    assertThat(timesOf(Step.REPLACE_ALL, 22, 0, false))
        .containsExactly(3_000, 9_000, 15_000, 21_000);

    assertThat(silence.pass(BEAT, 1, false)).isEqualTo(Step.CHECK_THE_REST);

    assertThat(timesOf(Step.REPLACE_ALL, 5, 1, false)).containsExactly(3_000);
  }

  @Test
  void artery_is_kept_while_it_answers_probes_although_no_beat_is_answered() {
    ArterySilence artery = new ArterySilence();

    for (int beat = 0; beat < 300; beat++) {
      if (artery.takeAnswer()) {
        silence.onArteryAnswer();
      }
      assertThat(silence.pass(BEAT, 0, false)).isNotEqualTo(Step.REPLACE_ALL);
      if (artery.passUnreachable(BEAT)) {
        artery.onAnswer(ArterySilence.Stream.ORDINARY);
      }
    }

    assertThat(timesOf(Step.REPLACE_ALL, 5, 0, false)).hasSize(1);
  }

  @Test
  void no_connection_is_replaced_within_a_long_lease() {
    silence = new PeerSilence(Duration.ofSeconds(30));

    assertThat(timesOf(Step.NOTHING, 59, 0, false)).hasSize(590);
  }
}
