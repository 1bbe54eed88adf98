package io.troupe.bench.troupe;

import io.troupe.actors.Troupe;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Nodes;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;

/** A process with replicas of many groups, which runs until it is killed. */
final class GroupsNode {
  /** The system property with the number of groups. */
  static final String GROUPS = "bench.groups";

  private GroupsNode() {}

  public static void main(String[] arguments) {
    int groups = Integer.parseInt(System.getProperty(GROUPS));
    Nodes.Place place = Nodes.Place.of(arguments);
    ActorSystem<Void> system = TroupeNodes.start(place.spec(), place.node(), settings(groups));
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
