package io.troupe.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.compatibility.data.Scenario.Engine;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.ring.Replacement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The store of {@link Entities}, whose third node has lost its disk and was filled without an
 * operator. Needs compatibility level 6.
 */
final class ReplacedDisk {
  private static final String SETTINGS = "troupe.sharding.replace-lost-disk-after = 5s";

  private ReplacedDisk() {}

  static void write(Path directory, Engine engine) throws IOException {
    Systems nodes = new Systems(directory, engine, Entities.settings(engine) + SETTINGS);
    Notebooks notebooks = Entities.start(nodes, 3, directory, name -> {});
    Systems.await("the level has risen", () -> Systems.levelOf(directory, 1) >= 6);
    notebooks.writeLines(1, 20);
    Systems.await("the third node is ready", () -> isReady(nodes.system(3)));
    nodes.stop(3);
    Files.move(
        directory.resolve("node-3"), directory.resolveSibling(directory.getFileName() + "-lost"));
    Entities.init(nodes.start(3), name -> {});
    Systems.await(
        "the third node is filled",
        () -> replacement(nodes.system(1)).getIsDone() && isReady(nodes.system(3)));
    notebooks.writeLines(21, Notebooks.LINES);
    notebooks.finish();
  }

  /** The first and the third node are a majority only if the replicas of the third count. */
  static void check(Path directory, Engine engine) throws IOException {
    try (Systems nodes = new Systems(directory, engine, Entities.settings(engine))) {
      Notebooks notebooks = Entities.start(nodes, 1, directory, name -> {});
      Entities.init(nodes.start(3), name -> {});
      notebooks.check();

      Systems.await("the ring group has answered", () -> replacement(nodes.system(1)).getIsDone());
      assertThat(replacement(nodes.system(1)).getNode()).isEqualTo("node-3");
    }
  }

  private static boolean isReady(ActorSystem<?> system) {
    return ShardingAdmin.get(system).readiness().isYes();
  }

  private static Replacement replacement(ActorSystem<?> system) {
    return StoreNode.get(system).ring().client().newestState().getReplacement();
  }
}
