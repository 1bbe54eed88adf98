package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Jobs;
import io.troupe.rig.Rig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.ShardedDaemonProcessSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The successor of a daemon worker on the same node. */
@Tag("full")
class WorkerTurnTest {
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);

  @Test
  void a_stream_has_time_to_end_after_a_stop_by_force_and_an_export_has_no_trace_of_workers(
      @TempDir Path directory) throws IOException {
    try (Rig cluster =
        Rig.of(1, directory).settings("troupe.sharding.entities.stop-timeout = 1s").start()) {
      ActorSystem<?> system = cluster.system("node-1");
      TestProbe<ActorRef<String>> started = TestProbe.create(system);
      ReplicatedDaemonProcess.get(system)
          .init(
              String.class,
              "workers",
              1,
              number ->
                  Behaviors.setup(context -> {
                    started.getRef().tell(context.getSelf());
                    return Behaviors.ignore();
                  }),
              ShardedDaemonProcessSettings.create(system)
                  .withKeepAliveInterval(Duration.ofMillis(100)),
              Optional.of("stop"));
      ActorRef<String> first = started.receiveMessage(PATIENCE);

      long stopped = System.nanoTime();
      system.classicSystem().stop(Adapter.toClassic(first));
      started.receiveMessage(PATIENCE);

      // Pekko's scheduler may be a tick early.
      assertThat(Duration.ofNanos(System.nanoTime() - stopped))
          .isGreaterThan(STOP_TIMEOUT.minusMillis(50));
      Path file = directory.resolve("export.jsonl");
      Jobs.done(ShardingAdmin.get(system).export(file, progress -> {}));
      assertThat(Files.readString(file)).contains("\"end\"").doesNotContain("workers");
    }
  }
}
