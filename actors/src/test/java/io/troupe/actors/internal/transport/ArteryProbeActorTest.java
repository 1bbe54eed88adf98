package io.troupe.actors.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.internal.transport.ArterySilence.Step;
import java.time.Duration;
import java.util.Set;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.testkit.CallingThreadDispatcher;
import org.apache.pekko.testkit.TestActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ArteryProbeActorTest {
  private final ActorTestKit kit = ActorTestKit.create();

  @AfterEach
  void shutDown() {
    kit.shutdownTestKit();
  }

  /** Artery gives a message to the dead letters if its queue is full, and they answer Identify. */
  @Test
  void a_probe_that_artery_has_dropped_is_not_answered() {
    ActorSystem system = kit.system().classicSystem();
    ArterySilence silence = new ArterySilence();
    ActorRef probes =
        TestActorRef.create(
            system,
            ArteryProbeActor.props(system.deadLetters(), silence)
                .withDispatcher(CallingThreadDispatcher.Id()));
    assertThat(silence.pass(Duration.ofSeconds(5).toNanos())).isEqualTo(Step.PROBE);

    probes.tell(
        new ArteryProbeActor.Probe(Set.of(ArterySilence.Stream.ORDINARY)), ActorRef.noSender());
    silence.onAnswer(ArterySilence.Stream.CONTROL);

    assertThat(silence.pass(Duration.ofSeconds(10).toNanos())).isEqualTo(Step.REPLACE);
  }
}
