package io.troupe.simulator.actors.evidence;

import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.ring.ShardTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * G11: the table gives a shard other nodes only when the shard's group is certain to get these
 * voters. A drain, a replacement and a change of the number of replicas are done by the table.
 */
public final class ArrivedShards {
  private final WatchedGroups groups;
  private final Findings findings;

  /** The place of each shard's last arrival among the members that its group has committed. */
  private final Map<Integer, Integer> arrivals = new HashMap<>();

  private @Nullable ShardTable newest;

  public ArrivedShards(WatchedGroups groups, Findings findings) {
    this.groups = groups;
    this.findings = findings;
  }

  /** A node uses a table. */
  public void used(ShardTable table) {
    ShardTable before = newest;
    if (before != null && table.epoch() <= before.epoch()) {
      return;
    }
    newest = table;
    for (int shard = 0; before != null && shard < table.replicas().size(); shard++) {
      Set<NodeId> nodes = Set.copyOf(table.replicas().get(shard));
      if (!nodes.equals(Set.copyOf(before.replicas().get(shard)))) {
        requireArrival(shard, nodes, table.epoch());
      }
    }
  }

  private void requireArrival(int shard, Set<NodeId> nodes, long epoch) {
    List<Members> history = groups.historyOfMembers(new GroupId("shard-" + shard));
    int place = arrivals.getOrDefault(shard, 0);
    while (place < history.size() && !leadsTo(history.get(place), nodes)) {
      place++;
    }
    findings.require(
        place < history.size(),
        "G11",
        "table %d has shard %d on %s, and the shard has committed only the members %s",
        epoch,
        shard,
        nodes.stream().sorted().toList(),
        history);
    arrivals.put(shard, place);
  }

  private static boolean leadsTo(Members members, Set<NodeId> nodes) {
    return members.stage() != Members.Stage.LEARNING && Set.copyOf(members.next()).equals(nodes);
  }
}
