package io.troupe.actors.internal.group.replica;

import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.internal.group.GroupContext;
import io.troupe.actors.internal.group.client.ReplyTo;
import io.troupe.actors.internal.group.client.Request;
import io.troupe.actors.internal.group.machine.MachineCommand;
import io.troupe.actors.internal.group.machine.ReplicaMachine;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftReplica;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Answers reads at a replica that does not lead, linearizably: the leader says how far it had
 * committed after they were asked, and the state here answers them when it is as new. One question
 * to the leader serves all reads that came together. Belongs to the replica actor.
 */
final class FollowerReads {
  private final GroupContext context;
  private final RaftReplica raft;
  private final RequestRouter router;
  private final ReplicaMachine machine;
  private final RecentState recent;
  private List<Request.Read> gathered = new ArrayList<>();

  FollowerReads(
      GroupContext context,
      RaftReplica raft,
      RequestRouter router,
      ReplicaMachine machine,
      RecentState recent) {
    this.context = context;
    this.raft = raft;
    this.router = router;
    this.machine = machine;
    this.recent = recent;
  }

  /** Has {@code read} wait for {@link #ask}. */
  void add(Request.Read read) {
    gathered.add(read);
  }

  private void query(List<Request.Read> reads) {
    machine.query(
        reads.stream()
            .map(read -> new MachineCommand.Question(read.query(), read.replyTo()))
            .toList());
  }

  /** Asks {@code leader} on behalf of all reads that wait. */
  void ask(NodeId leader) {
    if (!gathered.isEmpty()) {
      long oldest = gathered.getFirst().askedNanos();
      Batch batch = new Batch(takeGathered(), context.now());
      router.forward(new Request.ReadIndex(batch, oldest, /* isWatched= */ false), leader);
    }
  }

  /** Returns the reads for which nobody was asked; they do not wait here any more. */
  List<Request.Read> takeGathered() {
    List<Request.Read> taken = gathered;
    gathered = new ArrayList<>();
    return taken;
  }

  /** Reads that one question serves. Answered by the replica actor. */
  private final class Batch implements ReplyTo {
    private final List<Request.Read> reads;
    private final long askedNanos;

    private Batch(List<Request.Read> reads, long askedNanos) {
      this.reads = reads;
      this.askedNanos = askedNanos;
    }

    @Override
    public void committed(Object members, long index) {
      committedEncoded(Bytes.EMPTY, index);
    }

    /**
     * All that was committed is on its way to the state machine, which takes the reads after it.
     */
    @Override
    public void committedEncoded(Bytes members, long index) {
      if (raft.commitIndex() < index || raft.lacksState() || !machine.answersSoon()) {
        reads.forEach(this::giveToLeader);
        return;
      }
      recent.confirmed(askedNanos);
      query(reads);
    }

    /** This replica is behind. */
    private void giveToLeader(Request.Read read) {
      raft.leader()
          .filter(leader -> !leader.equals(context.self()))
          .ifPresentOrElse(leader -> router.forward(read, leader), () -> router.hold(read));
    }

    @Override
    public void rejected(Reason reason, String message, Optional<NodeId> leader) {
      reads.forEach(read -> read.replyTo().rejected(reason, message, leader));
    }

    @Override
    public void unknown(String message) {
      reads.forEach(read -> read.replyTo().unknown(message));
    }
  }
}
