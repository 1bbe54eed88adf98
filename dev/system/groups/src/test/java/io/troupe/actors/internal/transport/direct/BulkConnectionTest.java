package io.troupe.actors.internal.transport.direct;

import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.internal.wire.BulkChunk;
import io.troupe.actors.internal.wire.DirectAccess;
import io.troupe.actors.internal.wire.Envelope;
import io.troupe.actors.internal.wire.SharedRound;
import io.troupe.actors.internal.wire.gateway.WireSerializer;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.NodeId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes' ports in one process, or one port and a socket of the test. */
@Timeout(60)
@Tag("ci")
class BulkConnectionTest {
  private static final String ADDRESS = "pekko://test@127.0.0.1:1";
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final NodeId HERE = new NodeId("here");
  private static final NodeId THERE = new NodeId("there");

  private ActorTestKit kit = ActorTestKit.create(ConfigFactory.load());

  @AfterEach
  void shutDown() {
    kit.shutdownTestKit();
  }

  @Test
  void large_chunks_arrive_in_order_on_a_thread_of_their_own_and_are_confirmed() {
    TestProbe<Envelope> arrived = kit.createTestProbe(Envelope.class);
    TestProbe<String> told = kit.createTestProbe(String.class);
    Set<String> readers = ConcurrentHashMap.newKeySet();
    try (DirectPort here = open();
        DirectPort there = open()) {
      there.receiveBulk(envelope -> {
        readers.add(Thread.currentThread().getName());
        arrived.ref().tell(envelope);
      });
      BulkConnection connection = here.connectForBulk(THERE, here.hostOf(ADDRESS), there.access());
      connection.send(envelope(0, 0), () -> {}, () -> {});
      untilAsserted(() -> assertThat(connection.isOpen()).isTrue());

      List<Envelope> sent =
          IntStream.of(1_000_000, 1, 70_000, 1_000_000)
              .mapToObj(bytes -> envelope(1, bytes))
              .toList();
      sent.forEach(envelope -> send(connection, envelope, told));

      Envelope first = arrived.receiveMessage(PATIENCE);
      first = first.equals(envelope(0, 0)) ? arrived.receiveMessage(PATIENCE) : first;
      assertThat(first).isEqualTo(sent.getFirst());
      assertThat(arrived.receiveSeveralMessages(3, PATIENCE)).isEqualTo(sent.subList(1, 4));
      assertThat(told.receiveSeveralMessages(4, PATIENCE)).containsOnly("arrived");
      assertThat(readers).allMatch(name -> name.startsWith("troupe-bulk"));
    }
  }

  @Test
  void the_connection_is_encrypted_if_those_of_artery_are(@TempDir Path directory)
      throws IOException, InterruptedException {
    Path keys = directory.resolve("keys.p12");
    DirectPortTest.makeKeys(keys);
    kit.shutdownTestKit();
    kit = ActorTestKit.create(DirectPortTest.tls(keys));

    large_chunks_arrive_in_order_on_a_thread_of_their_own_and_are_confirmed();

    try (DirectPort there = open();
        Socket plain = sayToken(there, there.access().token())) {
      assertThat(plain.getInputStream().readAllBytes()).isNotEqualTo(answerOf(there));
    }
  }

  @Test
  void who_has_not_met_the_node_is_cut_off() throws IOException {
    try (DirectPort there = open();
        Socket stranger = sayToken(there, there.access().token() + 1)) {
      assertThat(stranger.getInputStream().read()).isEqualTo(-1);
    }
  }

  @Test
  void a_damaged_chunk_is_not_delivered_and_ends_the_connection() throws IOException {
    TestProbe<Envelope> arrived = kit.createTestProbe(Envelope.class);
    try (DirectPort there = open();
        Socket node = sayToken(there, there.access().token())) {
      there.receiveBulk(arrived.ref()::tell);
      assertThat(node.getInputStream().readNBytes(Long.BYTES)).isEqualTo(answerOf(there));
      byte[] frame = frameOf(envelope(1, 100));
      node.getOutputStream().write(frame);
      assertThat(node.getInputStream().read()).isEqualTo(1);
      arrived.expectMessage(PATIENCE, envelope(1, 100));

      frame[frame.length / 2] ^= 1;
      node.getOutputStream().write(frame);

      assertThat(node.getInputStream().read()).isEqualTo(-1);
      arrived.expectNoMessage(Duration.ZERO);
    }
  }

  @Test
  void a_length_beyond_a_mebibyte_ends_the_connection() throws IOException {
    try (DirectPort there = open();
        Socket node = sayToken(there, there.access().token())) {
      assertThat(node.getInputStream().readNBytes(Long.BYTES)).isEqualTo(answerOf(there));

      node.getOutputStream().write(HexFormat.of().parseHex("0010000100000000"));

      assertThat(node.getInputStream().read()).isEqualTo(-1);
    }
  }

  @Test
  void a_node_that_confirms_nothing_is_given_up_and_chunks_take_the_other_way() throws IOException {
    TestProbe<String> told = kit.createTestProbe(String.class);
    try (DirectPort here = open();
        ServerSocket there = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      BulkConnection connection =
          here.connectForBulk(
              THERE, here.hostOf(ADDRESS), new DirectAccess(there.getLocalPort(), 7));
      send(connection, envelope(0, 0), told);
      try (Socket silent = there.accept()) {
        assertThat(silent.getInputStream().readNBytes(12))
            .asHexString()
            .isEqualTo("000000086000000000000007");
        told.expectMessage(PATIENCE, "other way"); // as the token is not answered
        silent.getOutputStream().write(HexFormat.of().parseHex("9ffffffffffffff8"));
        untilAsserted(() -> assertThat(connection.isOpen()).isTrue());

        send(connection, envelope(1, 100), told);

        assertThat(silent.getInputStream().readAllBytes()).isEqualTo(frameOf(envelope(1, 100)));
      }
      untilAsserted(() -> assertThat(connection.isOpen()).isFalse());
      send(connection, envelope(2, 100), told);
      told.expectMessage(PATIENCE, "other way");
    }
  }

  private DirectPort open() {
    return DirectPort.open(DirectPortTest.settings(0), kit.system(), Duration.ofMillis(600));
  }

  private static void send(BulkConnection connection, Envelope envelope, TestProbe<String> told) {
    connection.send(envelope, () -> told.ref().tell("arrived"), () -> told.ref().tell("other way"));
  }

  private static Envelope envelope(long call, int size) {
    byte[] bytes = new byte[size];
    new Random(size).nextBytes(bytes);
    BulkChunk chunk = new BulkChunk(call, BulkChunk.Kind.ANSWER, "", size, 0, Bytes.wrap(bytes));
    return new Envelope(HERE, 1, THERE, List.of(chunk), Optional.empty(), 8, SharedRound.NONE);
  }

  private static byte[] frameOf(Envelope envelope) {
    byte[] bytes = new WireSerializer().toBinary(envelope);
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return ByteBuffer.allocate(8 + bytes.length)
        .putInt(bytes.length)
        .putInt((int) crc.getValue())
        .put(bytes)
        .array();
  }

  private static Socket sayToken(DirectPort port, long token) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port.access().port());
    socket
        .getOutputStream()
        .write(ByteBuffer.allocate(12).putInt(Long.BYTES).putLong(token ^ (3L << 61)).array());
    return socket;
  }

  private static byte[] answerOf(DirectPort port) {
    return ByteBuffer.allocate(Long.BYTES).putLong(~(port.access().token() ^ (3L << 61))).array();
  }
}
