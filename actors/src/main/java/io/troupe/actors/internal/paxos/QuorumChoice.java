package io.troupe.actors.internal.paxos;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueType;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.internal.wire.Addressee;
import io.troupe.actors.spi.ConfigLists;
import io.troupe.persistence.internal.settings.Section;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.quorum.Flexible;
import io.troupe.protocols.quorum.Grid;
import io.troupe.protocols.quorum.Listed;
import io.troupe.protocols.quorum.QuorumSystem;
import io.troupe.protocols.quorum.Weighted;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The acceptors of a synod or of registers, and their quorums: {@code troupe.synods.NAME.members}
 * and {@code quorums}, the same of {@code troupe.registers}. What can be written stands in {@code
 * reference.conf}.
 */
public final class QuorumChoice {
  private static final String WAYS =
      "write majority, { phase-1 = N, phase-2 = M }, { weights { NODE = N } } or"
          + " { grid = [[NODE, ..], ..] }";

  private final String key;
  private final Config section;

  private QuorumChoice(String key, Config section) {
    this.key = key;
    this.section = section;
  }

  /**
   * Reads who accepts, and which of them are enough.
   *
   * @throws TroupeConfigurationException naming the key and the fix
   */
  public static QuorumSystem read(Config system, Addressee id) {
    String all = id.kind() == Addressee.Kind.SYNOD ? "troupe.synods" : "troupe.registers";
    String key = all + "." + id.name();
    String path = all + "." + ConfigUtil.quoteString(id.name().value());
    if (!system.hasPath(path + ".members")) {
      throw new TroupeConfigurationException(
          key + ".members is missing: list the node-ids of the acceptors");
    }
    try {
      return new QuorumChoice(key, system.getConfig(path)).read();
    } catch (ConfigException wrong) {
      throw new TroupeConfigurationException(
          wrong.getMessage() + "; write " + key + ".members = [node-1, node-2, node-3]", wrong);
    }
  }

  private QuorumSystem read() {
    Section keys = Section.of(section, key, TroupeConfigurationException::new);
    List<NodeId> members =
        keys.checked("members", () -> QuorumSystem.majority(nodes(section, "members")).members());
    if (!section.hasPath("quorums")) {
      return QuorumSystem.majority(members);
    }
    QuorumSystem quorums = keys.checked("quorums", () -> quorums(members));
    if (!Set.copyOf(quorums.members()).equals(Set.copyOf(members))) {
      throw new TroupeConfigurationException(
          key
              + ".quorums names the nodes "
              + quorums.members()
              + ", but "
              + key
              + ".members is "
              + members
              + ": name the same nodes");
    }
    return quorums;
  }

  private QuorumSystem quorums(List<NodeId> members) {
    if (section.getValue("quorums").valueType() != ConfigValueType.OBJECT) {
      String word = section.getString("quorums");
      if (word.equals("majority")) {
        return QuorumSystem.majority(members);
      }
      throw new IllegalArgumentException("unknown kind of quorums \"" + word + "\"; " + WAYS);
    }
    Config quorums = section.getConfig("quorums");
    Set<String> keys = quorums.root().keySet();
    if (keys.equals(Set.of("weights"))) {
      return new Weighted(weights(quorums.getConfig("weights")));
    } else if (keys.equals(Set.of("grid"))) {
      return new Grid(lists(quorums, "grid"));
    } else if (keys.equals(Set.of("phase-1", "phase-2"))) {
      return quorums.getValue("phase-1").valueType() == ConfigValueType.LIST
          ? new Listed(members, sets(quorums, "phase-1"), sets(quorums, "phase-2"))
          : new Flexible(members, quorums.getInt("phase-1"), quorums.getInt("phase-2"));
    }
    throw new IllegalArgumentException(
        "the keys " + keys + " describe no kind of quorums; " + WAYS);
  }

  private static Map<NodeId, Integer> weights(Config weights) {
    Map<NodeId, Integer> all = new HashMap<>();
    for (String node : weights.root().keySet()) {
      all.put(new NodeId(node), weights.getInt(ConfigUtil.quoteString(node)));
    }
    return all;
  }

  private static List<NodeId> nodes(Config config, String path) {
    return ConfigLists.strings(config, path).stream().map(NodeId::new).toList();
  }

  private static List<List<NodeId>> lists(Config config, String path) {
    return config.getList(path).stream()
        .map(list -> list.atKey("nodes").getStringList("nodes").stream().map(NodeId::new).toList())
        .toList();
  }

  private static List<Set<NodeId>> sets(Config config, String path) {
    return lists(config, path).stream().<Set<NodeId>>map(HashSet::new).toList();
  }
}
