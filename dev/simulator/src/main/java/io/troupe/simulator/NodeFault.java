package io.troupe.simulator;

import io.troupe.protocols.NodeId;

/** Nodes die, stand still, are misled, or hand over. */
public sealed interface NodeFault extends Fault {
  /**
   * One node dies and comes back.
   *
   * @param noticed whether all others see their connection to it reset
   */
  record Crash(Target who, Loss loss, long downNanos, boolean noticed) implements NodeFault {
    @Override
    public void strike(FaultyWorld world) {
      int node = who.in(world);
      crash(world, node, loss, downNanos);
      for (int other = 0; noticed && other < world.nodes().size(); other++) {
        if (other != node) {
          world.hintUnreachable(other, node);
        }
      }
    }
  }

  /** All nodes die and come back one after the other. */
  record CrashAll(Loss loss, long downNanos) implements NodeFault {
    @Override
    public void strike(FaultyWorld world) {
      for (int node = 0; node < world.nodes().size(); node++) {
        int each = node;
        world.node(each).crash(loss);
        world.time().after(downNanos * (1 + each), () -> world.node(each).restart());
      }
    }
  }

  /** One node dies at its next write of a kind, and comes back. */
  record CrashOnWrite(Target who, String eventKind, Loss loss, long downNanos)
      implements NodeFault {
    @Override
    public void strike(FaultyWorld world) {
      int node = who.in(world);
      world.node(node).onWrite(eventKind, () -> crash(world, node, loss, downNanos));
    }
  }

  /** The latest messages to one node arrive once more right after its next write of a kind. */
  record EchoOnWrite(Target who, String eventKind, long overNanos) implements NodeFault {
    @Override
    public void strike(FaultyWorld world) {
      int node = who.in(world);
      NetworkFault.Echo echo = new NetworkFault.Echo(Target.node(node), overNanos);
      world.node(node).onWrite(eventKind, () -> echo.strike(world));
    }
  }

  /** One node stands still, then finds its mailbox full. */
  record Pause(Target who, long forNanos) implements NodeFault {
    @Override
    public void strike(FaultyWorld world) {
      int node = who.in(world);
      world.node(node).pause();
      world.time().after(forNanos, () -> world.node(node).resume());
    }
  }

  /** One node runs only at the beginning of each period, as under a CPU quota. */
  record Starve(Target who, long runsNanos, long periodNanos, long forNanos) implements NodeFault {
    @Override
    public void strike(FaultyWorld world) {
      Pause rest = new Pause(Target.node(who.in(world)), periodNanos - runsNanos);
      for (long at = 0; at + periodNanos <= forNanos; at += periodNanos) {
        world.time().after(at + runsNanos, () -> rest.strike(world));
      }
    }
  }

  /**
   * A node is cut off from all others but one, and later from that one, too. It may rely on the
   * last one for a while.
   *
   * @param lastsNanos how much longer than the others the last one reaches it
   * @param delayNanos how much later than usual the messages of the last one arrive
   */
  record LastContact(Target who, long lastsNanos, long delayNanos, long forNanos, End end)
      implements NodeFault {
    /** The events at the last node when its contact ends. */
    public enum End {
      /** It is told that its connection was reset. */
      IS_TOLD,
      /** It dies, and comes back at once. */
      RESTARTS,
      /**
       * It is told, and is cut off itself as soon as it hears of a new term. The first node reaches
       * the others again then, so a candidate needs its vote.
       */
      CHANGES_PLACES
    }

    @Override
    public void strike(FaultyWorld world) {
      int node = who.in(world);
      int last = (node + 1) % world.nodes().size();
      if (last == node) {
        return;
      }
      NodeId first = world.nodes().get(node);
      NodeId contact = world.nodes().get(last);
      SimulatedNetwork.Block others =
          new SimulatedNetwork.Block((from, to) ->
              (from.equals(first) && !to.equals(contact))
                  || (to.equals(first) && !from.equals(contact)));
      world.network().cut(others);
      world.time().after(lastsNanos + forNanos, () -> world.network().mend(others));
      new NetworkFault.SlowLink(last, node, delayNanos, lastsNanos).strike(world);
      world.time().after(lastsNanos, () -> loseLast(world, node, last, others));
    }

    private void loseLast(FaultyWorld world, int node, int last, SimulatedNetwork.Block others) {
      new NetworkFault.CutLink(node, last, forNanos).strike(world);
      world.time().after(delayNanos, () -> cut(world, last, node));
      if (end == End.RESTARTS) {
        crash(world, last, Loss.NOTHING, 1);
        return;
      }
      if (end == End.CHANGES_PLACES) {
        world.node(last).onWrite("TermStarted", () -> changePlaces(world, last, others));
      }
      world.time().after(delayNanos, () -> world.hintUnreachable(last, node));
    }

    private void cut(FaultyWorld world, int from, int to) {
      new NetworkFault.CutLink(from, to, forNanos).strike(world);
    }

    private void changePlaces(FaultyWorld world, int last, SimulatedNetwork.Block others) {
      new NetworkFault.Isolate(Target.node(last), forNanos).strike(world);
      world.network().mend(others);
    }
  }

  /** A node is told that a peer's connection was reset, which may be wrong. */
  record UnreachableHint(int node, Target peer) implements NodeFault {
    @Override
    public void strike(FaultyWorld world) {
      int about = peer.in(world);
      if (about != node) {
        world.hintUnreachable(node, about);
      }
    }
  }

  /** Leadership is to be handed over. */
  record Transfer(int to) implements NodeFault {
    @Override
    public void strike(FaultyWorld world) {
      world.leader().ifPresent(leader -> world.transferLeadership(leader, to));
    }
  }

  private static void crash(FaultyWorld world, int node, Loss loss, long downNanos) {
    world.node(node).crash(loss);
    world.time().after(downNanos, () -> world.node(node).restart());
  }
}
