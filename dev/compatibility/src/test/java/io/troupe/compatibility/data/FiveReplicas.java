package io.troupe.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.compatibility.data.Scenario.Engine;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.ring.Placement;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The store of {@link Entities}, grown to five nodes and five replicas. Its settings still say
 * three. Needs compatibility level 4.
 */
final class FiveReplicas {
  private static final int SIZE = 5;

  private FiveReplicas() {}

  static void write(Path directory, Engine engine) throws IOException {
    Systems nodes = new Systems(directory, SIZE, engine, Entities.settings(engine));
    Notebooks notebooks = Entities.start(nodes, SIZE, directory, name -> {});
    ShardingAdmin admin = ShardingAdmin.get(nodes.system(1));
    Systems.await(
        "five replicas, which are refused until all nodes have joined and the level has risen",
        () -> Systems.get(admin.setReplicas(SIZE, step -> {})) instanceof AdminResult.Done);
    notebooks.writeLines(1, Notebooks.LINES);
    notebooks.finish();
  }

  /** One founder and the two added nodes are a majority only if each shard has five replicas. */
  static void check(Path directory, Engine engine) throws IOException {
    try (Systems nodes = new Systems(directory, SIZE, engine, Entities.settings(engine))) {
      Notebooks notebooks = Entities.start(nodes, 1, directory, name -> {});
      List.of(4, 5).forEach(node -> Entities.init(nodes.start(node), name -> {}));
      notebooks.check();

      List.of(2, 3).forEach(node -> Entities.init(nodes.start(node), name -> {}));
      Systems.await(
          "the replicas of all nodes count and have caught up",
          () ->
              IntStream.rangeClosed(1, SIZE)
                  .allMatch(node -> ShardingAdmin.get(nodes.system(node)).readiness().isYes()));
      Placement placement = Systems.get(ShardingAdmin.get(nodes.system(1)).status()).placement();
      assertThat(placement.replicas()).isEqualTo(SIZE);
      assertThat(placement.nodes()).hasSize(SIZE).allMatch(node -> placement.heldBy(node) == 3);
    }
  }
}
