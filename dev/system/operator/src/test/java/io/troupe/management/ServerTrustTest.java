package io.troupe.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Troupe;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.testing.DirectoriesOnDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.apache.pekko.management.javadsl.PekkoManagement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes on loopback that are servers, as their data directory is not below their temporary one. */
@Tag("full")
class ServerTrustTest {
  private static final String NETWORK =
      """
      pekko.actor.provider = cluster
      pekko.remote.artery { canonical { hostname = 127.0.0.1, port = 0 }, bind.bind-timeout = 60 s }
      """;
  private static final String ROLE = "/troupe/role";

  @TempDir(factory = DirectoriesOnDisk.class)
  private Path directory;

  @Test
  void a_server_without_tls_refuses_to_start_and_writes_nothing() {
    assertThatThrownBy(() -> start(node() + NETWORK).close())
        .hasStackTraceContaining("transport = tls-tcp")
        .hasStackTraceContaining("troupe.private-network = on");

    assertThat(data()).doesNotExist();
  }

  @Test
  void a_server_in_a_private_network_starts_without_tls() {
    try (var server = start(node() + NETWORK + "troupe.private-network = on")) {
      assertThat(Troupe.get(server.system()).self()).isPresent();
    }
  }

  @Test
  void a_guest_without_tls_is_refused_when_it_first_uses_the_store() {
    assertThatThrownBy(
            () -> {
              String guest = server() + NETWORK + "troupe.sharding.founding-nodes = [node-1]";
              try (var front = start(guest)) {
                ShardingAdmin.get(front.system());
              }
            })
        .hasStackTraceContaining("troupe.private-network = on");
  }

  /** Taking the routes binds nothing. */
  @Test
  void pekko_management_gets_no_routes_for_a_port_beyond_loopback_without_tls() {
    String port = "troupe.management.server = off, pekko.management.http.hostname = \"0.0.0.0\"";
    try (var server = start(node() + port)) {
      assertThatThrownBy(() -> PekkoManagement.get(server.system()).getRoutes())
          .hasMessageContainingAll("HttpsConnectionContext", "troupe.private-network = on");
    }
  }

  @Test
  void an_actor_system_that_runs_no_node_needs_no_tls() {
    Troupe.check(
        "other", ConfigFactory.parseString(server() + NETWORK).withFallback(ConfigFactory.load()));
    try (var other = start(server() + NETWORK)) {
      assertThat(Troupe.get(other.system()).self()).isEmpty();
    }
    assertThat(data()).doesNotExist();
  }

  @Test
  void a_server_lets_in_only_the_token_of_its_data_directory_and_keeps_its_probes_open()
      throws IOException {
    String token;
    try (var server = start(node() + "troupe.persistence.file-access = group")) {
      ManagementClient client = new ManagementClient(server.system());

      client.get("/troupe/entity?type=T&id=1").assertRefused(401, "troupe jobs --token-file ");
      client.post("/troupe/erase", "{}").assertRefused(401, tokenFile().toRealPath().toString());
      token = Files.readString(tokenFile()).strip();
      assertThat(client.get(ROLE, bearer(token)).json().get("role").asText()).isEqualTo("change");
      assertThat(client.get("/ready").status()).isEqualTo(200);
      assertThat(client.get("/alive").status()).isEqualTo(200);
      assertThat(Files.getPosixFilePermissions(tokenFile()))
          .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }
    try (var restarted = start(node())) {
      assertThat(new ManagementClient(restarted.system()).get(ROLE, bearer(token)).status())
          .isEqualTo(200);
    }
    try (var own = start(node() + "troupe.management.token = 0123456789abcdef")) {
      assertThat(new ManagementClient(own.system()).get(ROLE, bearer(token)).status())
          .isEqualTo(401);
      assertThat(tokenFile()).doesNotExist();
    }
  }

  /** The settings win over the system property {@code java.io.tmpdir}. */
  private static PlainApplication start(String settings) {
    return PlainApplication.overSystemProperties(settings);
  }

  private static String[] bearer(String token) {
    return new String[] {"Authorization", "Bearer " + token};
  }

  private Path data() {
    return directory.resolve("data");
  }

  private Path tokenFile() {
    return data().resolve("management-token");
  }

  private String server() {
    return "java.io.tmpdir = \"%s\"\ntroupe.data-dir = \"%s\"\n"
        .formatted(directory.resolve("tmp"), data());
  }

  private String node() {
    return server() + "troupe.node-id = server\n";
  }
}
