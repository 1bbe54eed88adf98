package io.troupe.actors.internal.group.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FramePlacesTest {
  private static final long NONE = -1;

  private final FramePlaces places = new FramePlaces();

  /** Frame n has the ten entries up to 10 n, and the sequence number 1,000 + n. */
  @BeforeEach
  void fill() {
    for (long frame = 1; frame <= 100; frame++) {
      places.add(10 * frame, 1_000 + frame);
    }
  }

  @Test
  void a_compaction_keeps_the_frames_that_end_later() {
    places.removeUpTo(9);
    assertThat(places.oldestOr(NONE)).isEqualTo(1_001);
    places.removeUpTo(500);
    assertThat(places.oldestOr(NONE)).isEqualTo(1_051);
    places.removeUpTo(999);
    assertThat(places.oldestOr(NONE)).isEqualTo(1_100);
    places.removeUpTo(1_000);
    assertThat(places.oldestOr(NONE)).isEqualTo(NONE);
  }

  @Test
  void frames_that_replace_a_suffix_have_their_own_places() {
    places.removeFrom(501);
    places.add(503, 2_000);

    places.removeUpTo(490);
    assertThat(places.oldestOr(NONE)).isEqualTo(1_050);
    places.removeUpTo(500);
    assertThat(places.oldestOr(NONE)).isEqualTo(2_000);
  }

  @Test
  void a_log_begins_anew_behind_an_installed_snapshot() {
    places.clear();
    assertThat(places.oldestOr(NONE)).isEqualTo(NONE);

    places.add(5_000, 3_000);
    assertThat(places.oldestOr(NONE)).isEqualTo(3_000);
  }

  @Test
  void old_frames_of_a_long_log_share_places_and_no_kept_frame_is_deleted() {
    FramePlaces longLog = new FramePlaces();
    for (long frame = 1; frame <= 1_000_000; frame++) {
      longLog.add(2 * frame, 10 + frame);
      if (frame % 10_000 == 0) {
        longLog.shareUpTo(2 * frame);
      }
    }
    assertThat(longLog.size()).isLessThan(7_000);

    long gone = longLog.removeUpTo(2 * 1_000);
    assertThat(gone).isEqualTo(2 * FramePlaces.FRAMES_PER_SHARED_PLACE);
    assertThat(longLog.oldestOr(0)).isEqualTo(10 + gone / 2 + 1);

    assertThat(longLog.removeUpTo(2 * 999_000)).isEqualTo(2 * 999_000);
    assertThat(longLog.oldestOr(0)).isEqualTo(10 + 999_001);
  }
}
