package io.troupe.sharding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.troupe.actors.TroupeConfigurationException;
import io.troupe.rig.Rig;
import io.troupe.rig.TlsKeys;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.internal.node.StoreNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes whose Artery uses TLS, with the settings of the manual. */
@Tag("full")
class TlsTest {
  @TempDir static Path keys;
  @TempDir Path directory;

  private static String settingsOfKeys;

  @BeforeAll
  static void makeKeys() throws IOException {
    settingsOfKeys = TlsKeys.create(keys, List.of());
    Files.writeString(keys.resolve("node.pem"), "-----BEGIN CERTIFICATE-----\n");
  }

  @Test
  void entities_answer_across_nodes_and_are_replicated() {
    assertEntitiesAnswer("");
  }

  @Test
  void a_running_node_takes_renewed_stores(@TempDir Path own) throws IOException {
    try (Rig cluster =
        Rig.of(2, directory)
            .settings(TlsKeys.create(own, List.of()))
            .onStart(Accounts::init)
            .start()) {
      cluster.kill("node-2");
      for (String store : List.of("node.p12", "ca.p12")) {
        Files.copy(keys.resolve(store), own.resolve(store), StandardCopyOption.REPLACE_EXISTING);
      }

      assertThat(Accounts.deposit(cluster.start("node-2"), "anna", 1)).isEqualTo(1);
    }
  }

  @Test
  @Tag("soak")
  void they_do_so_through_artery_alone() {
    assertEntitiesAnswer("troupe.gateway.direct.enabled = off");
  }

  /** A write needs both nodes, and one of the two calls for each account comes from afar. */
  private void assertEntitiesAnswer(String settings) {
    try (Rig cluster =
        Rig.of(2, directory).settings(tls("") + settings).onStart(Accounts::init).start()) {

      assertThat(Accounts.deposit(cluster.system("node-1"), "anna", 1)).isEqualTo(1);
      assertThat(Accounts.deposit(cluster.system("node-2"), "anna", 1)).isEqualTo(2);
      assertThat(
              StoreNode.get(cluster.system("node-1"))
                  .ring()
                  .placement()
                  .orElseThrow()
                  .isReplicated())
          .isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          key-store = "KEYS/none.p12"     | key-store = KEYS/none.p12: there is no such file
          key-store = "KEYS/node.pem"     | is no PKCS #12 or JKS file
          key-store = "KEYS/ca.p12"       | has no private key
          key-store-password = secret     | key-store-password does not open
          key-password = secret           | key-password does not open
          trust-store-password = secret   | trust-store-password does not open
          protocol = TLSv9                | TLS cannot be set up
          """)
  void keys_that_cannot_be_used_are_refused_before_a_file_is_written(String line, String words) {
    String settings = tls(line.replace("KEYS", keys.toString()));

    assertThatExceptionOfType(TroupeConfigurationException.class)
        .isThrownBy(() -> Rig.of(1, directory).settings(settings).start().close())
        .withMessageContainingAll("pekko.remote.artery.ssl", words.replace("KEYS", keys.toString()))
        .withMessageNotContaining("secret");
    assertThat(directory).isEmptyDirectory();
  }

  private static String tls(String line) {
    return settingsOfKeys
        + """
        troupe.sharding.shards = 2
        pekko.remote.artery.ssl.config-ssl-engine { %s }
        """
            .formatted(line);
  }
}
