package io.troupe.management.internal.dashboard;

import io.troupe.management.internal.dashboard.ClusterView.Node;
import io.troupe.management.internal.dashboard.ClusterView.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Something that has happened to nodes or shards, in words.
 *
 * @param time in milliseconds since 1970
 * @param kind "away", "member", "leader" or "move"
 */
record Change(long time, String kind, String text) {
  private static final int MAX_NAMED_SHARDS = 4;

  /** Returns what differs between two views; nothing if the first has no shards yet. */
  static List<Change> between(ClusterView before, ClusterView now, long time) {
    List<Change> changes = new ArrayList<>();
    if (before.shards().size() != now.shards().size()) {
      return changes;
    }
    for (Node node : now.nodes()) {
      Optional<Node> earlier = find(before, node.name());
      if (earlier.isEmpty()) {
        changes.add(new Change(time, "member", node.name() + " joined"));
      } else if (earlier.get().reachable() && !node.reachable()) {
        changes.add(new Change(time, "away", node.name() + " stopped answering"));
      } else if (!earlier.get().reachable() && node.reachable()) {
        changes.add(new Change(time, "member", node.name() + " is back"));
      } else if (!earlier.get().drained() && node.drained()) {
        changes.add(new Change(time, "member", node.name() + " is being drained"));
      }
    }
    Map<String, List<Integer>> leaders = new TreeMap<>();
    Map<String, List<Integer>> moves = new TreeMap<>();
    for (int number = 0; number < now.shards().size(); number++) {
      Shard earlier = before.shards().get(number);
      Shard shard = now.shards().get(number);
      if (shard.leader() != null && !shard.leader().equals(earlier.leader())) {
        add(leaders, shard.leader() + " leads ", number);
      }
      if (!way(earlier.nodes(), shard.nodes()).isEmpty()) {
        add(moves, " moved" + way(earlier.nodes(), shard.nodes()), number);
      }
      if (!shard.movingTo().isEmpty() && !shard.movingTo().equals(earlier.movingTo())) {
        add(moves, " began to move" + way(shard.nodes(), shard.movingTo()), number);
      }
    }
    leaders.forEach((who, shards) -> changes.add(new Change(time, "leader", who + name(shards))));
    moves.forEach((how, shards) -> changes.add(new Change(time, "move", name(shards) + how)));
    before.nodes().stream()
        .filter(node -> find(now, node.name()).isEmpty())
        .forEach(node -> changes.add(new Change(time, "away", node.name() + " left the ring")));
    return changes;
  }

  private static Optional<Node> find(ClusterView view, String name) {
    return view.nodes().stream().filter(node -> node.name().equals(name)).findAny();
  }

  private static void add(Map<String, List<Integer>> shards, String words, int shard) {
    shards.computeIfAbsent(words, any -> new ArrayList<>()).add(shard);
  }

  /** Returns " from a to b" for the nodes that differ; an empty text if none does. */
  private static String way(List<String> from, List<String> to) {
    return only(" from ", from, to) + only(" to ", to, from);
  }

  private static String only(String word, List<String> nodes, List<String> except) {
    List<String> left = nodes.stream().filter(node -> !except.contains(node)).toList();
    return left.isEmpty() ? "" : word + String.join(", ", left);
  }

  private static String name(List<Integer> shards) {
    String named =
        shards.stream()
            .limit(MAX_NAMED_SHARDS)
            .map(String::valueOf)
            .collect(Collectors.joining(", "));
    int more = shards.size() - MAX_NAMED_SHARDS;
    return (shards.size() == 1 ? "shard " : "shards ")
        + named
        + (more > 0 ? " and " + more + " more" : "");
  }
}
