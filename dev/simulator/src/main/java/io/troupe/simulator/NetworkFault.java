package io.troupe.simulator;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.support.Beat;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/** Messages do not arrive, arrive late, or once more. */
public sealed interface NetworkFault extends Fault {
  /** The nodes on one side hear nothing of the others, and the other way round. */
  record Split(List<Integer> side, long forNanos) implements NetworkFault {
    public Split {
      side = List.copyOf(side);
    }

    @Override
    public void strike(FaultyWorld world) {
      List<NodeId> one = side.stream().map(world.nodes()::get).toList();
      cut(world, forNanos, (from, to) -> one.contains(from) != one.contains(to));
    }
  }

  /** One node is cut off. */
  record Isolate(Target who, long forNanos) implements NetworkFault {
    @Override
    public void strike(FaultyWorld world) {
      NodeId alone = world.nodes().get(who.in(world));
      cut(world, forNanos, (from, to) -> from.equals(alone) || to.equals(alone));
    }
  }

  /** The messages of one node are lost, but it hears everything. */
  record Mute(Target who, long forNanos) implements NetworkFault {
    @Override
    public void strike(FaultyWorld world) {
      NodeId mute = world.nodes().get(who.in(world));
      cut(world, forNanos, (from, to) -> from.equals(mute));
    }
  }

  /** One node hears nothing, but its messages arrive. */
  record Deafen(Target who, long forNanos) implements NetworkFault {
    @Override
    public void strike(FaultyWorld world) {
      NodeId deaf = world.nodes().get(who.in(world));
      cut(world, forNanos, (from, to) -> to.equals(deaf));
    }
  }

  /** One direction of one link is cut. */
  record CutLink(int from, int to, long forNanos) implements NetworkFault {
    @Override
    public void strike(FaultyWorld world) {
      NodeId sender = world.nodes().get(from);
      NodeId receiver = world.nodes().get(to);
      cut(world, forNanos, (a, b) -> a.equals(sender) && b.equals(receiver));
    }
  }

  /** Every node hears the hub only. */
  record Bridge(Target hub, long forNanos) implements NetworkFault {
    @Override
    public void strike(FaultyWorld world) {
      NodeId middle = world.nodes().get(hub.in(world));
      cut(world, forNanos, (from, to) -> !from.equals(middle) && !to.equals(middle));
    }
  }

  /** One direction of one link is slow. */
  record SlowLink(int from, int to, long extraNanos, long forNanos) implements NetworkFault {
    @Override
    public void strike(FaultyWorld world) {
      NodeId sender = world.nodes().get(from);
      NodeId receiver = world.nodes().get(to);
      world.network().slow(sender, receiver, extraNanos);
      world.time().after(forNanos, () -> world.network().slow(sender, receiver, 0));
    }
  }

  /** The latest messages to one node arrive once more, spread over a while. */
  record Echo(Target who, long overNanos) implements NetworkFault {
    @Override
    public void strike(FaultyWorld world) {
      world.network().repeatPast(world.nodes().get(who.in(world)), overNanos);
    }
  }

  /** One node is cut off, but the latest messages to it arrive once more. */
  record IsolateWithOldMessages(Target who, long forNanos) implements NetworkFault {
    @Override
    public void strike(FaultyWorld world) {
      int node = who.in(world);
      new Isolate(Target.node(node), forNanos).strike(world);
      new Echo(Target.node(node), forNanos).strike(world);
    }
  }

  /**
   * Something between the nodes resets all their connections at one moment, and every node is told,
   * although all others live. What was on its way is lost, and what is sent for a while.
   */
  record ResetConnections(long forNanos) implements NetworkFault {
    @Override
    public void strike(FaultyWorld world) {
      cut(world, forNanos, (from, to) -> true);
      int nodes = world.nodes().size();
      for (int node = 0; node < nodes; node++) {
        for (int peer = 0; peer < nodes; peer++) {
          if (peer != node) {
            world.hintUnreachable(node, peer);
          }
        }
      }
    }
  }

  /**
   * A leader among five nodes exchanges both its followers for two that lose its beats, and so
   * promise it nothing. Then it is cut off, while somebody may still rely on the lease that the old
   * followers gave it (I17).
   *
   * @param afterNanos the time from the beginning of the exchange until the leader is cut off
   */
  record MoveAwayFromLease(long afterNanos) implements NetworkFault {
    /** Each phase is longer than a promise. */
    private static final long PHASE_NANOS = 900_000_000;

    @Override
    public void strike(FaultyWorld world) {
      world.leader().ifPresent(leader -> move(world, leader));
    }

    private void move(FaultyWorld world, int leader) {
      List<NodeId> nodes = new ArrayList<>(world.nodes());
      Collections.rotate(nodes, -leader);
      List<NodeId> next = List.of(nodes.get(0), nodes.get(3), nodes.get(4));
      SimulatedNetwork.Block beats =
          new SimulatedNetwork.Block(
              (from, to) -> from.equals(next.get(0)) && next.contains(to),
              Beat.class.getSimpleName());
      world.network().cut(beats);
      world.changeMembers(leader, nodes.subList(0, 3));
      world.time().after(PHASE_NANOS, () -> world.changeMembers(leader, next));
      world
          .time()
          .after(
              PHASE_NANOS + afterNanos,
              () -> {
                world.network().mend(beats);
                new Isolate(Target.node(leader), PHASE_NANOS).strike(world);
                IntStream.range(0, nodes.size())
                    .filter(node -> node != leader)
                    .forEach(node -> world.hintUnreachable(node, leader));
              });
    }
  }

  private static void cut(FaultyWorld world, long forNanos, BiPredicate<NodeId, NodeId> cuts) {
    SimulatedNetwork.Block block = new SimulatedNetwork.Block(cuts);
    world.network().cut(block);
    world.time().after(forNanos, () -> world.network().mend(block));
  }
}
