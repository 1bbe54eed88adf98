package io.troupe.simulator.raft;

import io.troupe.protocols.raft.RaftInput;
import io.troupe.simulator.Coverage;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.group.ClientHistory;
import io.troupe.simulator.group.Registers;
import io.troupe.simulator.group.Successes;
import io.troupe.simulator.group.World;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Clients of a group. They propose and read, at a node that claims to lead or at any node, and
 * remember what they were told.
 */
final class RaftClients {
  private final RandomGenerator random;
  private final Coverage coverage;
  private final Successes successes;
  private final Invariants invariants;
  private final List<RaftNode> nodes;
  private final ClientHistory history = new ClientHistory();
  private long lastId;
  private long seenIndex;

  RaftClients(World world, Successes successes, Invariants invariants, List<RaftNode> nodes) {
    this.random = world.seed().stream("clients");
    this.coverage = world.coverage();
    this.successes = successes;
    this.invariants = invariants;
    this.nodes = nodes;
  }

  RandomGenerator random() {
    return random;
  }

  /** Proposes or reads something. */
  void operate(boolean mayPropose) {
    RaftNode node = choose();
    if (mayPropose && random.nextInt(4) > 0) {
      propose(node);
    } else {
      node.current().ifPresent(life -> read(node, life));
    }
  }

  private void read(RaftNode node, RaftLife life) {
    long id = ++lastId;
    history.asked(id, new Registers.Read(ListMachine.keyOf(id)));
    life.ledger().reading(id, seenIndex);
    node.deliver(new RaftInput.Read(id, id % 2 == 0, Map.of()));
  }

  void propose(RaftNode node) {
    int count = 1 + random.nextInt(4);
    int size = 8 + random.nextInt(120);
    if (node.isUp()) {
      long id = ++lastId;
      history.asked(id, new Registers.Write(ListMachine.keyOf(id), id));
      node.deliver(new RaftInput.Propose(id, count, ListMachine.commands(id, size)));
    }
  }

  private RaftNode choose() {
    List<RaftNode> claimants = nodes.stream().filter(RaftNode::leads).toList();
    List<RaftNode> from = claimants.isEmpty() || random.nextInt(5) == 0 ? nodes : claimants;
    return from.get(random.nextInt(from.size()));
  }

  /** Returns the latest index that any client has seen. No later read may be older. */
  long seenIndex() {
    return seenIndex;
  }

  ClientHistory history() {
    return history;
  }

  void acknowledged(RaftNode node, long proposal, long index, long answer) {
    coverage.count(Sometimes.PROPOSAL_ACKNOWLEDGED);
    history.answered(proposal, answer);
    invariants.acknowledged(node.id(), proposal);
    successes.add();
    seenIndex = Math.max(seenIndex, index);
  }

  void refused(long proposal) {
    coverage.count(Sometimes.PROPOSAL_REFUSED);
    history.refused(proposal);
    invariants.refused(proposal);
  }

  void outcomeUnknown() {
    coverage.count(Sometimes.PROPOSAL_OUTCOME_UNKNOWN);
  }

  void readServed(RaftNode node, long read, ListMachine machine, long floor) {
    coverage.count(Sometimes.READ_SERVED);
    history.answered(read, machine.read(ListMachine.keyOf(read)));
    invariants.readServed(node.id(), machine.index(), floor);
    seenIndex = Math.max(seenIndex, machine.index());
  }

  void readRefused(long read) {
    coverage.count(Sometimes.READ_REFUSED);
    history.refused(read);
  }
}
