package io.troupe.sharding.internal.node;

import static io.troupe.sharding.internal.node.OwnRoom.Level.ENOUGH;
import static io.troupe.sharding.internal.node.OwnRoom.Level.FULL;
import static io.troupe.sharding.internal.node.OwnRoom.Level.SHORT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.DiskSpace;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The volume has 256 MiB, so its reserve is 64 MiB. */
class OwnRoomTest {
  private final OwnRoom room = new OwnRoom();
  private long nowNanos;

  /** Looks once a second. */
  private List<OwnRoom.Level> see(long... freeMib) {
    return LongStream.of(freeMib).mapToObj(free -> look(free << 20, 256 << 20, false)).toList();
  }

  private OwnRoom.Level look(long free, long total, boolean isMergeWaiting) {
    nowNanos += Duration.ofSeconds(1).toNanos();
    return room.look(new DiskSpace(free, total), isMergeWaiting, nowNanos);
  }

  @Test
  void of_two_volumes_the_one_that_is_nearer_to_its_reserve_counts() {
    DiskSpace smallAndEmpty = new DiskSpace(200L << 20, 256L << 20);
    DiskSpace largeAndFull = new DiskSpace(1L << 30, 100L << 30);

    assertThat(DiskWatch.tighter(smallAndEmpty, largeAndFull)).isEqualTo(largeAndFull);
    assertThat(DiskWatch.tighter(largeAndFull, smallAndEmpty)).isEqualTo(largeAndFull);
    assertThat(DiskWatch.tighter(new DiskSpace(0, 0), smallAndEmpty)).isEqualTo(smallAndEmpty);
  }

  @Test
  void a_node_is_short_and_then_full_at_once() {
    assertThat(see(64, 63, 32, 31)).containsExactly(ENOUGH, SHORT, SHORT, FULL);
    assertThat(room.problem().orElseThrow().line()).contains("until 96 MiB are free");
    assertThat(room.whyFull()).contains("less than 32 MiB are free");
  }

  @Test
  void space_that_comes_and_goes_with_merges_ends_no_shortage() {
    assertThat(see(63, 95, 95, 95, 95, 95, 95, 200, 200, 200, 200, 70, 200)).containsOnly(SHORT);
    assertThat(see(31, 63, 63, 63, 31, 63, 63)).containsOnly(FULL);
  }

  @Test
  void a_node_that_has_dipped_under_its_floor_runs_again_and_so_can_delete() {
    assertThat(see(31, 40, 40, 40, 40, 40)).endsWith(FULL, SHORT);
  }

  @Test
  void room_that_stays_ends_a_shortage() {
    assertThat(see(31, 64, 64, 64, 64, 64)).endsWith(FULL, SHORT);
    assertThat(room.whyFull()).isEmpty();
    assertThat(see(96, 96, 96, 96, 96)).endsWith(SHORT, ENOUGH);
    assertThat(room.problem()).isEmpty();
  }

  @Test
  void a_large_volume_that_others_have_nearly_filled_has_room_unless_a_merge_waits() {
    assertThat(look(100L << 30, 2000L << 30, false)).isEqualTo(ENOUGH);
    assertThat(room.pause()).isEqualTo(Duration.ofSeconds(1));
    assertThat(look(100L << 30, 2000L << 30, true)).isEqualTo(SHORT);
  }

  @Test
  void a_node_looks_more_often_near_its_reserve() {
    see(70);
    assertThat(room.pause()).isEqualTo(Duration.ofMillis(50));
  }

  @Test
  void the_notes_keep_their_words() throws IOException {
    try (InputStream golden =
        getClass().getResourceAsStream("/golden/" + DiskWatch.TOPIC + ".txt")) {
      assertThat(new String(golden.readAllBytes(), UTF_8).lines())
          .containsExactly(DiskWatch.SHORT, DiskWatch.ENOUGH);
    }
  }
}
