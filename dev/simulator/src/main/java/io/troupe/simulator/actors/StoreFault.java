package io.troupe.simulator.actors;

import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.simulator.Loss;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** A fault of an {@link OutageWorld}, as data. Nodes are named by their place, from 0. */
sealed interface StoreFault {
  /** Lets the fault begin, and returns what ends it. */
  Runnable strike(OutageWorld world);

  /** Returns the nodes that take no part in the shards while the fault lasts. */
  default List<Integer> stopped() {
    return List.of();
  }

  /** A fault that stops all the nodes that it strikes. */
  sealed interface Stopping extends StoreFault {
    List<Integer> nodes();

    @Override
    default List<Integer> stopped() {
      return nodes();
    }
  }

  /** Nodes stand still. */
  record Paused(List<Integer> nodes) implements Stopping {
    @Override
    public Runnable strike(OutageWorld world) {
      nodes.forEach(node -> world.all().get(node).pause());
      return () -> nodes.forEach(node -> world.all().get(node).resume());
    }
  }

  /** Nodes can reach nobody, not even each other. */
  record Isolated(List<Integer> nodes) implements Stopping {
    @Override
    public Runnable strike(OutageWorld world) {
      return world.cutLinksOf(nodes.stream().map(world.nodes()::get).toList());
    }
  }

  /** Nodes are isolated by a network that drops their packets, which TCP then repeats. */
  record PacketsDropped(List<Integer> nodes) implements Stopping {
    @Override
    public Runnable strike(OutageWorld world) {
      Runnable end = new Isolated(nodes).strike(world);
      eachLink(world, nodes, world.connections()::stall);
      eachLink(world, nodes, (one, other) -> world.connections().stall(other, one));
      return end;
    }
  }

  /**
   * At the end of the outage, a firewall forgets the connections that some nodes have made.
   *
   * @param bothWays whether it also forgets those that were made to these nodes
   */
  record ConnectionsForgotten(List<Integer> nodes, boolean bothWays) implements StoreFault {
    @Override
    public Runnable strike(OutageWorld world) {
      return () -> {
        eachLink(world, nodes, world.connections()::forget);
        if (bothWays) {
          eachLink(world, nodes, (one, other) -> world.connections().forget(other, one));
        }
      };
    }
  }

  /** A machine loses its power. Its node starts elsewhere, where its name leads only at the end. */
  record Moved(int node, Loss loss) implements StoreFault {
    @Override
    public List<Integer> stopped() {
      return List.of(node);
    }

    @Override
    public Runnable strike(OutageWorld world) {
      ActorNode<NodeId> moved = world.all().get(node);
      moved.crash(loss);
      eachLink(world, stopped(), (one, other) -> world.connections().forget(other, one));
      world.connections().setNameOutdated(moved.id(), true);
      moved.restart();
      return () -> world.connections().setNameOutdated(moved.id(), false);
    }
  }

  /** Calls {@code action} with each of some nodes, and each other node of the world. */
  private static void eachLink(
      OutageWorld world, List<Integer> some, BiConsumer<NodeId, NodeId> action) {
    for (int node : some) {
      NodeId one = world.nodes().get(node);
      world.nodes().stream().filter(it -> !it.equals(one)).forEach(it -> action.accept(one, it));
    }
  }

  /** Nodes die, and are started again at the end. One node at least is left. */
  record Crashed(List<Integer> nodes, Loss loss) implements Stopping {
    @Override
    public Runnable strike(OutageWorld world) {
      nodes.forEach(node -> world.all().get(node).crash(loss));
      return () -> nodes.forEach(node -> world.all().get(node).restart());
    }
  }

  /** The journals of nodes take no writes. */
  record JournalsFail(List<Integer> nodes) implements Stopping {
    @Override
    public Runnable strike(OutageWorld world) {
      nodes.forEach(node -> world.all().get(node).disk().fill());
      return () -> nodes.forEach(node -> world.all().get(node).disk().free());
    }
  }

  /** The volumes of nodes fill until users' writes are refused, or until the replicas stop. */
  record DisksFill(List<Integer> nodes, boolean stopsReplicas) implements StoreFault {
    @Override
    public Runnable strike(OutageWorld world) {
      nodes.forEach(node -> world.setFreeMib(node, stopsReplicas ? 10 : 90));
      return () -> nodes.forEach(node -> world.setFreeMib(node, OutageWorld.VOLUME_MIB));
    }
  }

  /** The state databases of nodes take no writes and cannot be opened; maybe reads fail, too. */
  record StatesFail(List<Integer> nodes, boolean alsoReads) implements Stopping {
    @Override
    public Runnable strike(OutageWorld world) {
      nodes.forEach(node -> world.all().get(node).stateDisk().fail(alsoReads, world::count));
      return () -> nodes.forEach(node -> world.all().get(node).stateDisk().mend());
    }
  }

  /** The state databases of nodes are damaged. That does not end by itself. */
  record StatesDamaged(List<Integer> nodes, int oneKeyIn) implements StoreFault {
    @Override
    public Runnable strike(OutageWorld world) {
      for (int node : nodes) {
        SimulatedStates states = world.all().get(node).stateDisk();
        states.countWith(world::count);
        states.alter(shard -> true, oneKeyIn, SimulatedDamage.Effect.NONE);
      }
      return () -> {};
    }
  }

  /** Some requests to leaders wait in a buffer, also beyond the end of the fault. */
  record LateRequests(int percent, Duration longest) implements StoreFault {
    @Override
    public Runnable strike(OutageWorld world) {
      world.delayRequests(percent, longest);
      return () -> world.delayRequests(0, longest);
    }
  }

  /** The replicas of one shard hear neither each other nor their clients. Other shards go on. */
  record ShardSilenced(int shard) implements StoreFault {
    @Override
    public Runnable strike(OutageWorld world) {
      GroupId group = new GroupId("shard-" + shard);
      return world.filter((from, parcel) -> Optional.of(parcel.without(group, from.system())));
    }
  }

  /** The messages of regions from some nodes are lost, and with them replies. Raft goes on. */
  record RegionsMuted(List<Integer> nodes) implements StoreFault {
    @Override
    public Runnable strike(OutageWorld world) {
      List<NodeId> ids = nodes.stream().map(world.nodes()::get).toList();
      return world.filter((from, parcel) ->
          ids.contains(from.node()) && parcel.isOfRegions()
              ? Optional.empty()
              : Optional.of(parcel));
    }
  }

  /** Entities get their commands, but their replies to other nodes are lost. */
  record RepliesLost() implements StoreFault {
    @Override
    public Runnable strike(OutageWorld world) {
      return world.filter((from, parcel) -> Optional.of(parcel.withoutReplies(from.system())));
    }
  }

  /** The time of day on a node leaps, and leaps back at the end. */
  record WrongTimeOfDay(int node, Duration error) implements StoreFault {
    @Override
    public Runnable strike(OutageWorld world) {
      world.setTimeOfDayError(node, error);
      return () -> world.setTimeOfDayError(node, Duration.ZERO);
    }
  }
}
