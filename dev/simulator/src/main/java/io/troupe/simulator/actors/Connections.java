package io.troupe.simulator.actors;

import io.troupe.protocols.NodeId;
import io.troupe.simulator.SimulatedNetwork;
import io.troupe.simulator.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The TCP connections between nodes, one for each direction. A connection that a fault has hit does
 * not deliver as soon as the fault ends, and the end of all faults does not mend it: it waits for
 * its next repeat, or until its sender replaces it.
 */
final class Connections {
  private static final long FIRST_REPEAT_NANOS = Duration.ofMillis(200).toNanos();
  private static final long LONGEST_REPEAT_NANOS = Duration.ofMinutes(2).toNanos();
  private static final long BETWEEN_CONNECTS_NANOS = Duration.ofSeconds(1).toNanos();

  /** The parcels that the buffers of a connection hold. Its sender drops further ones. */
  private static final int MAX_HELD = 200;

  private record Pair(NodeId from, NodeId to) {}

  /** A connection that delivers nothing now. Compared by identity. */
  private static final class Stuck {
    private final List<Parcel> held = new ArrayList<>();
  }

  private final VirtualTime time;
  private final SimulatedNetwork<Parcel> network;
  private final Map<Pair, Stuck> stuck = new HashMap<>();
  private final Set<NodeId> atOldAddress = new HashSet<>();

  Connections(VirtualTime time, SimulatedNetwork<Parcel> network) {
    this.time = time;
    this.network = network;
  }

  void send(NodeId from, NodeId to, Parcel parcel) {
    Stuck connection = stuck.isEmpty() ? null : stuck.get(new Pair(from, to));
    if (connection == null) {
      network.send(from, to, parcel);
    } else if (connection.held.size() < MAX_HELD) {
      connection.held.add(parcel);
    }
  }

  boolean isStuck(NodeId from, NodeId to) {
    return stuck.containsKey(new Pair(from, to));
  }

  /** A connection never delivers again, and neither end is told. */
  void forget(NodeId from, NodeId to) {
    stuck.put(new Pair(from, to), new Stuck());
  }

  /** A connection has lost a packet on a link that is cut, and repeats it at growing intervals. */
  void stall(NodeId from, NodeId to) {
    Pair pair = new Pair(from, to);
    Stuck connection = new Stuck();
    if (stuck.putIfAbsent(pair, connection) == null) {
      repeatAfter(FIRST_REPEAT_NANOS, pair, connection);
    }
  }

  private void repeatAfter(long nanos, Pair pair, Stuck connection) {
    time.after(
        nanos,
        () -> {
          if (isStillStuck(pair, connection)) {
            repeatAfter(Math.min(2 * nanos, LONGEST_REPEAT_NANOS), pair, connection);
          }
        });
  }

  /** Says whether the name of a node leads to an address that the node has left. */
  void setNameOutdated(NodeId node, boolean isOutdated) {
    if (isOutdated) {
      atOldAddress.add(node);
    } else {
      atOldAddress.remove(node);
    }
  }

  /** The sender gives up a stuck connection with all that it holds, and tries to make another. */
  void replace(NodeId from, NodeId to) {
    Pair pair = new Pair(from, to);
    if (stuck.containsKey(pair)) {
      Stuck attempt = new Stuck();
      stuck.put(pair, attempt);
      connect(pair, attempt);
    }
  }

  private void connect(Pair pair, Stuck attempt) {
    if (isStillStuck(pair, attempt)) {
      time.after(BETWEEN_CONNECTS_NANOS, () -> connect(pair, attempt));
    }
  }

  /** Lets the connection deliver if it can. Returns whether it must try again. */
  private boolean isStillStuck(Pair pair, Stuck connection) {
    if (stuck.get(pair) != connection) {
      return false;
    } else if (atOldAddress.contains(pair.to()) || !network.connects(pair.from(), pair.to())) {
      return true;
    }
    stuck.remove(pair);
    connection.held.forEach(parcel -> network.send(pair.from(), pair.to(), parcel));
    return false;
  }
}
