package io.troupe.sharding.internal.cluster.ring;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.ConfigLists;
import io.troupe.persistence.internal.settings.Section;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.KeySpace;
import io.troupe.protocols.ring.Rack;
import io.troupe.protocols.ring.RingMember;
import io.troupe.sharding.internal.base.StoreSettings;
import io.troupe.sharding.internal.proto.ring.Founding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;
import scala.jdk.javaapi.OptionConverters;

/**
 * The cluster that a node wants to found, from {@code troupe.sharding}.
 *
 * @param members the founding nodes
 * @param weight of this node, if it is none of them
 * @param rack of this node, unless the list of founding nodes gives it one
 * @param movesAtOnce how many shards may be moving
 * @param replaceAfter how long a node may be away before others take over its shards
 */
public record RingSettings(
    List<RingMember> members,
    FoundingRule rule,
    KeySpace keys,
    int replicas,
    int weight,
    Rack rack,
    int movesAtOnce,
    Duration replaceAfter) {
  public static final String KEY = "troupe.sharding.founding-nodes";
  public static final String SEED_NODES = "pekko.cluster.seed-nodes";

  /** Offsets of tagged events have room for so many shards. */
  private static final int MAX_SHARDS = 4093;

  /** A node must have time to start again. */
  private static final Duration MIN_REPLACE_AFTER = Duration.ofSeconds(10);

  /** Tests start many such nodes, and nothing of them lasts. */
  private static final int SHARDS_OF_TEMPORARY_NODE = 2;

  /** Returns how this node takes part. */
  RingMember self(NodeId self) {
    return members.stream()
        .filter(member -> member.node().equals(self))
        .findAny()
        .map(
            own -> own.rack().equals(Rack.UNNAMED) ? new RingMember(self, own.weight(), rack) : own)
        .orElseGet(() -> new RingMember(self, weight, rack));
  }

  /** Returns the founding nodes. */
  public List<NodeId> nodes() {
    return members.stream().map(RingMember::node).toList();
  }

  /** Returns the store that a node with these settings founds. */
  public Founding founding() {
    return RingRecords.founding(members, keys, replicas);
  }

  /**
   * @param config of the ActorSystem
   * @param self this node, the only one if it has no network and nothing is configured
   * @throws TroupeConfigurationException naming the key, what is wrong and the fix
   */
  static RingSettings read(Config config, LocalNode.Joined self, boolean hasNetwork) {
    try {
      List<RingMember> members = new ArrayList<>();
      ConfigList founding = ConfigLists.values(config, KEY);
      for (ConfigValue entry : founding) {
        members.add(member(entry));
      }
      boolean isTemporary = self.temporaryFounder().isPresent();
      if (founding.isEmpty() && (isTemporary || !hasNetwork)) {
        members.add(RingMember.of(self.temporaryFounder().orElse(self.node())));
      } else if (founding.isEmpty() && config.hasPath(SEED_NODES)) {
        config
            .getStringList(SEED_NODES)
            .forEach(seed -> members.add(RingMember.of(namedAfterSeed(seed))));
      }
      if (members.isEmpty()) {
        throw new TroupeConfigurationException(
            KEY
                + " is empty, and so is "
                + SEED_NODES
                + ": list the nodes that shall hold the data, for instance [node-1, node-2,"
                + " node-3], the same on every node");
      }
      if (new HashSet<>(members.stream().map(RingMember::node).toList()).size() < members.size()) {
        throw new TroupeConfigurationException(
            KEY + " names a node twice: " + founding.unwrapped());
      }
      Section store = StoreSettings.section(config);
      KeySpace keys = isTemporary ? KeySpace.of(SHARDS_OF_TEMPORARY_NODE) : keys(store);
      return new RingSettings(
          members,
          isTemporary ? FoundingRule.AUTOMATIC : FoundingRule.read(config),
          keys,
          isTemporary ? 1 : store.number("replicas", 1, RingRecords.MAX_REPLICAS),
          store.number("weight", 1),
          rack(store),
          store.number("moves-at-once", 1),
          store.duration("replace-after", MIN_REPLACE_AFTER));
    } catch (ConfigException wrong) {
      throw new TroupeConfigurationException(String.valueOf(wrong.getMessage()), wrong);
    }
  }

  /** Returns the founding nodes that a configuration lists, by name. */
  static List<NodeId> namedFounders(Config config) {
    return config.hasPath(KEY)
        ? ConfigLists.values(config, KEY).stream()
            .map(entry -> member(entry).node())
            .sorted()
            .toList()
        : List.of();
  }

  /**
   * Returns the founding nodes of a node with a network: those that it lists, or its seed nodes.
   */
  public static List<NodeId> founders(Config config) {
    List<NodeId> named = namedFounders(config);
    return named.isEmpty() && config.hasPath(SEED_NODES)
        ? config.getStringList(SEED_NODES).stream().map(RingSettings::namedAfterSeed).toList()
        : named;
  }

  private static KeySpace keys(Section store) {
    int shards = store.number("shards", 1);
    store.require(shards <= MAX_SHARDS, "shards", "use a prime up to " + MAX_SHARDS);
    return store.checked("shards", () -> KeySpace.of(shards));
  }

  private static Rack rack(Section store) {
    String rack = store.text("rack");
    return rack.isEmpty() ? Rack.UNNAMED : store.checked("rack", () -> new Rack(rack));
  }

  private static RingMember member(ConfigValue entry) {
    try {
      if (entry instanceof ConfigObject object) {
        Config one = object.toConfig();
        return new RingMember(
            named(one.getString("node")),
            one.hasPath("weight") ? one.getInt("weight") : 1,
            one.hasPath("rack") ? new Rack(one.getString("rack")) : Rack.UNNAMED);
      }
      return RingMember.of(named(String.valueOf(entry.unwrapped())));
    } catch (IllegalArgumentException | ConfigException wrong) {
      throw new TroupeConfigurationException(KEY + ": " + wrong.getMessage(), wrong);
    }
  }

  private static NodeId namedAfterSeed(String seed) {
    try {
      return named(seed);
    } catch (IllegalArgumentException wrong) {
      throw new TroupeConfigurationException(
          "%s is empty, and no node can be named after the seed node %s. Give each node a troupe.node-id, and list the first ones there"
              .formatted(KEY, seed),
          wrong);
    }
  }

  /** A node-id, or what a node at HOST:PORT is called that has none. */
  private static NodeId named(String text) {
    return OptionConverters.toJava(AddressFromURIString.unapply(text))
        .filter(Address::hasGlobalScope)
        .map(RingSettings::nameOf)
        .orElseGet(() -> new NodeId(text.replace(':', '-')));
  }

  /**
   * Returns what a node is called that has no node-id of its own.
   *
   * @param address with host and port
   */
  static NodeId nameOf(Address address) {
    String name = address.getHost().orElseThrow() + "-" + address.getPort().orElseThrow();
    return new NodeId(name.replace(':', '-'));
  }
}
