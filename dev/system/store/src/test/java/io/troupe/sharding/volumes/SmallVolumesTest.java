package io.troupe.sharding.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.TestEngine;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Nodes on real, small volumes, in a JVM of their own, which native LevelDB would end on a full
 * disk. {@code OwnRoomTest} and {@code ShortNodesTest} have the rules.
 */
@Timeout(660)
class SmallVolumesTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  @Tag("full")
  @ParameterizedTest
  @EnumSource(names = {"NATIVE", "ROCKSDB"})
  void an_engine_does_not_fill_its_disk_and_goes_on_when_there_is_room(TestEngine engine)
      throws Exception {
    Volume.inOwnJvm(EngineMain.class, directory, engine.name());
  }

  @Tag("full")
  @Test
  void rocksdb_gives_room_back_below_the_reserve_whatever_its_levels_hold() throws Exception {
    Volume.inOwnJvm(DeletionMain.class, directory);
  }

  @Tag("full")
  @ParameterizedTest
  @EnumSource(names = {"NATIVE", "JAVA"})
  void leveldb_that_closes_below_the_floor_leaves_no_unused_tables(TestEngine engine)
      throws Exception {
    Volume.inOwnJvm(ClosedAtFloorMain.class, directory, engine.name());
  }

  @Tag("soak")
  @ParameterizedTest
  @EnumSource(names = {"NATIVE", "ROCKSDB"})
  void three_nodes_refuse_writes_lose_nothing_and_serve_again_when_there_is_room(TestEngine engine)
      throws Exception {
    Volume.inOwnJvm(FillingMain.class, directory, engine.name());
  }

  @Tag("soak")
  @ParameterizedTest
  @EnumSource(names = {"NATIVE", "JAVA", "ROCKSDB"})
  void each_way_out_of_a_full_store_brings_the_writes_back(TestEngine engine) throws Exception {
    Volume.inOwnJvm(WayOutMain.class, directory, engine.name());
  }

  @Tag("soak")
  @ParameterizedTest
  @EnumSource(names = {"NATIVE", "ROCKSDB"})
  void a_node_takes_a_burst_until_it_has_reached_its_reserve(TestEngine engine) throws Exception {
    String output = Volume.inOwnJvm(BurstMain.class, directory, engine.name());

    assertThat(output.lines().filter(line -> line.startsWith(BurstMain.RESULT)))
        .hasSize(1)
        .allSatisfy(System.out::println);
  }
}
