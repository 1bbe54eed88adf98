package io.troupe.simulator.raft;

import io.troupe.protocols.Bytes;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RaftMessage;
import io.troupe.protocols.raft.RoleKind;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.ShellBug;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.group.World;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Carries out what a replica puts out, as the actors do in production. */
final class RaftShell implements Output.Handler {
  private static final int CHUNK_BYTES = 200;

  private final World world;
  private final Invariants invariants;
  private final RaftClients clients;
  private final RaftNode node;
  private final ListMachine machine;
  private final ClientLedger ledger;
  private final SnapshotStore snapshots;
  private RaftInput cause = new RaftInput.Tick();
  private RoleKind role = RoleKind.FOLLOWER;
  private long transferTerm;
  private long claimedUntilNanos = Long.MIN_VALUE;

  RaftShell(
      RaftSetup setup,
      RaftNode node,
      ListMachine machine,
      ClientLedger ledger,
      SnapshotStore snapshots) {
    this.world = setup.world();
    this.invariants = setup.invariants();
    this.clients = setup.clients();
    this.node = node;
    this.machine = machine;
    this.ledger = ledger;
    this.snapshots = snapshots;
  }

  /** The outputs of {@code input} follow. */
  void because(RaftInput input) {
    cause = input;
    if (input instanceof RaftInput.TransferLeadership
        && !world.shellBugs().contains(ShellBug.RELIES_ON_A_LEADER_THAT_HANDS_OVER)) {
      claimedUntilNanos = Long.MIN_VALUE; // who relied on this leader has stopped before
    }
  }

  /** Returns whether the present input is a request of a replica that has lost its state. */
  boolean isAskedForState() {
    return cause instanceof RaftInput.Received received
        && received.message() instanceof RaftMessage.AppendRejected rejection
        && rejection.asksForSnapshot();
  }

  /** Returns until when others rely on this replica to be the only leader. */
  long claimedUntilNanos() {
    return claimedUntilNanos;
  }

  @Override
  public void onPersist(Output.Persist output) {
    invariants.decided(node.id(), cause, output.events());
    for (LogEvent event : output.events()) {
      if (event instanceof LogEvent.SuffixTruncated truncated) {
        world.coverage().count(Sometimes.SUFFIX_TRUNCATED);
        ledger.truncatedFrom(truncated.fromIndex());
      } else if (event instanceof LogEvent.SnapshotInstalled installed) {
        world.coverage().count(Sometimes.SNAPSHOT_INSTALLED);
        ledger.truncatedFrom(installed.snapshot().index() + 1);
      }
    }
    node.write(output.write(), output.events());
  }

  @Override
  public void onSend(Output.Send output) {
    if (output.message() instanceof RaftMessage.RequestVote request && request.transfer()) {
      transferTerm = request.term();
    }
    send(output.to(), output.message());
  }

  private void send(NodeId to, RaftMessage message) {
    if (message instanceof RaftMessage.AppendEntries append && append.rest()) {
      world.coverage().count(Sometimes.GROUP_AT_REST);
    }
    if (message instanceof RaftMessage.AppendEntries && node.running().lacksState()) {
      LocalEffect.LED_WITHOUT_STATE.countIn(world.coverage());
    }
    invariants.sending(node.id(), to, message);
    node.send(to, new Addressed(node.running().header(), message));
  }

  @Override
  public void onSendSnapshotChunk(Output.SendSnapshotChunk output) {
    if (isAskedForState() && machine.index() == output.position().index()) {
      LocalEffect.STATE_SENT_ON_REQUEST.countIn(world.coverage());
      snapshots.freeze(output.position(), machine);
    }
    Optional<Bytes> snapshot = snapshots.readToSend(output.position());
    if (snapshot.isEmpty()) {
      world.coverage().count(Sometimes.SNAPSHOT_UNAVAILABLE);
      node.inThisLife(
          0, () -> node.deliver(new RaftInput.SnapshotUnavailable(output.to(), output.position())));
      return;
    }
    byte[] all = snapshot.get().sharedArray();
    int from = output.offset() <= all.length ? (int) output.offset() : 0;
    int to = Math.min(all.length, from + CHUNK_BYTES);
    Bytes chunk = Bytes.wrap(Arrays.copyOfRange(all, from, to));
    send(output.to(), output.message(all.length, snapshot.get().hashCode(), from, chunk));
  }

  @Override
  public void onApply(Output.Apply output) {
    List<Long> answers = new ArrayList<>();
    output.frames().forEach(frame -> answers.add(machine.apply(frame)));
    if (world.shellBugs().contains(ShellBug.ANSWERS_AFTER_THE_BATCH)) {
      Collections.fill(answers, answers.get(answers.size() - 1));
    }
    for (int i = 0; i < answers.size(); i++) {
      ledger.applied(output.frames().get(i), answers.get(i));
    }
    invariants.applied(node.id(), output.frames(), machine);
  }

  @Override
  public void onRestoreSnapshot(Output.RestoreSnapshot output) {
    Optional<Bytes> bytes = snapshots.read(output.position());
    if (bytes.isEmpty()) {
      node.failForGood("the snapshot at " + output.position() + " cannot be read");
      return;
    }
    machine.restore(bytes.get());
    ledger.skippedTo(output.position().index());
    invariants.restored(node.id(), output.position(), machine);
  }

  @Override
  public void onTakeSnapshot(Output.TakeSnapshot output) {
    snapshots.take(output.position(), machine);
  }

  @Override
  public void onStoreSnapshotChunk(Output.StoreSnapshotChunk output) {
    snapshots.receive(output.file(), output.offset(), output.chunk());
  }

  @Override
  public void onProposalAppended(Output.ProposalAppended output) {
    if (output.id() != Operator.ID) {
      ledger.appended(output.id(), output.term(), output.firstIndex());
    }
  }

  @Override
  public void onProposalRefused(Output.ProposalRefused output) {
    if (output.id() != Operator.ID) {
      clients.refused(output.id());
    }
  }

  @Override
  public void onReadReady(Output.ReadReady output) {
    claimedUntilNanos = Math.max(claimedUntilNanos, output.leaseUntilNanos());
    output.ids().forEach(id -> ledger.readReady(id, machine));
  }

  @Override
  public void onReadRefused(Output.ReadRefused output) {
    output.ids().forEach(id -> ledger.readRefused(id));
  }

  @Override
  public void onMembersCommitted(Output.MembersCommitted output) {
    world.coverage().count(Sometimes.MEMBERS_COMMITTED);
    long known = output.members().logOf(node.id());
    if (known != 0 && known != node.running().header().log()) {
      world.coverage().count(Sometimes.WIPED_NODE_KEPT_OUT);
    }
    if (role == RoleKind.LEADER && !output.members().quorums().contains(node.id())) {
      node.inThisLife(0, () -> node.deliver(new RaftInput.TransferLeadership(Optional.empty())));
    }
  }

  @Override
  public void onOtherGroup(Output.OtherGroup output) {
    throw new InvariantViolation("I14", node.id() + " meets another group at " + output.node());
  }

  @Override
  public void onEntriesLost(Output.EntriesLost output) {
    throw new InvariantViolation("I11", output.node() + " lacks what it had acknowledged");
  }

  @Override
  public void onRoleChanged(Output.RoleChanged output) {
    if (output.role() == RoleKind.LEADER) {
      boolean transfer = output.term() == transferTerm;
      world
          .coverage()
          .count(transfer ? Sometimes.LEADERSHIP_TRANSFERRED : Sometimes.LEADER_ELECTED);
    } else if (role == RoleKind.CANDIDATE) {
      world.coverage().count(Sometimes.ELECTION_WITHOUT_WINNER);
    }
    role = output.role();
  }
}
