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
  private static final String BOOTSTRAP = "pekko.management.cluster.bootstrap.";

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
              + ": shards stop when one of their nodes does. Use 3 or 5 when you found a store");
    } else if (settings.replicas() % 2 == 0) {
      warnings.add(
          replicas
              + " survive no more failures than one replica less. Use an odd number when you found"
              + " a store");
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

  /** Troupe cannot keep Cluster Bootstrap from forming a cluster; only its settings can. */
  private static Optional<String> ofBootstrap(Config config, int founders) {
    String required = BOOTSTRAP + "contact-point-discovery.required-contact-point-nr";
    String all = BOOTSTRAP + "contact-point-discovery.contact-with-all-contact-points";
    int majority = founders / 2 + 1;
    boolean mayForm =
        config.hasPath(required)
            && config.getList(RingSettings.SEED_NODES).isEmpty()
            && !isOff(config, BOOTSTRAP + "new-cluster-enabled");
    return mayForm && founders > 1 && (config.getInt(required) < majority || isOff(config, all))
        ? Optional.of(
            "Cluster Bootstrap may form a second Pekko Cluster while nodes of the store run. Set %s = %d, and keep %s on"
                .formatted(required, majority, all))
        : Optional.empty();
  }

  private static boolean isOff(Config config, String key) {
    return config.hasPath(key) && !config.getBoolean(key);
  }
}
