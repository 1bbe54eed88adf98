package io.troupe.simulator.raft;

import io.troupe.protocols.Frame;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.protocols.raft.PersistentState;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RaftMessage;
import io.troupe.simulator.InvariantViolation;
import java.util.HashMap;
import java.util.Map;

/**
 * I12 a follower acknowledges what the request covered and its disk holds, no more; I16 a restarted
 * node holds all that it acknowledged; I18 as far as answers confirm reads.
 *
 * <p>What is committed may be acknowledged without being covered: every later leader has it.
 */
final class AckCheck implements Check {
  private record Request(NodeId leader, NodeId follower, long term, long round) {}

  private record Place(long term, long index) {}

  private final CommittedHistory history;
  private final Map<Request, Long> covered = new HashMap<>();
  private final Map<Place, LogPosition> sentInTerm = new HashMap<>();

  AckCheck(CommittedHistory history) {
    this.history = history;
  }

  @Override
  public void sending(ObservedNode node, NodeId to, RaftMessage message) {
    switch (message) {
      case RaftMessage.AppendEntries append -> {
        cover(new Request(node.id, to, append.term(), append.round()), append.prev());
        for (Frame frame : append.frames()) {
          cover(new Request(node.id, to, append.term(), append.round()), frame.last());
        }
      }
      case RaftMessage.InstallSnapshot install -> {
        // The last chunk is acknowledged when it is durable, in the name of no round.
        cover(new Request(node.id, to, install.term(), install.round()), install.file().position());
        cover(new Request(node.id, to, install.term(), 0), install.file().position());
      }
      case RaftMessage.AppendAccepted accepted -> {
        answer(node, to, message, accepted.round());
        accept(node, to, accepted);
      }
      case RaftMessage.AppendRejected rejected -> answer(node, to, message, rejected.round());
      case RaftMessage.SnapshotChunkAccepted accepted ->
          answer(node, to, message, accepted.round());
      case RaftMessage.RequestPreVote _,
          RaftMessage.PreVoteReply _,
          RaftMessage.RequestVote _,
          RaftMessage.VoteReply _,
          RaftMessage.TimeoutNow _,
          RaftMessage.KeepLog _ -> {}
    }
  }

  /** An answer in the name of a round counts for reads: that very round must have been asked. */
  private void answer(ObservedNode node, NodeId to, RaftMessage answer, long round) {
    if (round > 0 && !covered.containsKey(new Request(to, node.id, answer.term(), round))) {
      throw new InvariantViolation(
          "I18",
          node + " answers " + to + " with " + answer + ", a round never asked in that term");
    }
  }

  private void cover(Request request, LogPosition position) {
    covered.merge(request, position.index(), Math::max);
    sentInTerm.put(new Place(request.term, position.index()), position);
  }

  private void accept(ObservedNode node, NodeId to, RaftMessage.AppendAccepted accepted) {
    Request request = new Request(to, node.id, accepted.term(), accepted.round());
    long limit = Math.max(covered.getOrDefault(request, 0L), node.commit);
    if (accepted.match() > limit) {
      throw new InvariantViolation(
          "I12", node + " sends " + accepted + ", the request covered only up to " + limit);
    }
    if (accepted.match() > node.durableLog.last().index()) {
      throw new InvariantViolation("I12", node + " sends " + accepted + ", which is not durable");
    }
    LogPosition leaders = sentInTerm.get(new Place(accepted.term(), accepted.match()));
    if (leaders != null) {
      if (!node.durableLog.covers(leaders)) {
        throw new InvariantViolation(
            "I12", node + " sends " + accepted + ", but its disk does not hold " + leaders);
      }
      if (leaders.isAtLeastAsUpToDateAs(node.largestAccepted)) {
        node.largestAccepted = leaders;
        node.acceptedInTerm = accepted.term();
      }
    }
  }

  /**
   * The leader of a later term may replace acknowledged entries, and yet another leader may commit
   * them without this node (Figure 8). I13 judges that removal, and the node owes only the rest.
   */
  @Override
  public void deciding(ObservedNode node, RaftInput cause, LogEvent event) {
    if (event instanceof LogEvent.SuffixTruncated truncated
        && truncated.fromIndex() <= node.largestAccepted.index()
        && cause instanceof RaftInput.Received received
        && received.message().term() > node.acceptedInTerm) {
      ObservedLog kept = node.log.copy();
      kept.truncateFrom(truncated.fromIndex());
      node.largestAccepted = kept.last();
    }
  }

  @Override
  public void started(ObservedNode node, PersistentState state) {
    LogPosition accepted = node.largestAccepted;
    if (history.chainAt(accepted).isPresent() && !state.log().contains(accepted)) {
      throw new InvariantViolation(
          "I16", node + " restarted without committed " + accepted + ", which it acknowledged");
    }
  }
}
