package io.troupe.bench.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.jgroups.JGroupsRaftGroup;
import io.troupe.bench.sofajraft.SofaJRaftGroup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RivalGroupsTest {

  @Test
  void writes_that_only_the_leader_has_applied_are_missing() throws InterruptedException {
    InMemorySystem alone =
        new InMemorySystem(
            (value, completion, nodes) -> {
              InMemorySystem.applyOnAll(value, nodes.subList(0, 1));
              completion.succeeded();
            });
    try (RivalGroups groups = new RivalGroups(List.of(alone), () -> {})) {
      LoadDriver driver = new LoadDriver(groups);
      driver.run(128, 4, 0, 0.01);

      assertThat(groups.missing(Duration.ZERO))
          .isPositive()
          .isEqualTo(driver.written().acknowledged());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {SofaJRaftGroup.NAME, JGroupsRaftGroup.NAME})
  void groups_that_share_their_nodes_apply_all_writes(String name, @TempDir Path directory)
      throws InterruptedException {
    try (ReplicatedGroups groups =
        Systems.groupsOf(name).start(ClusterSpec.onFreePorts(directory), 3)) {
      LoadDriver driver = new LoadDriver(groups);
      driver.run(128, 16, 0, 0.2);

      assertThat(driver.written().acknowledged()).isPositive();
      assertThat(groups.missing(Duration.ofSeconds(30))).isZero();
    }
  }
}
