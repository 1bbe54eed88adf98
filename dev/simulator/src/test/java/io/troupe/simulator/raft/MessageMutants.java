package io.troupe.simulator.raft;

import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.quorum.QuorumSystem;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.RaftHeader;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RaftMessage;
import io.troupe.protocols.raft.RoleKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Bugs in what is said to peers and what is made of their answers. */
final class MessageMutants {
  private MessageMutants() {}

  /** A vote refused is sent as granted (R30). */
  static SimulatedReplica grantsEveryVote(SimulatedReplica real) {
    return new Sabotaged(real) {
      @Override
      RaftMessage message(RaftMessage message) {
        return message instanceof RaftMessage.VoteReply reply
            ? new RaftMessage.VoteReply(reply.term(), true, 0)
            : message;
      }
    };
  }

  /** A voter does not say that another leader may still rely on it (R39). */
  static SimulatedReplica hidesWhoReliesOnIt(SimulatedReplica real) {
    return new Sabotaged(real) {
      @Override
      RaftMessage message(RaftMessage message) {
        return message instanceof RaftMessage.VoteReply reply
            ? new RaftMessage.VoteReply(reply.term(), reply.granted(), 0)
            : message;
      }
    };
  }

  /** It stands as if it had been told to, like one that obeys a TimeoutNow which was given up. */
  static SimulatedReplica callsEveryElectionAHandOver(SimulatedReplica real) {
    return new Sabotaged(real) {
      @Override
      RaftMessage message(RaftMessage message) {
        return message instanceof RaftMessage.RequestVote request
            ? new RaftMessage.RequestVote(request.term(), request.last(), true)
            : message;
      }
    };
  }

  /** Nobody's log is found too old to be voted for (Raft §5.4.1). */
  static SimulatedReplica votesForAnyLog(SimulatedReplica real) {
    return new Sabotaged(real) {
      @Override
      RaftMessage heard(RaftMessage message) {
        LogPosition far = new LogPosition(Integer.MAX_VALUE, Integer.MAX_VALUE);
        if (message instanceof RaftMessage.RequestVote request) {
          return new RaftMessage.RequestVote(request.term(), far, request.transfer());
        }
        return message instanceof RaftMessage.RequestPreVote request
            ? new RaftMessage.RequestPreVote(request.term(), far)
            : message;
      }
    };
  }

  /** Votes of an earlier term are counted in this one (P2, P9). */
  static SimulatedReplica countsOldVotes(SimulatedReplica real) {
    return new Sabotaged(real) {
      @Override
      RaftMessage heard(RaftMessage message) {
        return message instanceof RaftMessage.VoteReply reply
            ? new RaftMessage.VoteReply(
                Math.max(reply.term(), real.term()), reply.granted(), reply.promisedNanos())
            : message;
      }
    };
  }

  /** An ack names all that the leader has shown, not what this request covered (R12). */
  static SimulatedReplica acknowledgesTooMuch(SimulatedReplica real) {
    return new Sabotaged(real) {
      private long shown;

      @Override
      RaftMessage heard(RaftMessage message) {
        if (message instanceof RaftMessage.AppendEntries append) {
          shown = Math.max(shown, append.lastIndex());
        }
        return message;
      }

      @Override
      RaftMessage message(RaftMessage message) {
        return message instanceof RaftMessage.AppendAccepted accepted
            ? new RaftMessage.AppendAccepted(
                accepted.term(), accepted.round(), Math.max(shown, accepted.match()), 0)
            : message;
      }
    };
  }

  /** A no is sent as a yes (R12). */
  static SimulatedReplica acceptsWhatItRejects(SimulatedReplica real) {
    return new Sabotaged(real) {
      @Override
      RaftMessage message(RaftMessage message) {
        return message instanceof RaftMessage.AppendRejected rejected
            ? new RaftMessage.AppendAccepted(
                rejected.term(), rejected.round(), rejected.rejected(), 0)
            : message;
      }
    };
  }

  /** Followers are told that all they get is committed. */
  static SimulatedReplica commitsWhatItSends(SimulatedReplica real) {
    return new Sabotaged(real) {
      @Override
      RaftMessage message(RaftMessage message) {
        return message instanceof RaftMessage.AppendEntries append
            ? new RaftMessage.AppendEntries(
                append.term(),
                append.prev(),
                append.frames(),
                append.lastIndex(),
                append.round(),
                false)
            : message;
      }
    };
  }

  /** Followers are told that what a quorum has is committed, whatever its term (R1, Figure 8). */
  static SimulatedReplica commitsOldTermsByCounting(SimulatedReplica real, QuorumSystem group) {
    return new Sabotaged(real) {
      private final Map<NodeId, Long> match = new HashMap<>();
      private long term;

      @Override
      RaftInput in(RaftInput input) {
        if (real.term() != term || real.role() != RoleKind.LEADER) {
          match.clear();
          term = real.term();
        }
        if (input instanceof RaftInput.Received received
            && received.message() instanceof RaftMessage.AppendAccepted accepted
            && accepted.term() == term) {
          match.merge(received.from(), accepted.match(), Math::max);
        }
        return input;
      }

      @Override
      RaftMessage message(RaftMessage message) {
        if (!(message instanceof RaftMessage.AppendEntries append)) {
          return message;
        }
        long[] matches = match.values().stream().mapToLong(Long::longValue).sorted().toArray();
        int others = group.members().size() / 2;
        long counted =
            matches.length < others || others == 0 ? 0 : matches[matches.length - others];
        boolean old = append.prev().term() < append.term();
        long ofOldTerm = old ? Math.min(counted, append.prev().index()) : 0;
        return new RaftMessage.AppendEntries(
            append.term(),
            append.prev(),
            append.frames(),
            Math.max(append.commit(), ofOldTerm),
            append.round(),
            false);
      }
    };
  }

  /** Every answer passes for an answer to the latest round (R3). */
  static SimulatedReplica confirmsReadsByOldAnswers(SimulatedReplica real) {
    return new Sabotaged(real) {
      private long round;

      @Override
      RaftMessage message(RaftMessage message) {
        if (message instanceof RaftMessage.AppendEntries append) {
          round = append.round();
        }
        return message;
      }

      @Override
      RaftMessage heard(RaftMessage message) {
        return message instanceof RaftMessage.AppendAccepted accepted
            ? new RaftMessage.AppendAccepted(
                accepted.term(), Math.max(round, accepted.round()), accepted.match(), 0)
            : message;
      }
    };
  }

  /** A leader is never told of larger terms, so that it leads for ever (R31). */
  static SimulatedReplica neverStepsDown(SimulatedReplica real) {
    return new Sabotaged(real) {
      @Override
      public List<Output> on(RaftInput input, long nowNanos) {
        boolean unwelcome =
            real.role() == RoleKind.LEADER
                && input instanceof RaftInput.Received received
                && received.message().term() > real.term();
        return unwelcome ? List.of() : super.on(input, nowNanos);
      }
    };
  }

  /** Entries arrive at the machine in the wrong order. */
  static SimulatedReplica appliesOutOfOrder(SimulatedReplica real) {
    return new Sabotaged(real) {
      @Override
      Optional<Output> out(Output output) {
        return Optional.of(
            output instanceof Output.Apply apply && apply.frames().size() == 2
                ? new Output.Apply(List.of(apply.frames().get(1), apply.frames().get(0)))
                : output);
      }
    };
  }

  /** All lives of a peer are taken for one (R7). */
  static SimulatedReplica ignoresIncarnations(SimulatedReplica real) {
    return new Sabotaged(real) {
      @Override
      RaftInput in(RaftInput input) {
        return input instanceof RaftInput.Received received
            ? new RaftInput.Received(
                received.from(),
                new RaftHeader(received.header().group(), received.header().log(), 1),
                received.message())
            : input;
      }
    };
  }

  /** A node whose disk was lost is taken for the member that it was (P5, R9). */
  static SimulatedReplica takesAnyLogForTheFirst(SimulatedReplica real) {
    return new Sabotaged(real) {
      @Override
      RaftInput in(RaftInput input) {
        if (!(input instanceof RaftInput.Received received)) {
          return input;
        }
        RaftHeader trusting = new RaftHeader(0, 1, received.header().incarnation());
        return new RaftInput.Received(received.from(), trusting, received.message());
      }

      @Override
      public RaftHeader header() {
        return new RaftHeader(0, 1, real.header().incarnation());
      }
    };
  }

  /** One vote is counted for its voter and for one more (P9). */
  static SimulatedReplica countsOneVoteForTwo(SimulatedReplica real, QuorumSystem group) {
    return new Sabotaged(real) {
      /** The latest of each node: the replica ignores a vote that names another log or life. */
      private final Map<NodeId, RaftHeader> headers = new HashMap<>();

      @Override
      public List<Output> on(RaftInput input, long nowNanos) {
        List<Output> outputs = new ArrayList<>(super.on(input, nowNanos));
        if (input instanceof RaftInput.Received received) {
          headers.put(received.from(), received.header());
        }
        if (input instanceof RaftInput.Received received
            && received.message() instanceof RaftMessage.VoteReply vote
            && vote.granted()) {
          List<NodeId> voters = group.members();
          NodeId next = voters.get((voters.indexOf(received.from()) + 1) % voters.size());
          RaftHeader header = headers.get(next);
          if (header != null) {
            outputs.addAll(
                super.on(new RaftInput.Received(next, header, received.message()), nowNanos));
          }
        }
        return outputs;
      }
    };
  }
}
