package io.troupe.management;

import static io.troupe.testkit.multijvm.Waiting.until;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.management.internal.node.ManagementNode;
import io.troupe.rig.Rig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class SlowConnectionsTest {
  private static final String GET = "GET /troupe/groups HTTP/1.1\r\nHost: localhost\r\n";

  /** Idle; in its headers; in its body; idle after a request. */
  private static final List<String> BEGINNINGS =
      List.of("", GET, GET + "Content-Length: 1000\r\n\r\n{", GET + "\r\n");

  @Test
  void clients_are_served_beside_more_slow_connections_than_the_limit() throws IOException {
    try (PlainApplication own =
        new PlainApplication("troupe.management { server = on, max-connections = 16 }")) {
      ManagementClient node = new ManagementClient(own.system());
      openSlowConnections(node, 100, 16, () -> {});
    }
  }

  /** Needs {@code ulimit -n} above 11,000. */
  @Test
  @Tag("soak")
  void clients_and_entities_go_on_beside_ten_thousand_slow_connections() throws IOException {
    try (Rig own = ManagedStores.alone("").start()) {
      ManagementClient node = new ManagementClient(own.system());

      openSlowConnections(node, 10_000, 512, () -> Notes.add(node, "busy", "one"));

      assertThat(
              node.get("/troupe/entity?persistence-id=busy").json().get("lastSequenceNr").asInt())
          .isEqualTo(20);
    }
  }

  @Test
  void a_request_or_body_that_never_ends_is_ended() {
    String limits = "troupe.management { server = on, idle-timeout = 1 s, body-timeout = 100 ms }";
    try (PlainApplication own = new PlainApplication(limits)) {
      ManagementClient node = new ManagementClient(own.system());
      assertThat(answerOrNothing(node, GET)).isEmpty();
      // On a busy machine the idle timeout may come first.
      until(
          "a request times out",
          () -> answerOrNothing(node, BEGINNINGS.get(2)),
          it -> it.startsWith("HTTP/1.1 408"));
      until("all connections are closed", () -> connectionCount(node), count -> count == 0);
    }
  }

  /** Asks on a new connection, and runs the work, twenty times on the way. */
  private static void openSlowConnections(
      ManagementClient node, int count, int limit, Runnable work) throws IOException {
    List<Socket> slow = new ArrayList<>();
    try {
      while (slow.size() < count) {
        Socket socket = node.connect();
        slow.add(socket);
        socket.getOutputStream().write(BEGINNINGS.get(slow.size() % 4).getBytes(US_ASCII));
        if (slow.size() % (count / 20) == 0) {
          assertThat(node.raw(GET + "Connection: close\r\n\r\n")).startsWith("HTTP/1.1 200");
          assertThat(connectionCount(node)).isLessThanOrEqualTo(limit);
          work.run();
        }
      }
      for (Socket early : slow.subList(0, count - 2 * limit)) {
        assertThat(isClosed(early)).isTrue();
      }
    } finally {
      for (Socket socket : slow) {
        socket.close();
      }
    }
  }

  private static int connectionCount(ManagementClient node) {
    return ManagementNode.get(node.system())
        .port()
        .binding()
        .toCompletableFuture()
        .join()
        .orElseThrow()
        .connectionCount();
  }

  /** Fails if the connection neither ends nor is reset. */
  private static String answerOrNothing(ManagementClient node, String request) {
    try {
      return node.raw(request);
    } catch (SocketException reset) {
      return "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits for the end of a connection, and fails if none comes. */
  private static boolean isClosed(Socket socket) throws IOException {
    try {
      socket.getInputStream().readAllBytes();
      return socket.getInputStream().read() == -1;
    } catch (SocketException reset) {
      return true;
    }
  }
}
