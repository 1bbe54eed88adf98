package io.troupe.sharding.internal.base.pekko;

import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SingletonsTest {
  private final ActorTestKit kit =
      ActorTestKit.create(
          ConfigFactory.parseString(
              """
              pekko.actor.provider = cluster
              pekko.cluster.jmx.enabled = off
              pekko.coordinated-shutdown.run-by-actor-system-terminate = off
              pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
              """));
  private final Cluster cluster = Cluster.get(kit.system());

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @Test
  void a_singleton_is_found_and_a_shutdown_task_of_the_application_is_none() {
    awaitAnswer(false);

    CoordinatedShutdown.get(kit.system())
        .addTask(
            CoordinatedShutdown.PhaseClusterExiting(),
            "flush",
            () -> CompletableFuture.completedFuture(Done.done()));
    assertThat(Singletons.mayRunOn(cluster)).isFalse();

    ClusterSingleton.get(kit.system()).init(SingletonActor.of(Behaviors.empty(), "only"));
    awaitAnswer(true);
  }

  private void awaitAnswer(boolean expected) {
    untilAsserted(() -> assertThat(Singletons.mayRunOn(cluster)).isEqualTo(expected));
  }
}
