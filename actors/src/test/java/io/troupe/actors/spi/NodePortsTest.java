package io.troupe.actors.spi;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Troupe;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.testing.DirectoriesOnDisk;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The hosts and directories are only values: nothing is bound, called or written. */
class NodePortsTest {
  @TempDir(factory = DirectoriesOnDisk.class)
  Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          node.example; '';                        '';                     tls-tcp
          127.0.0.1;    bind.hostname = "0.0.0.0"; '';                     tls-tcp
          127.0.0.1;    '';                        data-dir = /var/lib/b;  tls-tcp
          node.example; transport = tls-tcp, ssl.config-ssl-engine.require-mutual-authentication = off; ''; authentication = on
          """)
  void a_server_that_strangers_can_join_is_refused_with_both_fixes(
      String host, String artery, String troupe, String fix) {
    assertThatThrownBy(() -> Troupe.check("test", config(host, artery, troupe)))
        .isInstanceOf(TroupeConfigurationException.class)
        .hasMessageContainingAll("is a server", fix, "troupe.private-network = on");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          127.0.0.1;    '';                  ''
          localhost;    '';                  ''
          [::1];        '';                  ''
          node.example; transport = tls-tcp; ''
          node.example; '';                  private-network = on
          node.example; '';                  node-id = ""
          """)
  void a_laptop_a_protected_server_and_a_system_without_a_node_pass(
      String host, String artery, String troupe) {
    assertThatCode(() -> Troupe.check("test", config(host, artery, troupe)))
        .doesNotThrowAnyException();
  }

  private Config config(String host, String artery, String troupe) {
    return ConfigFactory.parseString(
            """
            java.io.tmpdir = "%3$s"
            pekko.actor.provider = remote
            pekko.remote.artery { canonical.hostname = "%1$s", %2$s }
            troupe { node-id = node-1, data-dir = "%3$s", %4$s }
            """
                .formatted(host, artery, directory, troupe))
        .withFallback(ConfigFactory.defaultReference());
  }
}
