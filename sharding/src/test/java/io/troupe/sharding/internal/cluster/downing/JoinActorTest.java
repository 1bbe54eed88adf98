package io.troupe.sharding.internal.cluster.downing;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.Address;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JoinActorTest {
  /** Pekko's first seed node forms a second cluster if the others answer it too late. */
  @ParameterizedTest
  @CsvSource({
    "troupe.raft.begin-groups = off, true",
    "troupe.sharding.may-found = off, true",
    "troupe.sharding.may-found = on, false"
  })
  void an_empty_founder_leaves_its_joining_to_pekko_only_at_a_first_start(
      String setting, boolean isTakenOver, @TempDir Path empty) {
    Config founder =
        ConfigFactory.parseMap(
            Map.of(
                "troupe.node-id", "node-1",
                "troupe.data-dir", empty.toString(),
                "troupe.sharding.founding-nodes", List.of("node-1", "node-2", "node-3")));
    Config config = ConfigFactory.load(ConfigFactory.parseString(setting).withFallback(founder));

    assertThat(JoinActor.decidesFor(config, new Address("pekko", "bank", "127.0.0.1", 17355)))
        .isEqualTo(isTakenOver);
  }
}
