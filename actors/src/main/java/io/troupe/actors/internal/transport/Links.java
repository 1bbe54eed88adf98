package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.transport.direct.DirectConnection;
import io.troupe.actors.internal.wire.Envelope;
import io.troupe.actors.internal.wire.Hello;
import io.troupe.actors.spi.PeerLink;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.jspecify.annotations.Nullable;

/** The connections to one incarnation of another node. Any thread may send. */
final class Links implements PeerLink {
  private final GatewaySetup setup;
  private final Hello hello;
  private final ActorRef<Object> gateway;
  private final @Nullable DirectConnection direct;
  private final Runnable stopWatching;
  private final AtomicBoolean isUsed = new AtomicBoolean();

  /** The second connection, once it was asked for. Guarded by this. */
  private @Nullable DirectConnection forFrames;

  private boolean isClosed;

  /**
   * Begins to connect to the sender of a hello.
   *
   * @param context of this node's gateway
   */
  Links(GatewaySetup setup, Hello hello, ActorContext<Object> context) {
    this.setup = setup;
    this.hello = hello;
    Address at = AddressFromURIString.parse(hello.address());
    this.gateway = setup.surroundings().gatewayAt(hello.address(), hello.uid());
    this.direct =
        setup
            .direct()
            .flatMap(
                port ->
                    hello
                        .direct()
                        .map(there -> port.connect(hello.node(), at.getHost().get(), there)))
            .orElse(null);
    this.stopWatching =
        setup.settings().watchConnections() && at.hasGlobalScope()
            ? watch(hello, at, setup.settings().seekInterval(), context)
            : () -> {};
  }

  private static Runnable watch(
      Hello hello, Address at, Duration interval, ActorContext<Object> context) {
    PeerWatchActor.Setup watched =
        new PeerWatchActor.Setup(
            hello.node(),
            hello.incarnation(),
            InetSocketAddress.createUnresolved(at.getHost().get(), at.getPort().get()),
            interval,
            interval,
            context.getSelf().unsafeUpcast());
    org.apache.pekko.actor.ActorRef watch = Adapter.actorOf(context, PeerWatchActor.props(watched));
    return () -> Adapter.stop(context, watch);
  }

  /** Sends over the direct connection if there is one, and through Artery otherwise. */
  void send(Envelope envelope) {
    if (direct == null || !direct.send(envelope)) {
      gateway.tell(envelope);
    }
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

  /** Replaces the direct connection, as nothing that is sent on it arrives. */
  void reconnect() {
    if (direct != null) {
      direct.reconnect();
    }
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
    if (forFrames == null && direct != null && !isClosed) {
      String host = AddressFromURIString.parse(hello.address()).getHost().get();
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
    stopWatching.run();
  }
}
