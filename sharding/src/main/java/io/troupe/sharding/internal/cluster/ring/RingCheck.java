package io.troupe.sharding.internal.cluster.ring;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import io.troupe.actors.spi.ConfigLists;
import io.troupe.protocols.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks the {@link RingSettings} before the store starts. */
public final class RingCheck {
  private static final Set<String> KEYS_OF_FOUNDER = Set.of("node", "weight", "rack");
  private static final String DECIDER = "pekko.management.cluster.bootstrap.join-decider.class";
  private static final String DECIDER_OF_TROUPE = "io.troupe.sharding.spi.TroupeJoinDecider";

  private RingCheck() {}

  /**
   * Returns the warnings.
   *
   * @param isStoreUsed whether the node is certain to need founding nodes
   * @throws io.troupe.actors.TroupeConfigurationException naming the key and the fix
   */
  public static List<String> run(Config config, boolean isStoreUsed) {
    boolean needsFounders =
        isStoreUsed
            && !config.getString("troupe.node-id").isEmpty()
            && !config
                .getString("pekko.actor.provider")
                .matches("local|.*[.]LocalActorRefProvider");
    // Without a network, any node stands in for founding nodes that are not named.
    LocalNode.Joined any =
        new LocalNode.Joined(new NodeId("any"), LocalNode.Role.HOLDER, Optional.empty());
    RingSettings settings = RingSettings.read(config, any, needsFounders);
    List<String> warnings = new ArrayList<>();
    String replicas = "troupe.sharding.replicas = " + settings.replicas();
    boolean hasPeers =
        settings.members().size() > 1
            || (config.hasPath(RingSettings.SEED_NODES)
                && config.getList(RingSettings.SEED_NODES).size() > 1);
    if (settings.replicas() == 2 || (settings.replicas() == 1 && hasPeers)) {
      warnings.add(
          replicas
              + ": shards stop when one of their nodes does. Use 3 or 5 when you bootstrap a"
              + " cluster");
    } else if (settings.replicas() % 2 == 0) {
      warnings.add(
          replicas
              + " survive no more failures than one replica less. Use an odd number when you"
              + " bootstrap a cluster");
    }
    for (Object entry : ConfigLists.values(config, RingSettings.KEY)) {
      if (entry instanceof ConfigObject founder && !KEYS_OF_FOUNDER.containsAll(founder.keySet())) {
        warnings.add(
            RingSettings.KEY
                + ": of "
                + founder.unwrapped()
                + " only node, weight and rack are read. Correct the other keys");
      }
    }
    ofBootstrap(config, settings.members().size()).ifPresent(warnings::add);
    return warnings;
  }

  /** Pekko's own decider counts contact points, and knows nothing of the store's majority. */
  private static Optional<String> ofBootstrap(Config config, int founders) {
    return founders > 1
            && config.hasPath(DECIDER)
            && config.getList(RingSettings.SEED_NODES).isEmpty()
            && !config.getString(DECIDER).equals(DECIDER_OF_TROUPE)
        ? Optional.of(
            "After a restart, Cluster Bootstrap may wait for nodes that the store can do without, or form a second Pekko Cluster. Set %s = %s on all nodes"
                .formatted(DECIDER, DECIDER_OF_TROUPE))
        : Optional.empty();
  }
}
