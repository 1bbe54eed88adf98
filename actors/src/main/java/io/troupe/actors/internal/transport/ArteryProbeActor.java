package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.pekko.ArteryStreams;
import io.troupe.actors.internal.transport.ArterySilence.Stream;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.DeadLetterSuppression;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.Props;

/**
 * Sends probes through Artery to one peer, and takes the answers. Pekko itself answers them, so the
 * peer may run any release. A classic actor, because the answers go to the sender.
 */
final class ArteryProbeActor extends AbstractActor {
  /** Probe both streams. */
  record Probe() implements DeadLetterSuppression {}

  private final ActorRef gateway;
  private final ArterySilence silence;

  private ArteryProbeActor(ActorRef gateway, ArterySilence silence) {
    this.gateway = gateway;
    this.silence = silence;
  }

  /**
   * @param gateway the peer's
   */
  static Props props(ActorRef gateway, ArterySilence silence) {
    return Props.create(ArteryProbeActor.class, () -> new ArteryProbeActor(gateway, silence))
        .withDispatcher(BeatActor.DISPATCHER_ID);
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(Probe.class, probe -> probe())
        .match(ActorIdentity.class, answer -> silence.onAnswer(Stream.ORDINARY))
        .match(
            Object.class,
            ArteryStreams::answersControlProbe,
            answer -> silence.onAnswer(Stream.CONTROL))
        .build();
  }

  private void probe() {
    gateway.tell(new Identify(""), getSelf());
    gateway.tell(ArteryStreams.controlProbe(), getSelf());
  }
}
