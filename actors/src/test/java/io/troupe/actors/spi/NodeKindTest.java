package io.troupe.actors.spi;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeKindTest {
  private static final String LAPTOP =
      """
      java.io.tmpdir = /scratch
      pekko.test.single-expect-default = 3s
      pekko.actor.provider = cluster
      pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 17355 }
      """;

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          troupe.data-dir = data/node-1                                   |
          troupe.data-dir = /scratch/junit-1                              |
          pekko.remote.artery.canonical.hostname = localhost              |
          pekko.remote.artery.canonical.hostname = "[::1]"                |
          pekko.management.http.hostname = "<hostname>"                   |
          pekko { actor.provider = local, remote.artery.canonical.hostname = a.example } |
          pekko.remote.artery.canonical { hostname = "<getHostAddress>", port = 0 }      |
          troupe.data-dir = /var/lib/bank                                 | troupe.data-dir
          troupe.data-dir = /scratched                                    | troupe.data-dir
          troupe.data-dir = "/scratch/../var"                             | troupe.data-dir
          pekko.remote.artery.canonical.hostname = a.example              | canonical.hostname
          pekko.remote.artery.canonical.hostname = "<getHostAddress>"     | canonical.hostname
          pekko.remote.artery.bind.hostname = "0.0.0.0"                   | bind.hostname
          pekko.management.http.hostname = a.example                      | http.hostname
          pekko.management.http.bind-hostname = "0.0.0.0"                 | http.bind-hostname
          troupe.node-id = a, pekko.remote.artery.canonical { hostname = a, port = 0 }  | canonical.hostname
          """)
  void one_setting_makes_a_server_and_is_named(String setting, String named) {
    NodeKind kind =
        NodeKind.of(
            ConfigFactory.parseString(setting)
                .withFallback(ConfigFactory.parseString(LAPTOP))
                .withFallback(ConfigFactory.defaultReference()));

    assertThat(kind.isServer()).as(kind.reason()).isEqualTo(named != null);
    assertThat(kind.reason()).contains(named == null ? "only on loopback" : named);
  }
}
