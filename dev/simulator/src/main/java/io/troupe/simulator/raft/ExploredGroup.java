package io.troupe.simulator.raft;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RaftSettings;
import io.troupe.simulator.Coverage;
import io.troupe.simulator.DiskProfile;
import io.troupe.simulator.Loss;
import io.troupe.simulator.Mix;
import io.troupe.simulator.Seed;
import io.troupe.simulator.Trace;
import io.troupe.simulator.VirtualTime;
import io.troupe.simulator.group.SentMessage;
import io.troupe.simulator.group.Successes;
import io.troupe.simulator.group.World;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Three replicas in which nothing happens unless it is chosen. Time stands still; a disk syncs at
 * once unless its node dies of the same event. A message that is never chosen is lost.
 */
final class ExploredGroup {
  private static final long FOR_EVER = Long.MAX_VALUE / 4;

  /** A message in flight. */
  private record InFlight(NodeId from, NodeId to, SentMessage<Addressed> sent, long hash) {}

  private final VirtualTime time = new VirtualTime();
  private final Trace trace = Trace.lastEvents(time);
  private final List<NodeId> ids = List.of(new NodeId("n1"), new NodeId("n2"), new NodeId("n3"));
  private final List<RaftNode> nodes = new ArrayList<>();
  private final List<InFlight> inFlight = new ArrayList<>();
  private final long[] histories = new long[ids.size()];
  private final Invariants invariants;
  private final RaftClients clients;
  private int crashes;
  private int proposals;

  ExploredGroup(RaftSubject subject) {
    Members configured = Members.of(ids);
    invariants = new Invariants(ids);
    World world =
        new World(
            new Seed(1),
            new DiskProfile(0, 0, 0, 0),
            subject.shellBugs(),
            time,
            trace,
            new Coverage());
    clients = new RaftClients(world, new Successes(time), invariants, nodes);
    RaftSetup setup =
        new RaftSetup(
            world,
            RaftSettings.defaults(),
            false,
            configured,
            subject,
            invariants,
            clients,
            new Operator(world, nodes));
    ids.forEach(id -> nodes.add(new RaftNode(setup, id, this::send)));
    nodes.forEach(RaftNode::restart);
    settle();
  }

  private void send(NodeId from, int senderLife, NodeId to, Post post) {
    Addressed message = (Addressed) post; // nodes send beats only if they are told to
    long hash = Mix.mix(from.value().hashCode(), to.value().hashCode());
    hash = Mix.mix(Mix.mix(hash, senderLife), message.message().toString().hashCode());
    inFlight.add(
        new InFlight(
            from, to, new SentMessage<>(senderLife, node(to).incarnation(), message), hash));
  }

  /** Returns the events that may come next, with at most so many crashes and proposals in all. */
  List<Choice> choices(int maxCrashes, int maxProposals) {
    Set<Choice> all = new LinkedHashSet<>();
    for (boolean crash : crashes < maxCrashes ? new boolean[] {false, true} : new boolean[1]) {
      for (InFlight each : inFlight) {
        all.add(new Choice.Deliver(each.from, each.to, each.sent, crash));
      }
      for (RaftNode node : nodes) {
        if (!node.leads()) {
          all.add(new Choice.TimeOut(node.id(), crash));
        } else if (proposals < maxProposals) {
          all.add(new Choice.Propose(node.id(), crash));
        }
      }
    }
    return List.copyOf(all);
  }

  /** Lets {@code choice} happen, with all that follows from it at once. */
  void take(Choice choice) {
    RaftNode node = node(choice.node());
    int at = ids.indexOf(choice.node());
    histories[at] = Mix.mix(histories[at], choice.toString().hashCode());
    if (choice.crash()) {
      crashes++;
      node.disk().slowDown(FOR_EVER);
    }
    switch (choice) {
      case Choice.Deliver deliver -> {
        inFlight.remove(indexOf(deliver));
        node.deliver(
            new RaftInput.Received(
                deliver.from(),
                deliver.sent().message().header(),
                deliver.sent().message().message()));
      }
      case Choice.Propose _ -> {
        proposals++;
        clients.propose(node);
      }
      case Choice.TimeOut _ -> {
        long wakeAt = node.running().wakeAtNanos();
        node.clock().jump(wakeAt - node.clock().nowNanos());
      }
    }
    settle();
    if (choice.crash()) {
      node.crash(Loss.EVERYTHING);
      node.disk().slowDown(0);
      node.restart();
      settle();
    }
  }

  private int indexOf(Choice.Deliver deliver) {
    for (int i = 0; i < inFlight.size(); i++) {
      InFlight each = inFlight.get(i);
      if (each.sent.equals(deliver.sent())
          && each.from.equals(deliver.from())
          && each.to.equals(deliver.node())) {
        return i;
      }
    }
    throw new IllegalArgumentException(deliver + " is not in flight");
  }

  /** Runs all actions that are due now. */
  private void settle() {
    while (time.runNext(0)) {
      // each action checks itself
    }
  }

  void loseAllMessages() {
    inFlight.clear();
  }

  /**
   * Two groups of the same subject that have the same fingerprint behave in the same way: what each
   * node did and what is in flight is equal, though perhaps not the order in which different nodes
   * did it.
   */
  long fingerprint() {
    long sum = 0;
    for (InFlight each : inFlight) {
      sum += each.hash;
    }
    for (long history : histories) {
      sum = Mix.mix(sum, history);
    }
    return sum;
  }

  Trace trace() {
    return trace;
  }

  @Override
  public String toString() {
    return invariants.toString();
  }

  private RaftNode node(NodeId id) {
    return nodes.get(ids.indexOf(id));
  }
}
