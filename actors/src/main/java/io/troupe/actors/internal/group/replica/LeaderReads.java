package io.troupe.actors.internal.group.replica;

import io.troupe.actors.LeaderConfirmation;
import io.troupe.actors.internal.group.GroupContext;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.client.ClientCommand;
import io.troupe.actors.internal.group.client.RemoteReply;
import io.troupe.actors.internal.group.client.ReplyTo;
import io.troupe.actors.internal.group.client.Request;
import io.troupe.actors.internal.group.machine.MachineCommand;
import io.troupe.actors.internal.group.machine.ReplicaMachine;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RaftReplica;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Gathers a leader's reads, and the questions whether it still leads, so that one round with a
 * quorum serves all that came together. A leader with a lease shares that round with all other
 * leaders of its node, and asks its followers itself only if that does not confirm it.
 */
final class LeaderReads {
  /** The other nodes have answered the shared round for the read with this id. */
  record Supported(long id, Map<NodeId, Long> support) implements ReplicaCommand {}

  private final GroupContext context;
  private final ActorRef<ReplicaCommand> replica;
  private final PeerSender peers;
  private final RaftReplica raft;
  private final Consumer<RaftInput> step;
  private final RequestRouter router;
  private final ReplicaMachine machine;
  private final RecentState recent;
  private final Map<Long, Round> asked = new HashMap<>();

  /** The ids of the rounds that wait for {@link Supported}, and when each began. */
  private final NavigableMap<Long, Long> sharedNanos = new TreeMap<>();

  private Round queued = new Round();
  private long lastId;

  LeaderReads(
      GroupContext context,
      ActorRef<ReplicaCommand> replica,
      PeerSender peers,
      RaftReplica raft,
      Consumer<RaftInput> step,
      RequestRouter router,
      ReplicaMachine machine,
      RecentState recent) {
    this.context = context;
    this.replica = replica;
    this.peers = peers;
    this.raft = raft;
    this.step = step;
    this.router = router;
    this.machine = machine;
    this.recent = recent;
  }

  /** Queues a {@link Request.Read} or a {@link Request.ReadIndex}. */
  void add(Request read) {
    queued.reads.add(read);
    if (read instanceof Request.ReadIndex(RemoteReply from, _, boolean isWatched) && isWatched) {
      step.accept(new RaftInput.FollowerWatched(from.forwarder().node()));
    }
  }

  void add(ClientCommand.ConfirmLeader confirm) {
    if (confirm.term() == raft.term()) {
      queued.confirms.add(confirm);
      queued.byQuorum |= confirm.byQuorum() && !isConfirmedByEach(confirm.brought());
    } else {
      confirm.result().complete(LeaderConfirmation.NO);
    }
  }

  /**
   * The numbers were read at different times, each for its own node's messages. So they must not
   * add up to a quorum.
   */
  private boolean isConfirmedByEach(Map<NodeId, Long> brought) {
    long now = context.now();
    return !brought.isEmpty()
        && brought.entrySet().stream()
            .allMatch(support -> raft.isConfirmedBy(support.getKey(), support.getValue(), now));
  }

  boolean hasQueued() {
    return !queued.reads.isEmpty() || !queued.confirms.isEmpty();
  }

  /** Returns whether nothing is queued, and no round is under way. */
  boolean isIdle() {
    return !hasQueued() && asked.isEmpty();
  }

  /** Asks the protocol for all that is queued, unless that is only reads for a busy machine. */
  void ask() {
    if (hasQueued() && (!queued.confirms.isEmpty() || machine.keepsUp())) {
      Round round = queued;
      queued = new Round();
      long id = ++lastId;
      long now = context.now();
      round.begunNanos = now;
      asked.put(id, round);
      if (round.byQuorum
          && peers.askSupport(
              context.self(), now, support -> replica.tell(new Supported(id, support)))) {
        sharedNanos.put(id, now);
      } else {
        step.accept(new RaftInput.Read(id, round.byQuorum, Map.of()));
      }
    }
  }

  void onSupported(Supported answer) {
    if (sharedNanos.remove(answer.id()) != null) {
      step.accept(new RaftInput.Read(answer.id(), /* byQuorum= */ true, answer.support()));
    }
  }

  /** Returns when the oldest shared round is given up; empty if none is under way. */
  OptionalLong sharedUntilNanos() {
    return sharedNanos.isEmpty()
        ? OptionalLong.empty()
        : OptionalLong.of(sharedNanos.firstEntry().getValue() + context.electionTimeoutNanos());
  }

  /** Asks the followers themselves for the shared rounds that have had no answer in time. */
  void giveUpLateRounds(long nowNanos) {
    while (sharedUntilNanos().orElse(nowNanos + 1) - nowNanos <= 0) {
      onSupported(new Supported(sharedNanos.firstKey(), Map.of()));
    }
  }

  void onReady(Output.ReadReady output) {
    List<MachineCommand.Question> questions = new ArrayList<>();
    for (long id : output.ids()) {
      Round round = take(id);
      recent.confirmed(round.begunNanos);
      for (Request request : round.reads) {
        if (request instanceof Request.Read read) {
          questions.add(new MachineCommand.Question(read.query(), read.replyTo()));
        } else {
          request.replyTo().committedEncoded(agreedMembers(), output.index());
        }
      }
      round.confirm(new LeaderConfirmation(true, output.leaseUntilNanos()));
    }
    if (!questions.isEmpty()) {
      machine.query(questions);
    }
  }

  /** Returns the members, encoded; empty while a change of them is not committed. */
  private Bytes agreedMembers() {
    Members committed = raft.committedMembers();
    return committed.equals(raft.members()) ? committed.encode() : Bytes.EMPTY;
  }

  void onRefused(Output.ReadRefused output) {
    for (long id : output.ids()) {
      Round round = take(id);
      round.reads.forEach(read -> router.onRefused(read, output.reason()));
      round.confirm(LeaderConfirmation.NO);
    }
  }

  private Round take(long id) {
    return Objects.requireNonNull(asked.remove(id), () -> "no read " + id + " was asked for");
  }

  /** Answers the reads that wait for a quorum and were asked before a deadline. */
  void expire(long deadlineNanos) {
    for (Round round : asked.values()) {
      round.expire(deadlineNanos, late -> late.unknown("no quorum confirmed the leader in time"));
    }
  }

  /** Removes the queued reads that were asked before a deadline, and has each answered. */
  void refuseQueued(long deadlineNanos, Consumer<ReplyTo> refuse) {
    queued.expire(deadlineNanos, refuse);
  }

  /** Has all reads wait for the next leader. */
  void giveBack() {
    giveBack(queued);
    queued = new Round();
    asked.values().forEach(this::giveBack);
    asked.clear();
    sharedNanos.clear();
  }

  private void giveBack(Round round) {
    round.reads.forEach(router::hold);
    round.confirm(LeaderConfirmation.NO);
  }

  /** The requests that one round serves. */
  private static final class Round {
    private final ArrayDeque<Request> reads = new ArrayDeque<>();
    private final List<ClientCommand.ConfirmLeader> confirms = new ArrayList<>();
    private boolean byQuorum;
    private long begunNanos;

    /** Answers those who asked before {@code deadlineNanos}; they came in that order. */
    private void expire(long deadlineNanos, Consumer<ReplyTo> answer) {
      while (!reads.isEmpty() && reads.getFirst().askedNanos() - deadlineNanos < 0) {
        answer.accept(reads.removeFirst().replyTo());
      }
    }

    private void confirm(LeaderConfirmation answer) {
      confirms.forEach(confirm -> confirm.result().complete(answer));
    }
  }
}
