package io.troupe.management;

import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.troupe.rig.NodeSettings;
import io.troupe.testkit.multijvm.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.management.javadsl.ManagementRouteProvider;
import org.apache.pekko.management.javadsl.ManagementRouteProviderSettings;
import org.apache.pekko.management.javadsl.PekkoManagement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Who serves the management port, and where. These applications have no store. */
@Tag("ci")
public class PortTest {
  private static final String PORT = "pekko.management.http.port";
  private static final String ON = "troupe.management.server = on\n";
  private static final String OTHER_ROUTES =
      "pekko.management.http.routes.other = \"io.troupe.management.PortTest$OtherRoutes\"\n";

  /** Like those of Cluster Bootstrap, these routes can be taken only once. */
  public static final class OtherRoutes implements ManagementRouteProvider {
    private final AtomicBoolean isTaken = new AtomicBoolean();

    @Override
    public Route routes(ManagementRouteProviderSettings settings) {
      assertThat(isTaken.getAndSet(true)).isFalse();
      return Directives.path("other", () -> Directives.complete("other"));
    }
  }

  @Test
  void a_taken_default_port_is_replaced_by_a_free_one_on_loopback() throws IOException {
    try (ServerSocket taken = takePort();
        PlainApplication application =
            new PlainApplication(withDefaultPort(taken.getLocalPort()))) {
      ManagementClient node = new ManagementClient(application.system());
      InetSocketAddress address = addressOf(node).orElseThrow();

      assertThat(address.getAddress().isLoopbackAddress()).isTrue();
      assertThat(address.getPort()).isNotEqualTo(taken.getLocalPort());
      until("the node is ready", () -> node.get("/ready"), it -> it.status() == 200);
      until("the status is known", () -> node.get("/troupe/status"), it -> it.status() != 503)
          .assertRefused(404, "/troupe/groups");
      assertThat(node.get("/troupe/groups").json()).isEmpty();
    }
  }

  @Test
  void a_taken_port_that_the_application_chose_is_not_replaced() throws IOException {
    try (ServerSocket taken = takePort();
        PlainApplication application =
            new PlainApplication(ON + PORT + " = " + taken.getLocalPort())) {
      ManagementClient node = new ManagementClient(application.system());
      assertThat(addressOf(node)).isEmpty();
      assertThat(node.system().getWhenTerminated()).isNotDone();
    }
  }

  @Test
  void an_application_that_starts_pekko_management_gets_the_port_and_the_guarded_routes() {
    int port = FreePorts.take(1).get(0);
    String http = "pekko.management.http { hostname = 127.0.0.1, base-path = ops, port = %d }";
    try (PlainApplication application = new PlainApplication(ON + http.formatted(port))) {
      ManagementClient node = new ManagementClient(application.system());
      assertThat(node.port()).isEqualTo(port);

      PekkoManagement.get(node.system()).start().toCompletableFuture().join();

      assertThat(addressOf(node)).isEmpty();
      until(
          "the node is ready",
          () -> ManagementClient.send(port, "GET", "/ops/ready", ""),
          it -> it.status() == 200);
      assertThat(ManagementClient.send(port, "GET", "/ops/troupe/jobs", "").status())
          .isEqualTo(200);
      ManagementClient.send(port, "GET", "/ops/troupe/jobs", "", "Forwarded", "for=192.0.2.7")
          .assertRefused(403, "troupe.management.token-file");
      ManagementClient.send(port, "GET", "/ops/troupe/jobs", "", "Origin", "http://evil.example")
          .assertRefused(403, "other origins");
    }
  }

  @Test
  void routes_of_other_libraries_are_left_to_the_application() {
    try (PlainApplication application =
        new PlainApplication(
            NodeSettings.PLUGINS
                + "troupe.sharding.shards = 2\n"
                + OTHER_ROUTES
                + "pekko.management.http.hostname = 127.0.0.1")) {
      ManagementClient node = new ManagementClient(application.system());
      assertThat(addressOf(node)).isEmpty();

      int port = PekkoManagement.get(node.system()).start().toCompletableFuture().join().getPort();

      assertThat(ManagementClient.send(port, "GET", "/other", "").body()).isEqualTo("other");
    }
  }

  @Test
  void troupes_server_guards_the_routes_of_other_libraries_and_obeys_an_explicit_read_only() {
    String token = "0123456789abcdef";
    String settings =
        """
        troupe.management { token = "%s" }
        pekko.management.http.route-providers-read-only = true
        """;
    try (PlainApplication application =
        new PlainApplication(ON + OTHER_ROUTES + settings.formatted(token))) {
      ManagementClient node = new ManagementClient(application.system());
      String[] bearer = {"Authorization", "Bearer " + token};

      assertThat(node.get("/other").body()).isEqualTo("other");
      node.post("/other", "").assertRefused(401, "Authorization: Bearer");
      node.get("/troupe/jobs").assertRefused(401, "Authorization: Bearer");
      assertThat(node.get("/troupe/jobs", bearer).status()).isEqualTo(200);
      ManagementClient.send(node.port(), "POST", "/troupe/nodes/a/drain", "", bearer)
          .assertRefused(403, "troupe.management.read-only = off");
    }
  }

  private static ServerSocket takePort() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
  }

  /** Stands for 7626, which other programs on this machine may use. */
  private static Config withDefaultPort(int port) {
    return ConfigFactory.parseString(ON)
        .withValue(
            PORT,
            ConfigValueFactory.fromAnyRef(port)
                .withOrigin(ConfigFactory.defaultReference().getValue(PORT).origin()));
  }

  private static Optional<InetSocketAddress> addressOf(ManagementClient node) {
    return TroupeManagement.get(node.system()).address().toCompletableFuture().join();
  }
}
