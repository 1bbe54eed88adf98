package io.troupe.actors.internal.transport.direct;

import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.internal.wire.ClientRequest;
import io.troupe.actors.internal.wire.DirectAccess;
import io.troupe.actors.internal.wire.Envelope;
import io.troupe.actors.internal.wire.Hello;
import io.troupe.actors.internal.wire.Levels;
import io.troupe.actors.internal.wire.SharedRound;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.support.SupportTiming;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.FishingOutcomes;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes' ports in one process; what arrives goes to a probe. */
@Timeout(60)
@Tag("ci")
class DirectPortTest {
  private static final String ADDRESS = "pekko://test@127.0.0.1:1";
  private static final String NAMED = "pekko://test@there:1";
  private static final Duration LEASE = Duration.ofMillis(600);
  private static final NodeId HERE = new NodeId("here");
  private static final NodeId THERE = new NodeId("there");

  private ActorTestKit kit = ActorTestKit.create(ConfigFactory.load());

  @AfterEach
  void shutDown() {
    kit.shutdownTestKit();
  }

  private DirectPort open(int port) {
    return DirectPort.open(settings(port), kit.system(), LEASE);
  }

  static DirectSettings settings(int port) {
    InetSocketAddress bound = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    return new DirectSettings(0, bound, Optional.empty(), 256 << 10, 4);
  }

  private static Envelope envelope(long number) {
    return new Envelope(HERE, number, THERE, List.of(), Optional.empty(), 1, SharedRound.NONE);
  }

  /** A connection takes nothing before it is made. */
  private static void sendFirst(DirectConnection connection, TestProbe<Envelope> probe) {
    untilAsserted(() -> assertThat(connection.send(envelope(0))).isTrue());
    probe.expectMessage(envelope(0));
  }

  private void assertThatEnvelopesArriveInOrder() {
    TestProbe<Envelope> probe = kit.createTestProbe(Envelope.class);
    try (DirectPort here = open(0);
        DirectPort there = open(0)) {
      there.receive(probe.ref()::tell);
      DirectConnection connection = here.connect(THERE, here.hostOf(ADDRESS), there.access());
      sendFirst(connection, probe);

      IntStream.range(1, 100).forEach(i -> assertThat(connection.send(envelope(i))).isTrue());

      IntStream.range(1, 100).forEach(i -> probe.expectMessage(envelope(i)));
    }
  }

  @Test
  void envelopes_arrive_in_the_order_in_which_they_were_sent() {
    assertThatEnvelopesArriveInOrder();
  }

  @Test
  void a_large_machine_reads_its_connections_on_several_threads() {
    assertThat(IntStream.of(1, 8, 9, 64, 512).map(DirectSettings::threadsFor))
        .containsExactly(1, 1, 2, 8, 16);
    TestProbe<Envelope> probe = kit.createTestProbe(Envelope.class);
    Set<Thread> readers = ConcurrentHashMap.newKeySet();
    try (DirectPort here = open(0);
        DirectPort there = open(0)) {
      there.receive(envelope -> {
        readers.add(Thread.currentThread());
        probe.ref().tell(envelope);
      });
      for (int peer = 0; peer < 4; peer++) {
        sendFirst(here.connect(THERE, here.hostOf(ADDRESS), there.access()), probe);
      }
    }

    assertThat(readers).hasSizeGreaterThan(1);
  }

  @Test
  void a_node_that_has_gone_takes_nothing_and_its_connection_is_made_again_when_it_is_back() {
    TestProbe<Envelope> probe = kit.createTestProbe(Envelope.class);
    try (DirectPort here = open(0)) {
      DirectPort there = open(0);
      there.receive(probe.ref()::tell);
      DirectConnection connection = here.connect(THERE, here.hostOf(ADDRESS), there.access());
      sendFirst(connection, probe);

      there.close();

      untilAsserted(() -> assertThat(connection.send(envelope(1))).isFalse());
    }
  }

  @Test
  void a_node_is_reached_when_its_name_has_got_another_address() throws IOException {
    TestProbe<Envelope> probe = kit.createTestProbe(Envelope.class);
    InetAddress oldAddress = InetAddress.getByName("127.0.0.2");
    Assumptions.assumeTrue(canBind(oldAddress), "this machine has no loopback address 127.0.0.2");
    Queue<CompletionStage<InetAddress>> answers = new ConcurrentLinkedQueue<>();
    answers.add(CompletableFuture.completedStage(oldAddress));
    answers.add(CompletableFuture.failedStage(new UnknownHostException("there")));
    Resolver names =
        host ->
            Objects.requireNonNullElse(
                answers.poll(), CompletableFuture.completedStage(InetAddress.getLoopbackAddress()));
    try (DirectPort here = DirectPort.open(settings(0), kit.system(), LEASE, names);
        DirectPort there = open(0)) {
      there.receive(probe.ref()::tell);
      DirectConnection connection;
      try (ServerSocket old = new ServerSocket(there.access().port(), 1, oldAddress)) {
        connection = here.connect(THERE, here.hostOf(NAMED), there.access());

        old.accept().close();
      }

      untilAsserted(() -> {
        connection.send(envelope(1));
        probe.expectMessage(Duration.ofMillis(20), envelope(1));
      });
    }
  }

  @Test
  void a_node_is_reached_where_its_hello_came_from_although_its_name_does_not_resolve_there()
      throws IOException {
    TestProbe<Envelope> envelopes = kit.createTestProbe(Envelope.class);
    TestProbe<Hello> hellos = kit.createTestProbe(Hello.class);
    InetAddress oldAddress = InetAddress.getByName("127.0.0.2");
    Resolver outdated = host -> CompletableFuture.completedStage(oldAddress);
    try (DirectPort here = DirectPort.open(settings(0), kit.system(), LEASE, outdated);
        DirectPort there = open(0)) {
      here.receiveHellos(hellos.ref()::tell);
      there.receive(envelopes.ref()::tell);
      Hello hello = helloOf(there);

      there.greet(there.hostOf(ADDRESS), here.access(), hello);

      hellos.expectMessage(hello);
      sendFirst(here.connect(THERE, here.hostOf(NAMED), there.access()), envelopes);
      assertThat(here.hostOf(NAMED).movedTo()).contains(InetAddress.getLoopbackAddress());
    }
  }

  private static Hello helloOf(DirectPort port) {
    return new Hello(
        "test",
        THERE,
        new UUID(1, 2),
        3,
        NAMED,
        true,
        false,
        4,
        Optional.of(port.access()),
        new Levels(5, 5),
        SupportTiming.DEFAULT);
  }

  @Test
  void a_name_server_that_falls_silent_holds_up_no_connection() {
    TestProbe<Envelope> probe = kit.createTestProbe(Envelope.class);
    AtomicInteger lookUps = new AtomicInteger();
    Resolver answersOnce =
        host ->
            lookUps.incrementAndGet() == 1
                ? CompletableFuture.completedStage(InetAddress.getLoopbackAddress())
                : new CompletableFuture<>();
    try (DirectPort here = DirectPort.open(settings(0), kit.system(), LEASE, answersOnce);
        DirectPort there = open(0)) {
      there.receive(probe.ref()::tell);
      for (int connection = 0; connection < 3; connection++) {
        sendFirst(here.connect(THERE, here.hostOf(NAMED), there.access()), probe);
      }

      assertThat(lookUps).hasValue(2);
    }
  }

  private static boolean canBind(InetAddress address) throws IOException {
    try {
      new ServerSocket(0, 1, address).close();
      return true;
    } catch (BindException e) {
      return false;
    }
  }

  /** Else a frozen node would fill the memory of the others. */
  @Test
  void what_is_sent_to_a_node_that_does_not_read_is_lost_beyond_32_mib() {
    int sent = 1_000;
    ClientRequest request =
        new ClientRequest(
            1, new GroupId("g"), ClientRequest.Kind.WRITE, Bytes.wrap(new byte[128 << 10]));
    TestProbe<Envelope> probe = kit.createTestProbe(Envelope.class);
    try (DirectPort here = open(0);
        DirectPort there = open(0)) {
      there.receive(probe.ref()::tell);
      DirectConnection connection = here.connect(THERE, here.hostOf(ADDRESS), there.access());
      sendFirst(connection, probe);
      CompletableFuture<Done> thawed = new CompletableFuture<>();
      AtomicInteger arrived = new AtomicInteger();
      there.receive(envelope -> {
        thawed.join();
        if (envelope.items().isEmpty()) {
          probe.ref().tell(envelope);
        } else {
          arrived.incrementAndGet();
        }
      });

      IntStream.range(0, sent)
          .forEach(i ->
              connection.send(
                  new Envelope(
                      HERE, i, THERE, List.of(request), Optional.empty(), 1, SharedRound.NONE)));
      thawed.complete(Done.getInstance());

      untilAsserted(() -> {
        connection.send(envelope(1));
        probe.expectMessage(Duration.ofMillis(100), envelope(1));
      });
      // The buffers of the two sockets hold some, too.
      assertThat(arrived.get()).isBetween(250, sent * 2 / 3);
    }
  }

  @Test
  void a_connection_that_leads_nowhere_is_replaced() {
    TestProbe<Envelope> probe = kit.createTestProbe(Envelope.class);
    AtomicInteger attempts = new AtomicInteger();
    Resolver counting =
        host -> {
          attempts.incrementAndGet();
          return CompletableFuture.completedStage(InetAddress.getLoopbackAddress());
        };
    try (DirectPort here = DirectPort.open(settings(0), kit.system(), LEASE, counting);
        DirectPort there = open(0)) {
      there.receive(probe.ref()::tell);
      DirectConnection connection = here.connect(THERE, here.hostOf(ADDRESS), there.access());
      sendFirst(connection, probe);
      int before = attempts.get();

      untilAsserted(() -> {
        connection.reconnect(); // does nothing while the connection is young
        assertThat(attempts).hasValueGreaterThan(before);
      });
      untilAsserted(() -> assertThat(connection.send(envelope(2))).isTrue());
      probe.fishForMessage(
          Duration.ofSeconds(30),
          arrived ->
              arrived.equals(envelope(2))
                  ? FishingOutcomes.complete()
                  : FishingOutcomes.continueAndIgnore());
    }
  }

  @Test
  void a_connection_takes_nothing_before_the_node_has_answered_on_it() throws IOException {
    try (DirectPort here = open(0);
        ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      DirectConnection connection =
          here.connect(THERE, here.hostOf(ADDRESS), new DirectAccess(proxy.getLocalPort(), 7));
      try (Socket echoing = proxy.accept()) {
        echoing.getOutputStream().write(echoing.getInputStream().readNBytes(12));
        assertThat(echoing.getInputStream().read()).isEqualTo(-1);
      }
      try (Socket node = proxy.accept()) {
        assertThat(node.getInputStream().readNBytes(12))
            .asHexString()
            .isEqualTo("000000084000000000000007");
        assertThat(connection.send(envelope(0))).isFalse();

        node.getOutputStream().write(HexFormat.of().parseHex("bffffffffffffff8"));
        untilAsserted(() -> assertThat(connection.send(envelope(0))).isTrue());
      }
    }
  }

  @Test
  void a_connection_takes_nothing_before_its_address_is_noted() throws IOException {
    try (DirectPort here = open(0);
        ServerSocket there = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      PeerHost host = here.hostOf(ADDRESS);
      DirectConnection connection =
          here.connect(THERE, host, new DirectAccess(there.getLocalPort(), 7));
      try (Socket node = there.accept()) {
        assertThat(node.getInputStream().readNBytes(12)).hasSize(12);

        synchronized (host) {
          node.getOutputStream().write(HexFormat.of().parseHex("bffffffffffffff8"));
          untilAsserted(() -> assertThat(blocksAThread(host)).isTrue());

          assertThat(connection.send(envelope(0))).isFalse();
          assertThat(connection.present()).isEmpty();
        }
        untilAsserted(() -> assertThat(connection.send(envelope(0))).isTrue());
      }
    }
  }

  private static boolean blocksAThread(Object lock) {
    return Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, 0))
        .map(ThreadInfo::getLockInfo)
        .anyMatch(it -> it != null && it.getIdentityHashCode() == System.identityHashCode(lock));
  }

  @Test
  void who_has_not_met_the_node_is_cut_off_and_not_heard() throws IOException {
    TestProbe<Envelope> probe = kit.createTestProbe(Envelope.class);
    try (DirectPort there = open(0);
        Socket stranger = new Socket(InetAddress.getLoopbackAddress(), there.access().port())) {
      there.receive(probe.ref()::tell);
      say(stranger, there.access().token() + 1);

      assertThat(stranger.getInputStream().read()).isEqualTo(-1);
      probe.expectNoMessage(Duration.ZERO);
    }
  }

  /** Says a token and an empty message, in one write: the other side may close after the token. */
  private static void say(Socket connection, long token) throws IOException {
    DataOutputStream out =
        new DataOutputStream(new BufferedOutputStream(connection.getOutputStream()));
    out.writeInt(Long.BYTES);
    out.writeLong(token);
    out.writeInt(0);
    out.flush();
  }

  @Test
  void a_port_that_is_taken_is_named_with_the_way_out() {
    try (DirectPort there = open(0)) {
      int taken = there.access().port();

      assertThatThrownBy(() -> open(taken))
          .isInstanceOf(TroupeConfigurationException.class)
          .hasMessageContaining("troupe.gateway.direct")
          .hasMessageContaining(":" + taken)
          .hasMessageContaining("Choose another port");
    }
  }

  @Test
  void connections_are_encrypted_if_those_of_artery_are(@TempDir Path directory)
      throws IOException, InterruptedException {
    Path keys = directory.resolve("keys.p12");
    makeKeys(keys);
    kit.shutdownTestKit();
    kit = ActorTestKit.create(tls(keys));

    assertThatEnvelopesArriveInOrder();
    a_node_is_reached_where_its_hello_came_from_although_its_name_does_not_resolve_there();
    TestProbe<Envelope> probe = kit.createTestProbe(Envelope.class);
    try (DirectPort there = open(0);
        Socket plain = new Socket(InetAddress.getLoopbackAddress(), there.access().port())) {
      there.receive(probe.ref()::tell);
      say(plain, there.access().token());

      plain.getInputStream().readAllBytes(); // until it is closed
      probe.expectNoMessage(Duration.ZERO);
    }
  }

  static void makeKeys(Path file) throws IOException, InterruptedException {
    Process keytool =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-alias",
                "node",
                "-keyalg",
                "EC",
                "-dname",
                "CN=node",
                "-storetype",
                "PKCS12",
                "-storepass",
                "changeit",
                "-keystore",
                file.toString())
            .inheritIO()
            .start();
    assertThat(keytool.waitFor()).isZero();
  }

  static Config tls(Path keys) {
    return ConfigFactory.parseString(
            """
            pekko.remote.artery {
              transport = tls-tcp
              ssl.config-ssl-engine {
                key-store = "%1$s"
                key-store-password = changeit
                key-password = changeit
                trust-store = "%1$s"
                trust-store-password = changeit
                hostname-verification = off
              }
            }
            """
                .formatted(keys))
        .withFallback(ConfigFactory.load());
  }
}
