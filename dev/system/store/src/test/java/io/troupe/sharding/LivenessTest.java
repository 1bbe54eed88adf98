package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Rig;
import java.nio.file.Path;
import java.util.List;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node of which a part has ended asks for its restart. */
@Tag("ci")
class LivenessTest {

  private static final List<String> ACTORS =
      List.of(
          "troupe-daemon-workers",
          "troupe-region-sharded-daemon-process-workers",
          "troupe-shard-state",
          "troupe-entities",
          "troupe-health",
          "troupe-cuts",
          "troupe-offsets",
          "troupe-views",
          "troupe-scan",
          "troupe-refill",
          "troupe-maintenance",
          "troupe-leader-work",
          "troupe-fitness",
          "troupe-leaders",
          "troupe-placement",
          "troupe-ring",
          "troupe/gateway",
          "troupe/keeper",
          "troupe");

  @Test
  void the_end_of_each_actor_shows_in_liveness(@TempDir Path directory) {
    try (Rig cluster = Rig.of(1, directory).onStart(LivenessTest::startWorkers).start()) {
      ActorSystem<?> system = cluster.system("node-1");
      ShardingAdmin admin = ShardingAdmin.get(system);

      assertThat(admin.liveness().isYes()).isTrue();

      for (String name : ACTORS) {
        String path = "/system/" + name;
        system.classicSystem().stop(find(system, path));
        untilAsserted(
            () -> assertThat(admin.liveness().reasons()).anyMatch(it -> it.contains(path + " ")));
      }
    }
  }

  private static void startWorkers(ActorSystem<?> system) {
    ReplicatedDaemonProcess.get(system).init(String.class, "workers", 1, n -> Behaviors.empty());
  }

  private static ActorRef find(ActorSystem<?> system, String path) {
    return system
        .classicSystem()
        .actorSelection(path)
        .resolveOne(PATIENCE)
        .toCompletableFuture()
        .join();
  }
}
