package io.troupe.actors.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.internal.transport.GatewayCommand.ConnectionReset;
import io.troupe.protocols.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The peer's Artery is a plain socket here, which the test closes. */
@Timeout(60)
class PeerWatchActorTest {
  private static final NodeId PEER = new NodeId("peer");
  private static final Duration SHORT_PAUSE = Duration.ofMillis(20);

  /** The pause also limits the time to connect, after which a connection does not count. */
  private static final Duration LONG_PAUSE = Duration.ofMinutes(1);

  private final ActorTestKit kit = ActorTestKit.create(ConfigFactory.load());
  private final TestProbe<ConnectionReset> gateway = kit.createTestProbe(ConnectionReset.class);
  private final TestProbe<Boolean> refusals = kit.createTestProbe(Boolean.class);
  private ServerSocket peer = listen(0);

  @BeforeEach
  void patience() throws IOException {
    peer.setSoTimeout(20_000);
  }

  @AfterEach
  void shutDown() throws IOException {
    kit.shutdownTestKit();
    peer.close();
  }

  @Test
  void a_peer_whose_connection_is_reset_and_that_refuses_another_has_died() throws IOException {
    watch(Duration.ZERO, LONG_PAUSE);
    Socket connection = peer.accept();

    peer.close();
    connection.close();

    gateway.expectMessage(new ConnectionReset(PEER, 7));
  }

  @Test
  void a_peer_whose_connection_is_reset_and_that_takes_another_lives() throws IOException {
    watch(Duration.ZERO, LONG_PAUSE);

    peer.accept().close();

    Socket again = peer.accept();
    gateway.expectNoMessage(Duration.ZERO);
    peer.close();
    again.close();
    gateway.expectMessage(new ConnectionReset(PEER, 7));
  }

  @Test
  void a_proxy_that_closes_one_connection_after_the_other_speaks_for_a_dead_peer()
      throws Exception {
    watch(Duration.ofMillis(200), LONG_PAUSE);
    Socket lasting = peer.accept();
    // More than the sockets hold: this returns when the actor reads, and so knows of the
    // connection.
    lasting.setSendBufferSize(64 << 10);
    lasting.getOutputStream().write(new byte[2 << 20]);
    gateway.expectNoMessage(Duration.ofMillis(300));

    lasting.close();
    Thread proxy = new Thread(this::closeAll, "proxy");
    proxy.start();

    // On a busy machine, closing one may take so long that it counts as lasting.
    gateway.expectMessage(Duration.ofSeconds(20), new ConnectionReset(PEER, 7));
    peer.close();
    proxy.join();
  }

  private void closeAll() {
    try {
      while (!peer.isClosed()) {
        peer.accept().close();
      }
    } catch (IOException closed) {
      assertThat(peer.isClosed()).isTrue();
    }
  }

  @Test
  void one_that_is_closed_at_once_is_no_hint() throws IOException {
    watch(Duration.ofHours(1), SHORT_PAUSE);

    peer.accept().close();

    peer.accept(); // it was tried again, so that the close has been seen
    gateway.expectNoMessage(Duration.ZERO);
  }

  @Test
  void a_peer_that_does_not_listen_is_tried_until_it_does() throws IOException {
    int port = peer.getLocalPort();
    peer.close();
    watch(Duration.ZERO, SHORT_PAUSE);

    peer = listen(port);
    patience();

    assertThat(peer.accept().isConnected()).isTrue();
  }

  @Test
  void a_port_at_which_nobody_listens_counts_as_refusing() throws IOException {
    peer.close();

    watch(Duration.ZERO, LONG_PAUSE);

    refusals.expectMessage(true);
  }

  @Test
  void a_connection_that_is_renewed_is_no_hint() throws IOException {
    ActorRef watch = watch(Duration.ZERO, LONG_PAUSE);
    try (Socket old = peer.accept()) {
      // More than the sockets hold: this returns when the actor knows of the connection.
      old.setSendBufferSize(64 << 10);
      old.getOutputStream().write(new byte[2 << 20]);
      peer.close();

      watch.tell(new PeerWatchActor.Renew(), watch);

      refusals.expectMessage(true);
      gateway.expectNoMessage(Duration.ZERO);
    }
  }

  private ActorRef watch(Duration toLast, Duration pause) {
    PeerWatchActor.Setup setup =
        new PeerWatchActor.Setup(
            PEER,
            7,
            InetSocketAddress.createUnresolved("127.0.0.1", peer.getLocalPort()),
            toLast,
            pause,
            gateway.getRef(),
            refusals.ref()::tell,
            () -> {});
    return ((ExtendedActorSystem) kit.system().classicSystem())
        .systemActorOf(PeerWatchActor.props(setup), "watch");
  }

  private static ServerSocket listen(int port) {
    try {
      return new ServerSocket(port, 5, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
