package io.troupe.sharding.internal.cluster.bootstrap;

import com.typesafe.config.Config;
import io.troupe.actors.Troupe;
import io.troupe.actors.spi.ConfigLists;
import io.troupe.persistence.internal.settings.Section;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.StoreSettings;
import io.troupe.sharding.internal.base.SwitchSettings;
import io.troupe.sharding.internal.cluster.ring.FoundingRule;
import io.troupe.sharding.internal.cluster.ring.LocalNode;
import io.troupe.sharding.internal.cluster.ring.RingSettings;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;

/**
 * The settings by which a node finds other nodes, which it needs before its store starts.
 *
 * @param address empty if the node has no network
 * @param self the name that the node has, or will get
 * @param founders none if the configuration names no nodes
 * @param contactPoints those of the gateway
 * @param timeToWait for a silent node, before a Pekko Cluster is formed without it
 * @param mayFormCluster whether Cluster Bootstrap would
 * @param startsLate whether the application decides when this node's gateway starts
 * @param usesStore whether the store is the application's journal
 * @param isUntrusted whether Artery is in its untrusted mode
 */
record BootstrapSettings(
    String address,
    NodeId self,
    boolean hasNodeId,
    boolean hasCluster,
    List<NodeId> founders,
    FoundingRule rule,
    List<String> seeds,
    List<String> contactPoints,
    Duration timeToWait,
    boolean mayFormCluster,
    boolean startsLate,
    boolean usesStore,
    boolean isUntrusted) {
  static final String CONTACT_POINTS = "troupe.gateway.contact-points";
  private static final String MAY_FORM = "pekko.management.cluster.bootstrap.new-cluster-enabled";

  /** The number of times Pekko's {@code seed-node-timeout} that a silent node is waited for. */
  private static final int TIMEOUTS = 3;

  /** Those of a node whose configuration is wrong. Its start says why; Pekko joins by itself. */
  static final BootstrapSettings UNUSABLE =
      new BootstrapSettings(
          "",
          new NodeId("local"),
          false,
          false,
          List.of(),
          FoundingRule.AUTOMATIC,
          List.of(),
          List.of(),
          Duration.ZERO,
          false,
          false,
          false,
          false);

  /**
   * @throws RuntimeException if a setting is wrong
   */
  static BootstrapSettings read(Config config, Address address, boolean hasCluster) {
    boolean hasNetwork = address.hasGlobalScope();
    boolean hasNodeId = !config.getString("troupe.node-id").isEmpty();
    Section store = StoreSettings.section(config);
    return new BootstrapSettings(
        hasNetwork ? address.toString() : "",
        hasNetwork ? LocalNode.name(config, address) : UNUSABLE.self,
        hasNodeId,
        hasCluster,
        hasNetwork ? RingSettings.founders(config) : List.of(),
        FoundingRule.read(config),
        addresses(config, RingSettings.SEED_NODES),
        addresses(config, CONTACT_POINTS),
        hasCluster ? timeToWait(config) : Duration.ZERO,
        !config.hasPath(MAY_FORM) || config.getBoolean(MAY_FORM),
        !startsTroupe(config) || (!hasNodeId && !store.flag("auto-start")),
        config.getString("pekko.persistence.journal.plugin").startsWith("troupe.sharding.")
            || SwitchSettings.read(config).replacesPlugins(),
        config.getBoolean("pekko.remote.artery.untrusted-mode"));
  }

  /** An application that starts Troupe itself may wait until Pekko has formed a cluster. */
  static boolean startsTroupe(Config config) {
    return config
        .getStringList("pekko.actor.typed.library-extensions")
        .contains(Troupe.Id.class.getName());
  }

  private static List<String> addresses(Config config, String key) {
    return ConfigLists.strings(config, key).stream()
        .map(text ->
            AddressFromURIString.unapply(text).isDefined()
                ? AddressFromURIString.parse(text).toString()
                : text)
        .distinct()
        .toList();
  }

  /** A silent node may be a member that is cut off. It ends its singletons after down-after. */
  private static Duration timeToWait(Config config) {
    Duration ofPekko = config.getDuration("pekko.cluster.seed-node-timeout").multipliedBy(TIMEOUTS);
    Duration ofDowning =
        config.getString("pekko.cluster.downing-provider-class").endsWith(".TroupeDowningProvider")
            ? StoreSettings.downAfter(config).multipliedBy(3).dividedBy(2)
            : Duration.ZERO;
    return ofPekko.compareTo(ofDowning) > 0 ? ofPekko : ofDowning;
  }

  boolean hasNetwork() {
    return !address.isEmpty();
  }

  List<String> otherSeeds() {
    return seeds.stream().filter(seed -> !seed.equals(address)).toList();
  }

  /** Returns the other seed nodes and contact points. */
  List<String> listed() {
    return Stream.concat(seeds.stream(), contactPoints.stream())
        .filter(other -> !other.equals(address))
        .distinct()
        .toList();
  }

  boolean isFirstSeed() {
    return seeds.indexOf(address) == 0;
  }

  boolean isFounder() {
    return founders.contains(self);
  }

  /** Returns whether this is a founder that, if it is empty, may have lost the disk of a store. */
  boolean mayHaveLostDisk() {
    return isFounder() && rule.isByCommand();
  }
}
