package io.troupe.bench.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.jgroups.JGroupsRaftGroup;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JGroupsRaftGroupTest {

  @Test
  void what_was_acknowledged_is_on_every_node(@TempDir Path directory) throws Exception {
    try (ReplicatedSystem group = JGroupsRaftGroup.start(ClusterSpec.onFreePorts(directory))) {
      LoadDriver driver = new LoadDriver(group);
      driver.run(128, 16, 0, 0.2);
      ReadBack.awaitCatchUp(group.applied(), driver.written(), 30);

      assertThat(driver.written().acknowledged()).isPositive();
      assertThat(ReadBack.problems(group.applied(), driver.written())).isEmpty();
    }
  }
}
