package io.troupe.sharding.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Nodes on real, small volumes, in a JVM of their own, which native LevelDB would end on a full
 * disk. {@code OwnRoomTest} and {@code ShortNodesTest} have the rules.
 */
@Timeout(660)
class SmallVolumesTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  @Tag("full")
  @Test
  void rocksdb_does_not_fill_its_disk_and_goes_on_when_there_is_room() throws Exception {
    Volume.inOwnJvm(EngineMain.class, directory);
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(strings = {"rows", "events"})
  void rocksdb_gives_room_back_below_the_reserve_whatever_its_levels_hold(String family)
      throws Exception {
    Volume.inOwnJvm(DeletionMain.class, directory, family);
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(strings = {"true", "false"})
  void leveldb_leaves_no_unused_tables_below_the_floor_and_refuses_a_full_disk(String useNative)
      throws Exception {
    Volume.inOwnJvm(ClosedAtFloorMain.class, directory, useNative);
  }

  @Tag("soak")
  @Test
  void three_nodes_refuse_writes_lose_nothing_and_serve_again_when_there_is_room()
      throws Exception {
    Volume.inOwnJvm(FillingMain.class, directory);
  }

  @Tag("soak")
  @Test
  void each_way_out_of_a_full_store_brings_the_writes_back() throws Exception {
    Volume.inOwnJvm(WayOutMain.class, directory);
  }

  @Tag("soak")
  @Test
  void a_node_takes_a_burst_until_it_has_reached_its_reserve() throws Exception {
    String output = Volume.inOwnJvm(BurstMain.class, directory);

    assertThat(output.lines().filter(line -> line.startsWith(BurstMain.RESULT)))
        .hasSize(1)
        .allSatisfy(System.out::println);
  }
}
