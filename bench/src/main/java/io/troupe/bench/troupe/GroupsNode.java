package io.troupe.bench.troupe;

import io.troupe.actors.Troupe;
import io.troupe.bench.ClusterSpec;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;

/** A process with replicas of many groups, which runs until it is killed. */
final class GroupsNode {
  private GroupsNode() {}

  /** Arguments: the number of groups, this node's number, the directory, the ports of all nodes. */
  public static void main(String[] args) {
    int groups = Integer.parseInt(args[0]);
    List<Integer> ports = Arrays.stream(args).skip(3).map(Integer::valueOf).toList();
    ClusterSpec spec = new ClusterSpec(Path.of(args[2]), ports);
    ActorSystem<Void> system = TroupeNodes.start(spec, Integer.parseInt(args[1]), settings(groups));
    for (int i = 0; i < groups; i++) {
      Troupe.get(system).start(ManyGroups.group(i));
    }
  }

  /** Returns what places the groups: each node is to lead a third. */
  static String settings(int groups) {
    return IntStream.range(0, groups)
        .mapToObj(
            i ->
                """
                %s {
                  voters = [node-0, node-1, node-2], preferred-leader = node-%d, announce-leaders = off
                }
                """
                    .formatted(ManyGroups.id(i), i % ClusterSpec.NODES))
        .collect(Collectors.joining("", "troupe.groups {\n", "}"));
  }
}
