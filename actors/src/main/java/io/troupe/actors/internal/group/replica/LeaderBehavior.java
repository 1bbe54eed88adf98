package io.troupe.actors.internal.group.replica;

import io.troupe.actors.LeaderConfirmation;
import io.troupe.actors.Outcome.Reason;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.ReplicaSettings;
import io.troupe.actors.internal.group.client.ReplyTo;
import io.troupe.actors.internal.group.client.Request;
import io.troupe.actors.internal.group.machine.MachineCommand;
import io.troupe.actors.spi.FrameCommands;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.Refusal;
import io.troupe.protocols.raft.RoleKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.jspecify.annotations.Nullable;

/**
 * A leader gathers what is in its mailbox into frames and read rounds. There is no timer: the first
 * request puts a {@link ReplicaCommand.Flush} behind all that has arrived by then. While enough
 * frames are neither durable here nor committed, commands gather further, so that batches grow with
 * the load. So a group is as fast as its quorum, also if the leader's own disk is slow, which gets
 * no more bytes in advance than a follower. If it stays behind, another replica shall lead.
 *
 * <p>A frame costs three nodes as much for one command as for a hundred. So while one is under way,
 * the next waits until it has as many commands, or until it has waited here as long as frames wait
 * on their way. Then whatever comes next lets it go: a request, an answer, or a tick.
 */
final class LeaderBehavior extends ReplicaBehavior implements ReplicaOutputs.ToLeader {
  /** Commands in one frame: a machine that takes a millisecond for each is done in time. */
  private static final int MAX_FRAME_COMMANDS = 1_000;

  private static final long MOST_GATHER_NANOS = 30_000_000;

  private final ArrayDeque<CommandBatch> batches = new ArrayDeque<>();
  private final Map<Long, Asked> readsAsked = new HashMap<>();
  private Asked reads = new Asked();
  private @Nullable CommandBatch proposing;
  private boolean flushAsked;
  private long lastId;
  private int lastCommands;
  private int lastBytes = 256;
  private long lastNanos;

  private LeaderBehavior(ActorContext<ReplicaCommand> context, Replica replica) {
    super(context, replica, RoleKind.LEADER);
  }

  static LeaderBehavior create(ActorContext<ReplicaCommand> context, Replica replica) {
    LeaderBehavior leader = new LeaderBehavior(context, replica);
    replica.outputs.leaderIs(leader);
    replica.forwarding.takeHeld().forEach(leader::onRequest);
    return leader;
  }

  @Override
  void onRequest(Request request) {
    if (request instanceof Request.Write write) {
      batchFor(write).add(write);
    } else if (request instanceof Request.Read || request instanceof Request.ReadIndex) {
      reads.reads.add(request);
    } else if (request instanceof Request.Change change) {
      replica.membersChange.begin(change);
      return;
    }
    askForFlush();
  }

  @Override
  void onConfirmLeader(ReplicaCommand.ConfirmLeader confirm) {
    if (confirm.term() == replica.term()) {
      reads.confirms.add(confirm);
      askForFlush();
    } else {
      confirm.result().complete(LeaderConfirmation.NO);
    }
  }

  /** A quorum may take long to answer: nobody waits longer than for any other request. */
  @Override
  void onTick() {
    long now = replica.now();
    long timeout = replica.setup.settings().requestTimeoutNanos();
    for (Asked asked : readsAsked.values()) {
      asked.expire(now - timeout, late -> late.unknown("no quorum confirmed the leader in time"));
    }
    replica.membersChange.tick(now - timeout);
    refuseLate(now - timeout / 2);
    askForFlush();
    replica.handOverIfDiskIsBehind();
    replica.offerToPreferred();
  }

  /**
   * Refuses what has not been begun in half of its time. What is begun then is still answered in
   * time, so that an overload ends with its cause, and no node has more here than it may have
   * waiting.
   */
  private void refuseLate(long deadlineNanos) {
    while (!batches.isEmpty() && batches.element().isOlderThan(deadlineNanos)) {
      batches.remove().requests().forEach(late -> refuseLate(late.replyTo()));
    }
    reads.expire(deadlineNanos, LeaderBehavior::refuseLate);
  }

  private static void refuseLate(ReplyTo late) {
    late.rejected(
        Reason.OVERLOADED, "the leader did not come to it in half of its time", Optional.empty());
  }

  private void askForFlush() {
    if (!flushAsked) {
      flushAsked = true;
      getContext().getSelf().tell(new ReplicaCommand.Flush());
    }
  }

  @Override
  void onFlush() {
    flushAsked = false;
    if (!reads.isEmpty() && (!reads.confirms.isEmpty() || replica.machineKeepsUp())) {
      Asked asked = reads;
      reads = new Asked();
      readsAsked.put(++lastId, asked);
      replica.step(new RaftInput.Read(lastId, !asked.confirms.isEmpty()));
    }
    propose();
    if ((!batches.isEmpty() || !reads.isEmpty()) && replica.pendingFrames.size() == 0) {
      replica.tickSoon(); // they wait for the state machine, which does not say when it is done
    }
  }

  @Override
  void onProgress() {
    propose();
  }

  /** Gives back what was not proposed: it waits for the next leader. May be called again. */
  @Override
  void leave() {
    replica.outputs.noLeader();
    if (proposing != null) {
      leaveOpen(proposing);
      proposing = null;
    }
    batches.forEach(batch -> batch.requests().forEach(replica::hold));
    batches.clear();
    giveBack(reads);
    reads = new Asked();
    readsAsked.values().forEach(this::giveBack);
    readsAsked.clear();
    replica.leader().ifPresent(replica.forwarding::forwardHeld);
  }

  /** Answers the callers of a batch on which the protocol broke. */
  private static void leaveOpen(CommandBatch batch) {
    batch
        .requests()
        .forEach(request -> request.replyTo().unknown("the replica broke while proposing this"));
  }

  private void giveBack(Asked asked) {
    asked.reads.forEach(replica::hold);
    asked.confirm(LeaderConfirmation.NO);
  }

  @Override
  public void onProposalAppended(Output.ProposalAppended output) {
    replica.pendingFrames.add(output.term(), output.firstIndex(), proposed(output), replica.now());
  }

  private List<Request.Write> proposed(Output answer) {
    return Objects.requireNonNull(proposing, () -> "nothing is being proposed: " + answer)
        .requests();
  }

  @Override
  public void onProposalRefused(Output.ProposalRefused output) {
    for (Request.Write request : proposed(output)) {
      refuse(request, output.reason());
    }
  }

  @Override
  public void onReadReady(Output.ReadReady output) {
    List<MachineCommand.Question> questions = new ArrayList<>();
    for (long id : output.ids()) {
      Asked asked = asked(id);
      for (Request request : asked.reads) {
        if (request instanceof Request.Read read) {
          questions.add(new MachineCommand.Question(read.query(), read.replyTo()));
        } else {
          request.replyTo().committedEncoded(replica.agreedMembers(), output.index());
        }
      }
      asked.confirm(new LeaderConfirmation(true, output.leaseUntilNanos()));
    }
    if (!questions.isEmpty()) {
      replica.query(questions);
    }
  }

  @Override
  public void onReadRefused(Output.ReadRefused output) {
    for (long id : output.ids()) {
      Asked asked = asked(id);
      asked.reads.forEach(read -> refuse(read, output.reason()));
      asked.confirm(LeaderConfirmation.NO);
    }
  }

  private Asked asked(long id) {
    Asked asked = readsAsked.remove(id);
    if (asked == null) {
      throw new IllegalStateException("no read " + id + " was asked for");
    }
    return asked;
  }

  /** Those whom one quorum round serves. */
  private static final class Asked {
    private final ArrayDeque<Request> reads = new ArrayDeque<>();
    private final List<ReplicaCommand.ConfirmLeader> confirms = new ArrayList<>();

    private boolean isEmpty() {
      return reads.isEmpty() && confirms.isEmpty();
    }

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

  /** An old batch takes no more: it is refused as a whole, once its last request is late. */
  private CommandBatch batchFor(Request.Write write) {
    long oldNanos = write.askedNanos() - replica.setup.settings().requestTimeoutNanos() / 10;
    int most = replica.setup.settings().maxFrameBytes();
    CommandBatch last = batches.peekLast();
    if (last == null
        || last.beganBefore(oldNanos)
        || last.count() >= MAX_FRAME_COMMANDS
        || (!last.isEmpty()
            && last.sizeBytes() + write.sizeBytes() + FrameCommands.MAX_LENGTH_BYTES > most)) {
      last =
          new CommandBatch(Math.max(lastBytes, write.sizeBytes() + FrameCommands.MAX_LENGTH_BYTES));
      batches.add(last);
    }
    return last;
  }

  private void propose() {
    while (!batches.isEmpty()
        && replica.role() == RoleKind.LEADER
        && mayPropose()
        && isWorthAFrame(batches.element())
        && replica.quorumKeepsUp()
        && replica.machineKeepsUp()) {
      CommandBatch batch = batches.remove();
      lastCommands = batch.count();
      lastBytes = batch.sizeBytes();
      lastNanos = replica.now();
      proposing = batch;
      replica.step(new RaftInput.Propose(++lastId, batch.count(), batch.encoded()));
      proposing = null;
    }
  }

  private boolean mayPropose() {
    ReplicaSettings settings = replica.setup.settings();
    long own = replica.outputs.writesInFlight();
    return own < settings.maxWritesInFlight()
        || (replica.pendingFrames.size() == 0
            && own * settings.maxFrameBytes() < settings.raft().maxInflightBytes());
  }

  private boolean isWorthAFrame(CommandBatch batch) {
    return replica.pendingFrames.size() == 0
        || batches.size() > 1
        || batch.count() >= lastCommands
        || replica.now() - lastNanos
            >= Math.min(replica.pendingFrames.queueingNanos(), MOST_GATHER_NANOS);
  }

  private void refuse(Request request, Refusal reason) {
    if (reason instanceof Refusal.Overloaded overloaded) {
      request
          .replyTo()
          .rejected(Reason.OVERLOADED, "the limit is " + overloaded.limit(), Optional.empty());
    } else {
      replica.hold(request);
    }
  }
}
