package io.troupe.actors.internal.transport;

import com.typesafe.config.Config;
import io.troupe.actors.internal.common.TroupeDispatcher;
import io.troupe.actors.spi.PortableProps;
import io.troupe.actors.spi.PortableReceive;
import io.troupe.protocols.NodeId;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.AbstractActorWithTimers;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.DeadLetterSuppression;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.io.Tcp;
import org.apache.pekko.io.TcpMessage;
import org.jspecify.annotations.Nullable;

/**
 * Holds an idle connection to the port of a peer's Artery. When the peer's process dies, its kernel
 * resets the connection, and this node notices within milliseconds; Artery does not publish that. A
 * peer that loses its power or its network resets nothing, and is found by timeouts.
 *
 * <p>A firewall may reset connections as well. So an established connection that ends is made again
 * at once, and the gateway is told only if that fails: the port of a dead process refuses it within
 * one round trip. Other failures are retried after a pause.
 *
 * <p>A classic actor, because it must know who sent it {@link Tcp.Connected}.
 */
final class PeerWatchActor extends AbstractActorWithTimers {
  private static final String CLIENT_HOST_KEY =
      "pekko.remote.artery.advanced.tcp.outbound-client-hostname";

  private static final String RETRY = "retry";

  /** A proxy accepts connections to a peer that is dead, and closes them. */
  private static final int TRIES = 4;

  /**
   * The peer to watch.
   *
   * @param incarnation of the peer
   * @param address of its Artery
   * @param minAge after which a connection counts as established
   * @param pause how long to wait after a connection that failed or ended; also how long one may
   *     take to be made
   * @param isRefused is told, after each attempt that has failed, whether the peer's machine has
   *     refused it. Otherwise nobody has answered
   * @param onEstablished runs when a connection has reached {@code minAge}
   */
  public record Setup(
      NodeId peer,
      long incarnation,
      InetSocketAddress address,
      Duration minAge,
      Duration pause,
      ActorRef<? super GatewayCommand.ConnectionReset> gateway,
      Consumer<Boolean> isRefused,
      Runnable onEstablished) {}

  /** Replace the connection, which a fault of the network may have ended in silence. */
  record Renew() implements DeadLetterSuppression {}

  private record Retry() {}

  private record Established() {}

  private final Setup setup;
  private long connectedNanos;
  private org.apache.pekko.actor.@Nullable ActorRef connection;
  private boolean isRenewing;

  /** Connections still to be made, if they are closed at once, before the peer counts as dead. */
  private int triesLeft;

  private PeerWatchActor(Setup setup) {
    this.setup = setup;
  }

  static Props props(Setup setup) {
    return PortableProps.create(PeerWatchActor.class, () -> new PeerWatchActor(setup))
        .withDispatcher(TroupeDispatcher.ID);
  }

  @Override
  public void preStart() {
    connect();
  }

  @Override
  public Receive createReceive() {
    return PortableReceive.builder()
        .match(Tcp.Connected.class, connected -> onConnected())
        .match(Tcp.CommandFailed.class, this::onFailed)
        .match(Tcp.ConnectionClosed.class, closed -> onClosed())
        .match(Tcp.Received.class, unasked -> {}) // Artery's inbound side never speaks
        .match(Renew.class, renew -> renew())
        .match(Retry.class, retry -> connect())
        .match(Established.class, established -> setup.onEstablished.run())
        .build();
  }

  private void connect() {
    ActorSystem system = getContext().getSystem();
    @Nullable InetSocketAddress from = clientAddress(system.settings().config());
    Tcp.get(system)
        .manager()
        .tell(
            TcpMessage.connect(setup.address, from, List.of(), setup.pause, /* pullMode= */ false),
            getSelf());
  }

  /** The address from which Artery connects, too. If it is null, the operating system chooses. */
  private static @Nullable InetSocketAddress clientAddress(Config config) {
    String host = config.hasPath(CLIENT_HOST_KEY) ? config.getString(CLIENT_HOST_KEY) : "";
    return host.isEmpty() ? null : new InetSocketAddress(host, 0);
  }

  private void onConnected() {
    connectedNanos = System.nanoTime();
    connection = getSender();
    getTimers().startSingleTimer(Established.class, new Established(), setup.minAge);
    getSender().tell(TcpMessage.register(getSelf()), getSelf());
  }

  private void renew() {
    if (connection != null && !isRenewing) {
      isRenewing = true;
      connection.tell(TcpMessage.close(), getSelf());
    }
  }

  /** Pekko reports its own timeout with the exception of a refusal. */
  private void onFailed(Tcp.CommandFailed failed) {
    onEnded(
        failed
            .cause()
            .exists(cause ->
                cause instanceof ConnectException
                    && !String.valueOf(cause.getMessage()).startsWith("Connect timeout")));
  }

  private void onClosed() {
    connection = null;
    getTimers().cancel(Established.class);
    if (isRenewing) {
      isRenewing = false;
      triesLeft = 0;
      connect();
      return;
    }
    boolean lasted = System.nanoTime() - connectedNanos >= setup.minAge.toNanos();
    if (lasted) {
      triesLeft = TRIES;
    }
    if (triesLeft > 1) {
      triesLeft--;
      connect();
    } else {
      onEnded(/* wasRefused= */ true);
    }
  }

  private void onEnded(boolean wasRefused) {
    setup.isRefused.accept(wasRefused);
    if (triesLeft > 0) {
      triesLeft = 0;
      setup.gateway.tell(new GatewayCommand.ConnectionReset(setup.peer, setup.incarnation));
    }
    getTimers().startSingleTimer(RETRY, new Retry(), setup.pause);
  }
}
