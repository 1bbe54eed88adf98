package io.troupe.actors.internal.group.replica;

import io.troupe.actors.Codec;
import io.troupe.actors.internal.group.FramePacer;
import io.troupe.actors.internal.group.GroupContext;
import io.troupe.actors.internal.group.ReplicaSettings;
import io.troupe.actors.internal.group.client.ReplyTo;
import io.troupe.actors.internal.group.client.Request;
import io.troupe.actors.internal.group.log.ReplicaLog;
import io.troupe.actors.internal.group.machine.MachineCommand;
import io.troupe.actors.internal.group.machine.ReplicaMachine;
import io.troupe.actors.spi.FrameCommands;
import io.troupe.actors.spi.PrefacingCodec;
import io.troupe.protocols.Frame;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RaftReplica;
import io.troupe.protocols.raft.RoleKind;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Gathers a leader's writes into frames, and proposes them. While enough frames are neither durable
 * here nor committed, commands gather further, so that batches grow with the load. So a group is as
 * fast as its quorum, also if the leader's own disk is slow, which gets no more bytes in advance
 * than a follower.
 *
 * <p>A frame costs three nodes as much for one command as for many. So while one is under way, the
 * next waits until it has many commands and no fewer than that one. It waits for a few times as
 * long as frames queue on their way, which is hardly at all on nodes with time to spare. Then
 * whatever comes next lets it go: a request, an answer, or a tick.
 *
 * <p>A frame with few commands also waits for the node's {@link FramePacer}.
 */
final class LeaderWrites {
  /** Commands in one frame: a machine that takes a millisecond for each is done in time. */
  private static final int MAX_FRAME_COMMANDS = 1_000;

  private static final int GATHER_FACTOR = 4;
  private static final long MAX_GATHER_NANOS = 100_000_000;

  /** The number of commands that cost as much as the frame that carries them. */
  private static final int MANY_COMMANDS = 32;

  private final GroupContext context;
  private final Codec<Object> commands;
  private final RaftReplica raft;
  private final Consumer<RaftInput> step;
  private final RequestRouter router;
  private final ReplicaLog log;
  private final ReplicaMachine machine;
  private final FramePacer pacer;
  private final FramePacer.Proposer proposer;
  private final ArrayDeque<CommandBatch> batches = new ArrayDeque<>();
  private final PendingFrames uncommitted = new PendingFrames();
  private @Nullable CommandBatch proposing;
  private long lastId = MembersChange.ID;
  private int lastCommands;
  private int lastBytes = 256;
  private long lastNanos;
  private boolean awaitsTurn;

  LeaderWrites(
      GroupContext context,
      Codec<Object> commands,
      RaftReplica raft,
      Consumer<RaftInput> step,
      RequestRouter router,
      ReplicaData data,
      FramePacer pacer,
      FramePacer.Proposer proposer) {
    this.context = context;
    this.commands = commands;
    this.raft = raft;
    this.step = step;
    this.router = router;
    this.log = data.log();
    this.machine = data.machine();
    this.pacer = pacer;
    this.proposer = proposer;
  }

  /** Queues a write. An old batch takes no more: it is refused whole, once its last one is late. */
  void add(Request.Write write) {
    long oldNanos = write.askedNanos() - context.requestTimeoutNanos() / 10;
    int bytes = write.sizeBytes() + FrameCommands.MAX_LENGTH_BYTES;
    CommandBatch last = batches.peekLast();
    if (last == null
        || last.beganBefore(oldNanos)
        || last.count() >= MAX_FRAME_COMMANDS
        || last.sizeBytes() + bytes > context.settings().maxFrameBytes()) {
      last = new CommandBatch();
      batches.add(last);
    }
    last.add(write);
  }

  boolean hasQueued() {
    return !batches.isEmpty();
  }

  /** Returns whether the queued writes wait for the pacer, which will ask for a flush. */
  boolean awaitsTurn() {
    return awaitsTurn && hasQueued() && !hasManyCommands();
  }

  private boolean hasManyCommands() {
    return batches.size() > 1 || batches.element().count() >= MANY_COMMANDS;
  }

  boolean hasUncommitted() {
    return uncommitted.size() > 0;
  }

  /**
   * Proposes as many queued writes as the disks, the quorum and the state machine have room for.
   */
  void propose() {
    awaitsTurn = false;
    while (hasQueued()
        && raft.role() == RoleKind.LEADER
        && diskHasRoom()
        && isWorthAFrame(batches.element())
        && context.isShortWait(uncommitted.ageNanos(context.now()))
        && machine.keepsUp()
        && pauseNanos() == 0) {
      if (!hasManyCommands() && !pacer.tryPropose(proposer, batches.element().firstAskedNanos())) {
        awaitsTurn = true;
        return;
      }
      CommandBatch batch = batches.remove();
      lastCommands = batch.count();
      lastBytes = batch.sizeBytes();
      lastNanos = context.now();
      proposing = batch;
      step.accept(proposalOf(batch));
      proposing = null;
    }
  }

  private RaftInput.Propose proposalOf(CommandBatch batch) {
    Optional<Object> preface =
        commands instanceof PrefacingCodec<Object> prefacing
            ? prefacing.preface(raft.term(), raft.log().last().index() + 1)
            : Optional.empty();
    return preface.isEmpty()
        ? new RaftInput.Propose(++lastId, batch.count(), batch.encoded())
        : new RaftInput.Propose(
            ++lastId, batch.count() + 1, batch.encodedAfter(commands.encode(preface.get())));
  }

  /** Returns what is left of the pause that the state machine has asked for. */
  long pauseNanos() {
    long pause = machine.pauseNanosAfter(lastBytes);
    return pause == 0 || lastCommands == 0 ? 0 : Math.max(0, pause - (context.now() - lastNanos));
  }

  private boolean diskHasRoom() {
    ReplicaSettings settings = context.settings();
    long own = log.writesInFlight();
    return own < settings.maxWritesInFlight()
        || (!hasUncommitted()
            && own * settings.maxFrameBytes() < settings.raft().maxInflightBytes());
  }

  private boolean isWorthAFrame(CommandBatch batch) {
    return !hasUncommitted()
        || batches.size() > 1
        || batch.count() >= Math.max(lastCommands, MANY_COMMANDS)
        || context.now() - lastNanos
            >= Math.min(GATHER_FACTOR * uncommitted.queueingNanos(), MAX_GATHER_NANOS);
  }

  void onAppended(Output.ProposalAppended output) {
    uncommitted.add(output.term(), output.firstIndex(), proposed(output), context.now());
  }

  void onRefused(Output.ProposalRefused output) {
    proposed(output).forEach(request -> router.onRefused(request, output.reason()));
  }

  private List<Request.Write> proposed(Output answer) {
    return Objects.requireNonNull(proposing, () -> "nothing is being proposed: " + answer)
        .requests();
  }

  /** Returns the clients that wait for frames which are committed now. */
  List<MachineCommand.Waiting> takeCommitted(List<Frame> frames) {
    int before = uncommitted.size();
    List<MachineCommand.Waiting> waiting = uncommitted.take(frames, context.now());
    if (uncommitted.size() < before) {
      pacer.onCommitted(proposer, uncommitted.queueingNanos());
    }
    return waiting;
  }

  /** Answers the proposed writes that were asked before a deadline. */
  void expire(long deadlineNanos) {
    uncommitted.expire(deadlineNanos, "the command was not committed in time; it still may be");
  }

  /** Removes the queued writes that were asked before a deadline, and has each answered. */
  void refuseQueued(long deadlineNanos, Consumer<ReplyTo> refuse) {
    while (hasQueued() && batches.element().isOlderThan(deadlineNanos)) {
      batches.remove().requests().forEach(late -> refuse.accept(late.replyTo()));
    }
  }

  /** Tells the clients of all proposed writes that their outcome is unknown. */
  void giveUp(String why) {
    uncommitted.giveUp(why);
  }

  /** Has the writes that were not proposed wait for the next leader. */
  void giveBack() {
    if (proposing != null) { // the protocol threw on it
      String why = "a Raft safety check failed while this command was proposed";
      proposing.requests().forEach(request -> request.replyTo().unknown(why));
      proposing = null;
    }
    batches.forEach(batch -> batch.requests().forEach(router::hold));
    batches.clear();
    awaitsTurn = false;
  }
}
