package io.troupe.actors.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The hosts are only values: nothing is bound or called. */
class SecurityNoticeTest {
  @ParameterizedTest
  @CsvSource({
    "node.example, '', tls-tcp",
    "127.0.0.1, bind.hostname = \"0.0.0.0\", tls-tcp",
    "node.example, 'transport = tls-tcp, ssl.config-ssl-engine.require-mutual-authentication ="
        + " off', authentication = on"
  })
  void a_node_that_strangers_can_join_is_told_the_fix(String host, String artery, String fix) {
    assertThat(notice(host, artery).orElseThrow()).contains("can act as a node").endsWith(fix);
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.1, ''", "localhost, ''", "[::1], ''", "node.example, transport = tls-tcp"})
  void a_node_on_loopback_or_with_tls_gets_no_notice(String host, String artery) {
    assertThat(notice(host, artery)).isEmpty();
  }

  private static Optional<String> notice(String host, String artery) {
    Config config =
        ConfigFactory.parseString("pekko.remote.artery {" + artery + "}")
            .withFallback(ConfigFactory.defaultReference());
    return SecurityNotice.of(config, Optional.of(host), List.of(), Optional.empty());
  }
}
