package io.troupe.bench.entity;

import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Leaders;
import io.troupe.bench.driver.Nodes;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.typed.Cluster;

/** Those who run entities, each with the settings of its documentation. */
enum ShardingContestant {
  TROUPE(
      "Troupe",
      """
      pekko.persistence.journal.plugin = troupe.sharding.journal
      """) {
    @Override
    ClusterSharding sharding(ActorSystem<?> system) {
      return ReplicatedSharding.get(system);
    }

    @Override
    boolean isReady(ActorSystem<?> system) {
      return ShardingAdmin.get(system).readiness().isYes();
    }

    @Override
    boolean areShardsSpread(ActorSystem<?> system) {
      return Leaders.areSpread(ShardingAdmin.get(system).status().toCompletableFuture().join());
    }
  },

  /** The journal keeps nothing, so that no database's time is counted. */
  PEKKO(
      "Cluster Sharding",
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

    @Override
    boolean isReady(ActorSystem<?> system) {
      return Cluster.get(system).selfMember().status().equals(MemberStatus.up());
    }

    // A rebalance takes minutes, and no deployment waits for it.
    @Override
    boolean areShardsSpread(ActorSystem<?> system) {
      return StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false)
              .filter(member -> member.status().equals(MemberStatus.up()))
              .count()
          == ClusterSpec.NODES;
    }
  };

  /** The role of nodes that run entities; the client has none. */
  static final String ROLE = "host";

  private final String title;
  private final String settings;

  ShardingContestant(String title, String settings) {
    this.title = title;
    this.settings = settings;
  }

  String title() {
    return title;
  }

  abstract ClusterSharding sharding(ActorSystem<?> system);

  /** Returns what the node's readiness probe would say. */
  abstract boolean isReady(ActorSystem<?> system);

  /** Returns whether all nodes have their share of the shards, or are about to get it. */
  abstract boolean areShardsSpread(ActorSystem<?> system);

  /**
   * Starts a node with tallies in this JVM.
   *
   * @param node its number in {@code spec}; the number after the last gives a client without shards
   */
  ActorSystem<Void> start(ClusterSpec spec, int node) {
    return start(spec, node, "");
  }

  /** Does the same with further settings, in HOCON. */
  ActorSystem<Void> start(ClusterSpec spec, int node, String more) {
    boolean isClient = node == spec.ports().size();
    String own =
        """
        pekko.actor {
          provider = cluster
          serializers.tally = "%s"
          serialization-bindings { "%s" = tally, "%s" = tally, "%s" = tally }
        }
        pekko.cluster { seed-nodes = %s, roles = [%s] }
        troupe.data-dir = "%s"
        """
            .formatted(
                TallySerializer.class.getName(),
                Tally.Count.class.getName(),
                Tally.Counted.class.getName(),
                Tally.Answer.class.getName(),
                spec.addresses("tally"),
                isClient ? "client" : ROLE,
                spec.directory());
    ActorSystem<Void> system =
        Nodes.start("tally", isClient ? 0 : spec.ports().get(node), own + settings + more);
    var tallies =
        Entity.of(Tally.TYPE, context -> new Tally(context.getEntityId(), node)).withRole(ROLE);
    sharding(system).init(tallies);
    return system;
  }
}
