package io.troupe.simulator.actors;

import io.troupe.protocols.NodeId;
import io.troupe.simulator.InvariantViolation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** I5: all replicas apply the same commands in the same order, and each command once. */
final class AppliedOrder {
  private final List<Long> order = new ArrayList<>();
  private final Map<Long, Integer> places = new HashMap<>();

  /** A replica applied {@code command} as its number {@code place}, from 0. */
  void applied(NodeId node, int place, long command) {
    if (place == order.size()) {
      Integer earlier = places.putIfAbsent(command, place);
      if (earlier != null) {
        throw new InvariantViolation(
            "I5", node + " applies " + command + " as number " + place + " and " + earlier);
      }
      order.add(command);
    } else if (place > order.size() || order.get(place) != command) {
      throw new InvariantViolation(
          "I5",
          node + " applies " + command + " as number " + place + "; others applied " + at(place));
    }
  }

  /** A replica replaced its state by a snapshot, which holds these commands. */
  void restored(NodeId node, List<Long> commands) {
    for (int place = 0; place < commands.size(); place++) {
      applied(node, place, commands.get(place));
    }
  }

  private String at(int place) {
    return place < order.size() ? String.valueOf(order.get(place)) : "less";
  }
}
