package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.pekko.ArteryStreams;
import io.troupe.actors.internal.transport.ArterySilence.Stream;
import io.troupe.actors.spi.PortableProps;
import io.troupe.actors.spi.PortableReceive;
import java.util.Set;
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
  /** Probe these streams. */
  record Probe(Set<Stream> streams) implements DeadLetterSuppression {}

  private final ActorRef root;
  private final ArterySilence silence;

  private ArteryProbeActor(ActorRef root, ArterySilence silence) {
    this.root = root;
    this.silence = silence;
  }

  /**
   * @param root the peer's root guardian, which exists as long as its ActorSystem does
   */
  static Props props(ActorRef root, ArterySilence silence) {
    return PortableProps.create(ArteryProbeActor.class, () -> new ArteryProbeActor(root, silence))
        .withDispatcher(BeatActor.DISPATCHER_ID);
  }

  @Override
  public Receive createReceive() {
    return PortableReceive.builder()
        .match(Probe.class, this::probe)
        .match(ActorIdentity.class, this::onIdentity)
        .matchIf(ArteryStreams::answersControlProbe, answer -> silence.onAnswer(Stream.CONTROL))
        .build();
  }

  private void probe(Probe probe) {
    for (Stream stream : probe.streams()) {
      root.tell(
          stream == Stream.CONTROL ? ArteryStreams.controlProbe() : new Identify(""), getSelf());
    }
  }

  /** An answer without an actor comes from this node's dead letters: Artery dropped the probe. */
  private void onIdentity(ActorIdentity answer) {
    if (answer.getActorRef().isPresent()) {
      silence.onAnswer(Stream.ORDINARY);
    }
  }
}
