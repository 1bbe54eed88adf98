package io.troupe.sharding.internal.shard.machine.purge;

import static io.troupe.sharding.internal.shard.machine.Commands.deleteSnapshots;
import static io.troupe.sharding.internal.shard.machine.Commands.request;
import static io.troupe.sharding.internal.shard.machine.Commands.saveSnapshot;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.base.DiskRoom;
import io.troupe.sharding.internal.shard.machine.OneShard;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The space of deleted data is given back, however often a node is restarted meanwhile. */
class FreedSpaceTest {
  private static final int KIB = 1 << 10;

  @TempDir private Path directory;
  private long requests;

  private void saveAndDelete(OneShard shard, int bytes) {
    shard.apply(request(1, ++requests, requests, saveSnapshot("a", 1, 1, "x".repeat(bytes))));
    shard.apply(request(1, ++requests, requests, deleteSnapshots("a", 1)));
    shard.freeSpace();
  }

  @Test
  void deletions_before_and_after_a_restart_add_up() throws IOException {
    try (OneShard shard = new OneShard(directory, 7)) {
      saveAndDelete(shard, 600 * KIB);
      assertThat(shard.compactions()).isZero();

      shard.restartMachine();
      saveAndDelete(shard, 600 * KIB);

      assertThat(shard.compactions()).isPositive();
    }
  }

  @Test
  void a_compaction_that_a_restart_has_cancelled_is_requested_once_more() throws IOException {
    try (OneShard shard = new OneShard(directory, 7)) {
      saveAndDelete(shard, 1_200 * KIB);
      assertThat(shard.compactions()).isEqualTo(1);

      for (int restart = 0; restart < 2; restart++) {
        shard.restartMachine();
        shard.freeSpace();
        assertThat(shard.compactions()).isEqualTo(2);
      }
    }
  }

  @Test
  void the_space_of_a_shard_that_has_moved_away_is_given_back() throws IOException {
    try (OneShard shard = new OneShard(directory, 7)) {
      shard.apply(saveSnapshot("a", 1, 1, "x".repeat(1_200 * KIB)));

      shard.machine().destroy();

      assertThat(shard.compactions()).isOne();
    }
  }

  @Test
  void a_disk_at_its_reserve_gets_back_even_little_space_however_often_that_is_cancelled()
      throws IOException {
    try (OneShard shard = new OneShard(directory, 7)) {
      shard.link().setRoom(DiskRoom.LOW);
      saveAndDelete(shard, 20 * KIB);
      assertThat(shard.compactions()).isZero();

      shard.link().setRoom(DiskRoom.SHORT);
      for (int start = 1; start <= 3; start++) {
        shard.machine().freeSpace();
        shard.freeSpace();
        assertThat(shard.compactions()).isEqualTo(start);
        shard.restartMachine();
      }
    }
  }
}
