package io.troupe.actors.internal.pekko;

import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.net.InetAddress;
import java.time.Duration;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.FishingOutcomes;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two ActorSystems. No name server knows the host name of the second. */
@Timeout(120)
@Tag("ci")
class ArteryStreamsTest {
  private static final String NAME = "moved.invalid";

  private final ActorTestKit here = start("127.0.0.1");
  private final ActorTestKit there = start(NAME);

  private static ActorTestKit start(String host) {
    return ActorTestKit.create(
        "streams",
        ConfigFactory.parseString(
                """
                pekko.actor.provider = remote
                pekko.remote {
                  use-unsafe-remote-features-outside-cluster = on
                  artery {
                    canonical { hostname = "%s", port = 0 }
                    bind.hostname = "127.0.0.1"
                    advanced.outbound-max-restarts = 1
                  }
                }
                """
                    .formatted(host))
            .withFallback(ConfigFactory.load()));
  }

  @AfterEach
  void shutDown() {
    here.shutdownTestKit();
    there.shutdownTestKit();
  }

  @Test
  void artery_follows_a_redirect_and_its_connections_are_replaced_without_a_lost_death_watch() {
    ArteryStreams streams = NodeContract.arteryStreams(here.system().classicSystem()).orElseThrow();
    streams.redirect(NAME, InetAddress.getLoopbackAddress());
    TestProbe<Integer> target = there.createTestProbe();
    ActorRef<Integer> remote =
        ActorRefResolver.get(here.system())
            .resolveActorRef(
                ActorRefResolver.get(there.system()).toSerializationFormat(target.ref()));
    awaitArrival(remote, target, 0);
    TestProbe<String> ends = here.createTestProbe();
    here.spawn(
        Behaviors.<String>setup(context -> {
          context.watchWith(remote, "ended");
          return Behaviors.monitor(String.class, ends.ref(), Behaviors.ignore());
        }));

    for (int round = 1; round <= 4; round++) {
      streams.reconnect(there.system().address());
      streams.redirect(NAME, InetAddress.getLoopbackAddress());
      awaitArrival(remote, target, round);
    }

    // Artery would have ended the watch at a quarantine, and the system after two failures.
    ends.expectNoMessage(Duration.ZERO);
    target.stop();
    ends.expectMessage(Duration.ofSeconds(60), "ended");
    assertThat(here.system().getWhenTerminated().toCompletableFuture()).isNotDone();
  }

  private static void awaitArrival(ActorRef<Integer> remote, TestProbe<Integer> target, int round) {
    untilAsserted(() -> {
      remote.tell(round);
      target.fishForMessage(
          Duration.ofMillis(20),
          arrived ->
              arrived == round ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore());
    });
  }
}
