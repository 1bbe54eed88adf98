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
final class RaftShell {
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

  void carryOut(Output output) {
    switch (output) {
      case Output.Send send -> onSend(send);
      case Output.Persist persist -> onPersist(persist);
      case Output.Apply apply -> onApply(apply);
      case Output.ProposalAppended appended -> onProposalAppended(appended);
      case Output.ReadReady ready -> onReadReady(ready);
      case Output.ProposalRefused refused -> onProposalRefused(refused);
      case Output.ReadRefused refused -> refused.ids().forEach(id -> ledger.readRefused(id));
      case Output.TakeSnapshot take -> snapshots.take(take.position(), machine);
      case Output.SendSnapshotChunk chunk -> onSendSnapshotChunk(chunk);
      case Output.StoreSnapshotChunk chunk ->
          snapshots.receive(chunk.file(), chunk.offset(), chunk.chunk());
      case Output.RestoreSnapshot restore -> onRestoreSnapshot(restore);
      case Output.RoleChanged changed -> onRoleChanged(changed);
      case Output.MembersCommitted committed -> onMembersCommitted(committed);
      case Output.OtherGroup other ->
          throw new InvariantViolation(
              "I14", node.id() + " meets another group at " + other.node());
      case Output.EntriesLost lost ->
          throw new InvariantViolation("I11", lost.node() + " lacks what it had acknowledged");
    }
  }

  private void onPersist(Output.Persist output) {
    invariants.decided(node.id(), cause, output.events());
    for (LogEvent event : output.events()) {
      switch (event) {
        case LogEvent.SuffixTruncated truncated -> {
          world.coverage().count(Sometimes.SUFFIX_TRUNCATED);
          ledger.truncatedFrom(truncated.fromIndex());
        }
        case LogEvent.SnapshotInstalled installed -> {
          world.coverage().count(Sometimes.SNAPSHOT_INSTALLED);
          ledger.truncatedFrom(installed.snapshot().index() + 1);
        }
        case LogEvent.Started _,
            LogEvent.TermStarted _,
            LogEvent.VoteCast _,
            LogEvent.FrameAppended _,
            LogEvent.LogCompacted _ -> {}
      }
    }
    node.write(output.write(), output.events());
  }

  private void onSend(Output.Send output) {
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

  private void onSendSnapshotChunk(Output.SendSnapshotChunk output) {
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

  private void onApply(Output.Apply output) {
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

  private void onRestoreSnapshot(Output.RestoreSnapshot output) {
    Optional<Bytes> bytes = snapshots.read(output.position());
    if (bytes.isEmpty()) {
      node.failForGood("the snapshot at " + output.position() + " cannot be read");
      return;
    }
    machine.restore(bytes.get());
    ledger.skippedTo(output.position().index());
    invariants.restored(node.id(), output.position(), machine);
  }

  private void onProposalAppended(Output.ProposalAppended output) {
    if (output.id() != Operator.ID) {
      ledger.appended(output.id(), output.term(), output.firstIndex());
    }
  }

  private void onProposalRefused(Output.ProposalRefused output) {
    if (output.id() != Operator.ID) {
      clients.refused(output.id());
    }
  }

  private void onReadReady(Output.ReadReady output) {
    claimedUntilNanos = Math.max(claimedUntilNanos, output.leaseUntilNanos());
    output.ids().forEach(id -> ledger.readReady(id, machine));
  }

  private void onMembersCommitted(Output.MembersCommitted output) {
    world.coverage().count(Sometimes.MEMBERS_COMMITTED);
    long known = output.members().logOf(node.id());
    if (known != 0 && known != node.running().header().log()) {
      world.coverage().count(Sometimes.WIPED_NODE_KEPT_OUT);
    }
    if (role == RoleKind.LEADER && !output.members().quorums().contains(node.id())) {
      node.inThisLife(0, () -> node.deliver(new RaftInput.TransferLeadership(Optional.empty())));
    }
  }

  private void onRoleChanged(Output.RoleChanged output) {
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
