package io.troupe.bench.entity;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.ReplicatedSharding;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;

/** Those who run entities, each with the settings of its documentation. */
enum ShardingContestant {
  TROUPE(
      """
      pekko.persistence.journal.plugin = troupe.sharding.journal
      """) {
    @Override
    ClusterSharding sharding(ActorSystem<?> system) {
      return ReplicatedSharding.get(system);
    }
  },

  /** The journal keeps nothing, so that no database's time is counted. */
  PEKKO(
      """
      pekko.persistence.journal.plugin = forgetful
      forgetful {
        class = io.troupe.bench.entity.ForgetfulJournal
        plugin-dispatcher = pekko.actor.default-dispatcher
        write-response-global-order = off
      }
      pekko.cluster.downing-provider-class = "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider"
      """) {
    @Override
    ClusterSharding sharding(ActorSystem<?> system) {
      return ClusterSharding.get(system);
    }
  };

  /** The role of nodes that run entities; the client has none. */
  static final String ROLE = "host";

  private final String settings;

  ShardingContestant(String settings) {
    this.settings = settings;
  }

  abstract ClusterSharding sharding(ActorSystem<?> system);

  /**
   * Returns a node's configuration.
   *
   * @param port 0 for the client
   * @param ports of the nodes that run entities
   */
  Config config(int port, List<Integer> ports, Path directory) {
    String seeds =
        ports.stream()
            .map(each -> "\"pekko://tally@127.0.0.1:" + each + "\"")
            .collect(Collectors.joining(", "));
    return ConfigFactory.parseString(
            """
            pekko {
              actor {
                provider = cluster
                serializers.tally = "%s"
                serialization-bindings { "%s" = tally, "%s" = tally, "%s" = tally }
              }
              remote.artery.canonical { hostname = "127.0.0.1", port = %d }
              cluster { seed-nodes = [%s], roles = [%s] }
              cluster.jmx.multi-mbeans-in-same-jvm = on
              loglevel = WARNING
            }
            troupe.data-dir = "%s"
            """
                .formatted(
                    TallySerializer.class.getName(),
                    Tally.Count.class.getName(),
                    Tally.Counted.class.getName(),
                    Tally.Answer.class.getName(),
                    port,
                    seeds,
                    port == 0 ? "client" : ROLE,
                    directory))
        .withFallback(ConfigFactory.parseString(settings))
        .withFallback(ConfigFactory.load());
  }
}
