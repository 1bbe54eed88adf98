package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.pekko.ArteryStreams;
import io.troupe.actors.internal.wire.Envelope;
import io.troupe.actors.internal.wire.Hello;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections to the Artery of one incarnation of another node: Artery's own, and the idle one
 * of the {@link PeerWatchActor}. Thread-safe.
 */
final class ArteryLink {
  private static final Logger LOG = LoggerFactory.getLogger(ArteryLink.class);

  private static final ArteryProbeActor.Probe PROBE_ALL =
      new ArteryProbeActor.Probe(Set.of(ArterySilence.Stream.values()));

  /** Probes for a dead node would fill the queue that system messages need. */
  private static final ArteryProbeActor.Probe PROBE_ORDINARY =
      new ArteryProbeActor.Probe(Set.of(ArterySilence.Stream.ORDINARY));

  private final GatewaySetup setup;
  private final Hello hello;
  private final Address address;
  private final ActorContext<Object> context;
  private final Supplier<Optional<InetAddress>> movedTo;
  private final ActorRef gateway;
  private final @Nullable ActorRef watch;
  private final @Nullable ActorRef probes;
  private final ArterySilence silence = new ArterySilence();
  private final AtomicBoolean isRefused = new AtomicBoolean();
  private final AtomicBoolean listensAgain = new AtomicBoolean();

  /** Belongs to the {@link BeatActor}. */
  private boolean wasReachable;

  /**
   * @param context of this node's gateway
   * @param movedTo returns the address of the direct connection, if the node's name leads elsewhere
   */
  ArteryLink(
      GatewaySetup setup,
      Hello hello,
      ActorContext<Object> context,
      Supplier<Optional<InetAddress>> movedTo) {
    this.setup = setup;
    this.hello = hello;
    this.address = AddressFromURIString.parse(hello.address());
    this.context = context;
    this.movedTo = movedTo;
    this.gateway = Adapter.toClassic(setup.surroundings().gatewayAt(hello.address(), hello.uid()));
    this.watch =
        setup.settings().watchConnections() && address.hasGlobalScope()
            ? Adapter.actorOf(context, watchProps())
            : null;
    this.probes =
        setup.artery().isPresent()
            ? Adapter.actorOf(
                context, ArteryProbeActor.props(setup.artery().get().rootOf(address), silence))
            : null;
  }

  private Props watchProps() {
    Duration interval = setup.settings().seekInterval();
    return PeerWatchActor.props(
        new PeerWatchActor.Setup(
            hello.node(),
            hello.incarnation(),
            InetSocketAddress.createUnresolved(address.getHost().get(), address.getPort().get()),
            interval,
            interval,
            context.getSelf().unsafeUpcast(),
            this::setRefused,
            () -> listensAgain.set(true)));
  }

  void send(Envelope envelope) {
    gateway.tell(envelope, ActorRef.noSender());
  }

  /** Replaces Artery's connections to a node that is silent on all. */
  void reconnect() {
    setup.surroundings().reconnect(hello.address());
  }

  /** Looks after these connections, as a fault of the network may have hit them. */
  void doubt() {
    if (watch != null) {
      watch.tell(new PeerWatchActor.Renew(), ActorRef.noSender());
    }
    silence.doubt();
  }

  /** Lets time pass in which the node was reachable. */
  void pass(long nanos) {
    if (probes == null) {
      return;
    }
    if (!wasReachable && movedTo.get().isPresent()) {
      silence.doubt();
    }
    wasReachable = true;
    switch (silence.pass(nanos)) {
      case PROBE -> probes.tell(PROBE_ALL, ActorRef.noSender());
      case REPLACE -> replace(setup.artery().orElseThrow());
      case NOTHING -> {}
    }
  }

  /** Lets time pass in which the node was not reachable. Its ActorSystem may still answer. */
  void passUnreachable(long nanos) {
    if (probes != null && silence.passUnreachable(nanos)) {
      probes.tell(PROBE_ORDINARY, ActorRef.noSender());
    }
  }

  /** Returns whether Artery has carried a probe and its answer since the last call. */
  boolean takeAnswer() {
    return silence.takeAnswer();
  }

  /** The node answers beats, which proves the address of the direct connection. */
  private void replace(ArteryStreams artery) {
    if (!silence.isSilent()) {
      LOG.info(
          "node {}: node {} answers, but not through Artery, whose connections are replaced",
          setup.self(),
          hello.node());
    }
    movedTo.get().ifPresent(moved -> artery.redirect(address.getHost().get(), moved));
    artery.reconnect(address);
  }

  /** Returns whether Artery has carried nothing for long, while the node was reachable. */
  boolean isSilent() {
    return silence.isSilent();
  }

  /** Notes whether the node's machine refuses connections to Artery's port. */
  void setRefused(boolean isRefusedNow) {
    isRefused.set(isRefusedNow);
    listensAgain.set(false);
  }

  boolean isRefused() {
    return isRefused.get();
  }

  /** Returns false once a process listens there again, which may be unable to greet this node. */
  boolean isStillRefused() {
    return isRefused() && !listensAgain.get();
  }

  /** Called by the gateway. */
  void close() {
    Stream.of(watch, probes)
        .flatMap(Stream::ofNullable)
        .forEach(actor -> Adapter.stop(context, actor));
  }
}
