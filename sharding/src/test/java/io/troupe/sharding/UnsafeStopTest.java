package io.troupe.sharding;

import static io.troupe.sharding.Nodes.get;
import static io.troupe.sharding.StoredAccounts.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Health on real nodes. The simulator's {@code HealthTest} has the other cases. */
@Tag("soak")
class UnsafeStopTest {
  @Test
  void a_node_that_stops_beside_a_wiped_one_says_that_this_is_not_safe(@TempDir Path directory)
      throws IOException {
    try (Nodes nodes = new Nodes(directory, 3, "troupe.sharding.shards = 3");
        LoggedWarnings log = new LoggedWarnings("bank")) {
      List<NodeId> ids =
          IntStream.range(0, 3)
              .mapToObj(node -> ShardingAdmin.get(nodes.system(node)).self())
              .toList();
      ShardingAdmin admin = ShardingAdmin.get(nodes.system(0));
      await("the third node may stop", () -> get(admin.canStop(ids.get(2))).isYes());
      nodes.stop(2);
      assertThat(log.lines()).noneMatch(line -> line.contains(ids.get(2) + " stops although"));

      Files.move(directory.resolve(ids.get(2).value()), directory.resolve("lost"));
      nodes.restart(2);
      ShardingAdmin.get(nodes.system(2));
      String fix = "troupe replace " + ids.get(2);
      await(
          "health names it",
          () -> admin.health().orElseThrow().problems().toString().contains(fix));
      assertThat(get(admin.canStop(ids.get(1))).isYes()).isFalse();

      nodes.stop(1);
      assertThat(log.lines())
          .anyMatch(line -> line.contains(ids.get(1) + " stops although that is not safe"));
    }
  }

  @Test
  void nodes_that_all_stop_do_not_warn(@TempDir Path directory) {
    try (LoggedWarnings log = new LoggedWarnings("bank")) {
      try (Nodes nodes = new Nodes(directory, 3, "troupe.sharding.shards = 3")) {
        List<ShardingAdmin> admins =
            IntStream.range(0, 3).mapToObj(node -> ShardingAdmin.get(nodes.system(node))).toList();
        await("all are ready", () -> admins.stream().allMatch(it -> it.readiness().isYes()));
      }

      assertThat(log.lines()).noneMatch(line -> line.contains("stops although"));
    }
  }
}
