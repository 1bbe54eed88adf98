package io.troupe.simulator.raft;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RoleKind;
import io.troupe.simulator.group.Life;
import java.util.List;

/** One life of a Raft replica: its machine, the clients that wait for it, and each of its steps. */
final class RaftLife implements Life<Post> {
  private final Invariants invariants;
  private final RaftNode node;
  private final SimulatedReplica replica;
  private final SnapshotStore snapshots;
  private final ListMachine machine = new ListMachine();
  private final ClientLedger ledger;
  private final RaftShell shell;
  private final boolean hasState;
  private boolean alive = true;

  RaftLife(
      RaftSetup setup,
      RaftNode node,
      SimulatedReplica replica,
      SnapshotStore snapshots,
      boolean hasState) {
    this.hasState = hasState;
    this.invariants = setup.invariants();
    this.node = node;
    this.replica = replica;
    this.snapshots = snapshots;
    this.ledger = new ClientLedger(node, setup.clients());
    this.shell = new RaftShell(setup, node, machine, ledger, snapshots);
  }

  SimulatedReplica replica() {
    return replica;
  }

  /** Returns until when the replica is certain to lead alone, or has told others that it is. */
  long leaseUntilNanos() {
    return Math.max(shell.claimedUntilNanos(), replica.leaseUntilNanos(node.nowNanos()));
  }

  ListMachine machine() {
    return machine;
  }

  ClientLedger ledger() {
    return ledger;
  }

  @Override
  public void begin() {
    if (hasState) {
      carryOut(new RaftInput.Tick(), replica.start(node.incarnation(), node.nowNanos()));
    } else {
      LocalEffect.STARTED_WITHOUT_STATE.countIn(node.world().coverage());
      carryOut(
          new RaftInput.Tick(), replica.startWithoutState(node.incarnation(), node.nowNanos()));
    }
  }

  /** Has the replica send its last messages. */
  void stop() {
    node.trace("stop", "");
    if (leads()) {
      LocalEffect.LEADER_STOPPED.countIn(node.world().coverage());
    }
    carryOut(new RaftInput.Tick(), replica.stop(node.nowNanos()));
  }

  @Override
  public void receive(NodeId from, int senderLife, Post post) {
    switch (post) {
      case Addressed sent -> step(new RaftInput.Received(from, sent.header(), sent.message()));
      case Post.NodeBeat beat -> node.receive(from, beat);
    }
  }

  @Override
  public void persisted(long write) {
    step(new RaftInput.Persisted(write));
  }

  @Override
  public void tick() {
    step(new RaftInput.Tick());
  }

  @Override
  public long wakeAtNanos() {
    return replica.wakeAtNanos();
  }

  @Override
  public boolean leads() {
    return replica.role() == RoleKind.LEADER;
  }

  @Override
  public void died() {
    alive = false;
    ledger.died();
    snapshots.crash();
    invariants.crashed(node.id());
  }

  void step(RaftInput input) {
    node.trace("input", input);
    long wakeAtNanos = replica.wakeAtNanos();
    List<Output> outputs = replica.on(input, node.nowNanos());
    boolean isReport =
        input instanceof RaftInput.RequestUnanswered || input instanceof RaftInput.RequestRefused;
    if (isReport && replica.wakeAtNanos() < wakeAtNanos) {
      LocalEffect.LEADER_SUSPECTED.countIn(node.world().coverage());
    }
    carryOut(input, outputs);
  }

  private void carryOut(RaftInput cause, List<Output> outputs) {
    shell.because(cause);
    for (Output output : outputs) {
      node.trace("output", output);
      shell.carryOut(output);
      if (!alive) {
        return; // The node died of this output.
      }
    }
    invariants.stepped(node.id(), replica, shell.isAskedForState());
  }
}
