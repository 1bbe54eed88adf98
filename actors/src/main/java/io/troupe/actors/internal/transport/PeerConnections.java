package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.transport.direct.BulkConnection;
import io.troupe.actors.internal.transport.direct.DirectConnection;
import io.troupe.actors.internal.transport.direct.DirectPort;
import io.troupe.actors.internal.transport.direct.PeerHost;
import io.troupe.actors.internal.wire.Envelope;
import io.troupe.actors.internal.wire.Hello;
import io.troupe.actors.internal.wire.SharedRound;
import io.troupe.actors.spi.Connections;
import io.troupe.actors.spi.PeerLink;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.jspecify.annotations.Nullable;

/** The connections to one incarnation of another node. Any thread may send. */
final class PeerConnections implements PeerLink {
  private final GatewaySetup setup;
  private final Hello hello;
  private final ActorSystem system;
  private final ArteryLink artery;
  private final @Nullable PeerHost host;
  private final @Nullable DirectConnection direct;
  private final @Nullable BulkConnection bulk;
  private final AtomicBoolean isUsed = new AtomicBoolean();

  /** The second connection, once it was asked for. Guarded by this. */
  private @Nullable DirectConnection forFrames;

  private boolean isClosed;

  /**
   * Begins to connect to the sender of a hello.
   *
   * @param context of this node's gateway
   */
  PeerConnections(GatewaySetup setup, Hello hello, ActorContext<Object> context) {
    this.setup = setup;
    this.hello = hello;
    this.system = context.getSystem().classicSystem();
    if (setup.direct().isPresent() && hello.direct().isPresent()) {
      DirectPort port = setup.direct().get();
      this.host = port.hostOf(hello.address());
      host.met(hello.incarnation());
      this.direct = port.connect(hello.node(), host, hello.direct().get());
      this.bulk = port.connectForBulk(hello.node(), host, hello.direct().get());
    } else {
      this.host = null;
      this.direct = null;
      this.bulk = null;
    }
    this.artery =
        new ArteryLink(
            setup, hello, context, () -> Optional.ofNullable(host).flatMap(PeerHost::movedTo));
  }

  Optional<Connections.BlockedPort> blockedPort() {
    return Optional.ofNullable(direct).flatMap(DirectConnection::blockedPort);
  }

  ArteryLink artery() {
    return artery;
  }

  /** Sends over the direct connection if there is one, and through Artery otherwise. */
  void send(Envelope envelope) {
    if (direct == null || !direct.send(envelope)) {
      artery.send(envelope);
    }
  }

  /** Tries the bulk connection only while the node's port is known to be in reach. */
  void sendInBulk(Envelope envelope, Runnable onArrived, Runnable otherWay) {
    noteUse();
    if (bulk != null && direct != null && direct.present().isPresent()) {
      bulk.send(envelope, onArrived, otherWay);
    } else {
      otherWay.run();
    }
  }

  boolean hasBulk() {
    return bulk != null && bulk.isOpen() && direct != null && direct.present().isPresent();
  }

  /** Sends a message to a system actor over the direct connection, or returns false. */
  boolean tellDirectly(String path, Object message) {
    int level = setup.level().level();
    return direct != null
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
    artery.reconnect();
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
    if (bulk != null) {
      bulk.close();
    }
    artery.close();
  }
}
