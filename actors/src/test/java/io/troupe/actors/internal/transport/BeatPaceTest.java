package io.troupe.actors.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.raft.RaftSettings;
import io.troupe.protocols.support.SupportTiming;
import org.junit.jupiter.api.Test;

class BeatPaceTest {
  private static final int MANY = BeatPace.FEW_PEERS + 1;

  private BeatPace pace = new BeatPace(SupportTiming.DEFAULT, 0);
  private long nowNanos;

  @Test
  void an_unused_peer_among_many_gets_every_other_beat() {
    assertThat(sentOf(10, 100, MANY)).isEqualTo(5);
  }

  @Test
  void a_used_peer_gets_all_beats_for_longer_than_a_group_rests() {
    pace.takeBeat(MANY, /* wasUsed= */ true, nowNanos);

    assertThat(sentOf(699, 100, MANY)).isEqualTo(699);
    assertThat(nowNanos).isGreaterThan(RaftSettings.REST_INTERVAL.toNanos());
    assertThat(sentOf(10, 100, MANY)).isEqualTo(5);
  }

  @Test
  void no_beat_is_left_out_among_few_peers_nor_a_late_one_nor_under_a_short_lease() {
    assertThat(sentOf(10, 100, BeatPace.FEW_PEERS)).isEqualTo(10);
    assertThat(sentOf(10, 150, MANY)).isEqualTo(10);
    pace = new BeatPace(new SupportTiming(100, 500), nowNanos);
    assertThat(sentOf(10, 100, MANY)).isEqualTo(10);
  }

  private int sentOf(int beats, long gapMillis, int peers) {
    int sent = 0;
    for (int beat = 0; beat < beats; beat++) {
      nowNanos += gapMillis * 1_000_000;
      sent += pace.takeBeat(peers, /* wasUsed= */ false, nowNanos) ? 1 : 0;
    }
    return sent;
  }
}
