package io.troupe.compatibility.host;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import io.troupe.actors.Troupe;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.app.http.HttpSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Gives bad values to each key below {@code troupe}, of all modules' {@code reference.conf}. */
class EveryKeyTest {
  private static final Config DEFAULTS = ConfigFactory.defaultReference();
  private static final Config KEYS = DEFAULTS.withOnlyPath("troupe");

  /** Names, paths and secrets, for which any word is right. */
  private static final Set<String> TAKE_ANY_WORD =
      Set.of(
          "troupe.node-id",
          "troupe.data-dir",
          "troupe.app.http.host",
          "troupe.management.allowed-hosts",
          "troupe.management.locations",
          "troupe.management.tls.key-store-password",
          "troupe.management.tls.trust-store-password",
          "troupe.management.tls.client-names",
          "troupe.persistence.leveldb.journal.dir",
          "troupe.persistence.leveldb.snapshot-store.dir",
          "troupe.s3.region",
          "troupe.s3.kms-key-id",
          "troupe.s3.access-key-id",
          "troupe.s3.secret-access-key",
          "troupe.sharding.rack",
          "troupe.sharding.scratch-dir",
          "troupe.sharding.founding-nodes",
          "troupe.sharding.backup.target",
          "troupe.sharding.switch.on-pekko",
          "troupe.sharding.switch.on-troupe",
          "troupe.sharding.entities.under-lease",
          "troupe.sharding.entities.quick-takeover");

  /** Every release has run with any number here, so that one below zero only gets a warning. */
  private static final Set<String> TAKE_ANY_NUMBER =
      Set.of(
          "troupe.sharding.entities.max-held-messages",
          "troupe.sharding.entities.max-held-time",
          "troupe.sharding.entities.stop-timeout",
          "troupe.sharding.hold-timeout",
          "troupe.sharding.query.refresh-interval");

  @Test
  void the_defaults_of_all_modules_are_accepted() {
    assertThat(KEYS.getObject("troupe").keySet())
        .contains("raft", "persistence", "sharding", "management", "s3", "app");
    assertThat(refusalOf("")).isEmpty();
  }

  @Test
  void a_value_of_another_type_is_refused() {
    assertThat(faults(keys(), "[{a = 1}]")).isEmpty();
  }

  @Test
  void a_word_without_meaning_is_refused() {
    assertThat(faults(keys().filter(it -> !TAKE_ANY_WORD.contains(it.getKey())), "banana"))
        .isEmpty();
  }

  @Test
  void a_negative_number_time_or_size_is_refused() {
    Pattern amount = Pattern.compile("\\d+(\\.\\d+)? ?[a-zA-Z]*");
    Stream<Map.Entry<String, ConfigValue>> amounts =
        keys()
            .filter(it -> amount.matcher(it.getValue().unwrapped().toString()).matches())
            .filter(it -> !it.getKey().endsWith(".throughput")) // Pekko allows any
            .filter(it -> !TAKE_ANY_NUMBER.contains(it.getKey()));

    assertThat(faults(amounts, "-1")).isEmpty();
  }

  @Test
  void unusual_values_that_pekko_gives_a_meaning_are_accepted() {
    assertThat(
            Stream.of(
                    "troupe.io-dispatcher.throughput = -1",
                    "troupe.sharding.journal.plugin-dispatcher = \"\"",
                    "troupe.sharding.journal.circuit-breaker.call-timeout = 0s")
                .flatMap(setting -> refusalOf(setting).stream()))
        .isEmpty();
  }

  @Test
  void a_lease_whose_timeout_is_too_short_for_its_heartbeats_is_refused() {
    assertThat(refusalOf("troupe.sharding.lease.heartbeat-timeout = 4s").orElseThrow())
        .contains("troupe.sharding.lease.heartbeat-timeout", "heartbeat-interval");
  }

  private static Stream<Map.Entry<String, ConfigValue>> keys() {
    return KEYS.entrySet().stream().sorted(Map.Entry.comparingByKey());
  }

  /** Returns the keys that accept the value, or whose refusal does not name them. */
  private static List<String> faults(Stream<Map.Entry<String, ConfigValue>> keys, String value) {
    return keys.map(Map.Entry::getKey)
        .flatMap(key -> {
          String answer = refusalOf(key + " = " + value).orElse("accepted");
          // A key of a group is named as in "in troupe.sharding.raft: troupe.raft.leases".
          boolean isNamed =
              answer.contains(key) || answer.replace(": troupe.raft.", ".").contains(key);
          return isNamed ? Stream.empty() : Stream.of(key + ": " + answer);
        })
        .toList();
  }

  private static Optional<String> refusalOf(String setting) {
    Config config = ConfigFactory.parseString(setting).withFallback(DEFAULTS);
    try {
      Troupe.check("service", config);
    } catch (TroupeConfigurationException refused) {
      return Optional.of(refused.toString());
    }
    try {
      HttpSettings.from(config); // the demo node is an application, and checks its own keys
      return Optional.empty();
    } catch (ConfigException refused) {
      return Optional.of(refused.toString());
    }
  }
}
