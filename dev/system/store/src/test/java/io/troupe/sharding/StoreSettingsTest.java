package io.troupe.sharding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Troupe;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.sharding.internal.cluster.downing.ProviderRisk;
import io.troupe.sharding.internal.node.StoreModule;
import io.troupe.sharding.spi.TroupeDowningProvider;
import java.nio.file.Path;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings below {@code troupe.sharding} are checked with those of the node. */
@Tag("ci")
class StoreSettingsTest {
  private static final String GOOD =
      """
      pekko.actor.provider = cluster
      pekko.remote.artery.canonical.hostname = 127.0.0.1
      pekko.persistence.journal.plugin = troupe.sharding.journal
      troupe { node-id = a, sharding.founding-nodes = [a, b, c] }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          shards = 10                              | try 11
          replicas = 0                             | from 1 to 7
          founding-nodes = [a, a]                  | names a node twice
          founding-nodes = []                      | is empty, and so is pekko.cluster.seed-nodes
          founding-nodes = "a,b/c"                 | use 1 to 64 letters
          founding-nodes = [{ weight = 2 }]        | node
          founding-nodes = [{ node = a, rack = "x y" }] | rack "x y"
          rack = "eu west"                         | use 1 to 64 letters
          hold-timeout = soon                      | duration
          down-after = 1s                          | from 3 s to 1 h
          max-object-bytes = 1                     | from 64 KiB to 1 GiB
          state.refill = maybe                     | use on or off
          entities.max-held-messages = many        | use a whole number
          entities.refuse-hopeless-asks = maybe    | use on or off
          entities.stop-timeout = soon             | duration
          query.refresh-interval = often           | duration
          backup.interval = 1ms                    | from 1 s to 36500 days
          backup.max-rate = 1                      | 64 KiB or more
          raft { heartbeat-interval = 1s }         | at least 3 times
          """)
  void a_wrong_value_is_refused_with_its_key_and_the_fix(String line, String words) {
    assertRefused(
        "troupe.sharding." + line,
        "troupe.sharding." + line.substring(0, line.indexOf(' ')),
        words);
  }

  @ParameterizedTest
  @CsvSource({
    "journal.plugin = troupe.sharding.jornal, write troupe.sharding.journal",
    "snapshot-store.plugin = troupe.sharding.journal, write troupe.sharding.snapshot-store",
    "state.plugin = troupe.sharding.state, write troupe.sharding.durable-state"
  })
  void a_plugin_that_troupe_does_not_have_is_refused(String line, String fix) {
    assertRefused("pekko.persistence." + line, "pekko.persistence." + line, fix);
  }

  @Test
  void downing_after_less_than_two_leases_is_refused() {
    assertRefused(
        """
        pekko.cluster.downing-provider-class = io.troupe.sharding.spi.TroupeDowningProvider
        troupe.gateway.lease = 6s
        """,
        "troupe.sharding.down-after",
        "twice troupe.gateway.lease, 12000 ms");
  }

  @Test
  void a_refused_node_has_written_nothing(@TempDir Path directory) {
    Config config =
        config(
            "pekko.actor.provider = local, troupe { data-dir = \"%s\", sharding.shards = 10 }"
                .formatted(directory));

    assertThatExceptionOfType(TroupeConfigurationException.class)
        .isThrownBy(() -> ActorSystem.create(Behaviors.empty(), "refused", config));
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void an_application_that_does_not_use_the_store_needs_no_founding_nodes() {
    Config config =
        config("pekko.persistence.journal.plugin = \"\", troupe.sharding.founding-nodes = []");

    assertThatNoException().isThrownBy(() -> Troupe.check("bank", config));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          replicas = 1                             | shards stop when one of their nodes does
          replicas = 2                             | shards stop when one of their nodes does
          replicas = 4                             | odd number
          hold-timeout = 0                         | writes fail whenever a leader changes
          entities.max-held-time = 30              | messages are dropped
          entities.max-held-messages = 0           | are dropped
          founding-nodes = "{node=a, wieght=2},b"  | only node, weight and rack
          """)
  void a_value_that_hardly_anybody_means_is_warned_of(String line, String words) {
    assertThat(new StoreModule().check(config("troupe.sharding." + line)))
        .singleElement()
        .asString()
        .contains("troupe.sharding." + line.substring(0, line.indexOf(' ')), words);
  }

  @ParameterizedTest
  @CsvSource({
    "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider, may end nodes that the store needs",
    "'', singletons do not fail over"
  })
  void another_downing_provider_is_told_what_it_risks(String provider, String risk) {
    assertThat(
            ProviderRisk.of(config("pekko.cluster.downing-provider-class = \"" + provider + "\""))
                .orElseThrow())
        .contains(risk, TroupeDowningProvider.class.getName());
  }

  @ParameterizedTest
  @CsvSource({"LowestAddressJoinDecider, 1", "io.troupe.sharding.spi.TroupeJoinDecider, 0"})
  void cluster_bootstrap_is_warned_of_unless_the_store_decides(String decider, int warnings) {
    Config config = config("pekko.management.cluster.bootstrap.join-decider.class = " + decider);

    assertThat(new StoreModule().check(config))
        .hasSize(warnings)
        .allMatch(warning -> warning.contains("TroupeJoinDecider"));
  }

  @ParameterizedTest
  @CsvSource({
    "troupe.sharding.may-found, troupe.sharding.bootstrap = command",
    "troupe.sharding.may-found-until, troupe.sharding.bootstrap = command",
    "troupe.sharding.await-restore, troupe.sharding.bootstrap = command",
    "troupe.raft.begin-groups, troupe init",
    "troupe.management.doctor.production, has a server"
  })
  void a_key_that_is_gone_is_refused_with_its_replacement(String key, String replacement) {
    assertRefused(key + " = on", key, "remove it", replacement);
  }

  private static void assertRefused(String line, String... parts) {
    assertThatExceptionOfType(TroupeConfigurationException.class)
        .isThrownBy(() -> Troupe.check("bank", config(line)))
        .satisfies(
            refusal -> assertThat(refusal.getMessage()).contains(parts).hasSizeLessThan(400));
  }

  private static Config config(String line) {
    return ConfigFactory.parseString(GOOD + line)
        .withFallback(ConfigFactory.defaultReference())
        .resolve();
  }
}
