package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.pekko.ArteryStreams;
import io.troupe.actors.internal.transport.direct.DirectConnection;
import io.troupe.actors.internal.transport.direct.DirectPort;
import io.troupe.actors.internal.transport.direct.PeerHost;
import io.troupe.actors.internal.wire.Envelope;
import io.troupe.actors.internal.wire.Hello;
import io.troupe.actors.internal.wire.SharedRound;
import io.troupe.actors.spi.PeerLink;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connections to one incarnation of another node. Any thread may send. */
final class Links implements PeerLink {
  private static final Logger LOG = LoggerFactory.getLogger(Links.class);

  private final GatewaySetup setup;
  private final Hello hello;
  private final ActorContext<Object> context;
  private final ActorRef<Object> gateway;
  private final @Nullable PeerHost host;
  private final @Nullable DirectConnection direct;
  private final Optional<org.apache.pekko.actor.ActorRef> watch;
  private final Optional<org.apache.pekko.actor.ActorRef> probes;
  private final ArterySilence arterySilence = new ArterySilence();
  private final AtomicBoolean isUsed = new AtomicBoolean();
  private final AtomicBoolean isRefused = new AtomicBoolean();
  private final ActorSystem system;

  /** The second connection, once it was asked for. Guarded by this. */
  private @Nullable DirectConnection forFrames;

  private boolean isClosed;

  /** Belongs to the {@link BeatActor}. */
  private boolean wasReachable;

  /**
   * Begins to connect to the sender of a hello.
   *
   * @param context of this node's gateway
   */
  Links(GatewaySetup setup, Hello hello, ActorContext<Object> context) {
    this.setup = setup;
    this.hello = hello;
    this.context = context;
    this.system = context.getSystem().classicSystem();
    Address at = AddressFromURIString.parse(hello.address());
    this.gateway = setup.surroundings().gatewayAt(hello.address(), hello.uid());
    if (setup.direct().isPresent() && hello.direct().isPresent()) {
      DirectPort port = setup.direct().get();
      this.host = port.hostOf(hello.address());
      host.met(hello.incarnation());
      this.direct = port.connect(hello.node(), host, hello.direct().get());
    } else {
      this.host = null;
      this.direct = null;
    }
    this.watch =
        setup.settings().watchConnections() && at.hasGlobalScope()
            ? Optional.of(Adapter.actorOf(context, watchOf(at)))
            : Optional.empty();
    this.probes =
        setup
            .artery()
            .map(streams -> ArteryProbeActor.props(Adapter.toClassic(gateway), arterySilence))
            .map(props -> Adapter.actorOf(context, props));
  }

  private Props watchOf(Address at) {
    Duration interval = setup.settings().seekInterval();
    return PeerWatchActor.props(
        new PeerWatchActor.Setup(
            hello.node(),
            hello.incarnation(),
            InetSocketAddress.createUnresolved(at.getHost().get(), at.getPort().get()),
            interval,
            interval,
            context.getSelf().unsafeUpcast(),
            isRefused::set));
  }

  /** Sends over the direct connection if there is one, and through Artery otherwise. */
  void send(Envelope envelope) {
    if (direct == null || !direct.send(envelope)) {
      gateway.tell(envelope);
    }
  }

  /** Sends a message to a system actor over the direct connection, or returns false. */
  boolean tellDirectly(String path, Object message) {
    int level = setup.level().level();
    return direct != null
        && level >= Greeter.LEVEL_WITHOUT_ARTERY
        && hello.levels().understood() >= level
        && direct.send(
            new Envelope(
                setup.self(),
                ownIncarnation(),
                hello.node(),
                List.of(ActorMessages.write(system, path, message)),
                Optional.empty(),
                level,
                SharedRound.NONE));
  }

  /** Notes that more than heartbeats go to the node. */
  void noteUse() {
    if (!isUsed.get()) {
      isUsed.set(true);
    }
  }

  /** Returns whether a use was noted since the last call. */
  boolean takeUse() {
    return isUsed.getAndSet(false);
  }

  /** Returns whether a direct connection to the node was ever made. */
  boolean hasDirect() {
    return direct != null && direct.hasConnected();
  }

  synchronized void replaceDirect() {
    Stream.of(direct, forFrames).filter(Objects::nonNull).forEach(DirectConnection::reconnect);
  }

  void replaceAll() {
    replaceDirect();
    setup.surroundings().reconnect(hello.address());
  }

  /** Looks after the connections that carry no beats, as a fault may have hit them too. */
  void checkTheRest() {
    watch.ifPresent(actor -> actor.tell(new PeerWatchActor.Renew(), actor));
    doubtArtery();
  }

  void doubtArtery() {
    arterySilence.doubt();
  }

  /** Lets time pass in which the node was reachable. */
  void watchArtery(long nanos) {
    if (!wasReachable && movedTo().isPresent()) {
      doubtArtery();
    }
    wasReachable = true;
    probes.ifPresent(
        actor -> {
          switch (arterySilence.pass(nanos)) {
            case PROBE -> actor.tell(new ArteryProbeActor.Probe(), actor);
            case REPLACE -> replaceArtery(setup.artery().orElseThrow());
            case NOTHING -> {}
          }
        });
  }

  /** The node answers beats, which proves the address of the direct connection. */
  private void replaceArtery(ArteryStreams artery) {
    if (!arterySilence.isSilent()) {
      LOG.info(
          "node {}: node {} answers, but not through Artery, whose connections are replaced",
          setup.self(),
          hello.node());
    }
    Address at = AddressFromURIString.parse(hello.address());
    movedTo().ifPresent(address -> artery.redirect(at.getHost().get(), address));
    artery.reconnect(at);
  }

  private Optional<InetAddress> movedTo() {
    return Optional.ofNullable(host).flatMap(PeerHost::movedTo);
  }

  boolean isArterySilent() {
    return arterySilence.isSilent();
  }

  /** Notes whether the node's machine refuses connections to its port. */
  void setRefused(boolean isRefusedNow) {
    isRefused.set(isRefusedNow);
  }

  boolean isRefused() {
    return isRefused.get();
  }

  @Override
  public String address() {
    return hello.address();
  }

  @Override
  public long incarnation() {
    return hello.incarnation();
  }

  @Override
  public long ownIncarnation() {
    return setup.identity().incarnation();
  }

  @Override
  public synchronized Optional<Connection> connection() {
    if (forFrames == null && host != null && !isClosed) {
      forFrames =
          setup
              .direct()
              .orElseThrow()
              .connectForFrames(hello.node(), host, hello.direct().orElseThrow());
    }
    return forFrames == null ? Optional.empty() : forFrames.present();
  }

  synchronized void close() {
    isClosed = true;
    if (forFrames != null) {
      forFrames.close();
    }
    if (direct != null) {
      direct.close();
    }
    watch.ifPresent(actor -> Adapter.stop(context, actor));
    probes.ifPresent(actor -> Adapter.stop(context, actor));
  }
}
