package io.troupe.actors.internal.wire.format;

import static io.troupe.actors.internal.wire.format.Fields.natural;

import io.troupe.actors.internal.wire.proto.PaxosProto;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.paxos.AcceptorMembership;
import io.troupe.protocols.paxos.AcceptorState;
import io.troupe.protocols.paxos.Ballot;
import io.troupe.protocols.paxos.Introduction;
import io.troupe.protocols.paxos.LastAccepted;
import io.troupe.protocols.paxos.Proposal;
import io.troupe.protocols.paxos.register.RegisterKey;
import io.troupe.protocols.paxos.register.RegisterState;
import java.util.SortedMap;
import java.util.TreeMap;

/** The field types that the messages and the events of Paxos share. */
public final class PaxosFields {
  private PaxosFields() {}

  public static PaxosProto.Ballot encode(Ballot ballot) {
    return PaxosProto.Ballot.newBuilder()
        .setRound(ballot.round())
        .setNode(ballot.node().value())
        .setIncarnation(ballot.incarnation())
        .build();
  }

  public static Ballot decode(PaxosProto.Ballot ballot) {
    return new Ballot(
        natural("round", ballot.getRound()),
        Fields.nodeId(ballot.getNode()),
        natural("incarnation", ballot.getIncarnation()));
  }

  public static PaxosProto.Standing encode(AcceptorMembership standing) {
    PaxosProto.Standing.Builder builder = PaxosProto.Standing.newBuilder().setLog(standing.log());
    standing.members().forEach((node, log) -> builder.putMembers(node.value(), log));
    return builder.build();
  }

  public static AcceptorMembership decode(PaxosProto.Standing standing) {
    SortedMap<NodeId, Long> members = new TreeMap<>();
    standing
        .getMembersMap()
        .forEach((node, log) -> members.put(Fields.nodeId(node), natural("members", log)));
    return new AcceptorMembership(natural("log", standing.getLog()), members);
  }

  public static PaxosProto.Introduction encode(Introduction who) {
    return PaxosProto.Introduction.newBuilder()
        .setQuestion(who.question())
        .setStanding(encode(who.standing()))
        .setBallot(encode(who.ballot()))
        .build();
  }

  public static Introduction decode(PaxosProto.Introduction who) {
    return new Introduction(
        natural("question", who.getQuestion()), decode(who.getStanding()), decode(who.getBallot()));
  }

  public static PaxosProto.AcceptorState encode(AcceptorState<Bytes> state) {
    PaxosProto.AcceptorState.Builder builder =
        PaxosProto.AcceptorState.newBuilder().setPromised(encode(state.promised()));
    state.lastAccepted().proposal().map(PaxosFields::encode).ifPresent(builder::setLastAccepted);
    return builder.build();
  }

  public static AcceptorState<Bytes> decode(PaxosProto.AcceptorState state) {
    Ballot promised = decode(state.getPromised());
    LastAccepted<Bytes> last =
        state.hasLastAccepted() ? decode(state.getLastAccepted()) : LastAccepted.nothing();
    if (last.ballot().isAbove(promised)) {
      throw new WireFormatException(
          "an acceptor has accepted " + last + ", above its promise " + promised);
    }
    return new AcceptorState<>(promised, last);
  }

  public static PaxosProto.Proposal encode(Proposal<Bytes> proposal) {
    return PaxosProto.Proposal.newBuilder()
        .setBallot(encode(proposal.ballot()))
        .setValue(Fields.encode(proposal.value()))
        .build();
  }

  public static Proposal<Bytes> decode(PaxosProto.Proposal proposal) {
    return new Proposal<>(decode(proposal.getBallot()), Fields.decode(proposal.getValue()));
  }

  public static PaxosProto.StateProposal encodeState(Proposal<RegisterState> proposal) {
    PaxosProto.StateProposal.Builder builder =
        PaxosProto.StateProposal.newBuilder().setBallot(encode(proposal.ballot()));
    proposal.value().value().map(Fields::encode).ifPresent(builder::setValue);
    return builder.build();
  }

  public static Proposal<RegisterState> decodeState(PaxosProto.StateProposal proposal) {
    return new Proposal<>(
        decode(proposal.getBallot()),
        proposal.hasValue()
            ? RegisterState.of(Fields.decode(proposal.getValue()))
            : RegisterState.EMPTY);
  }

  public static RegisterKey key(String value) {
    if (value.length() > RegisterKey.MAX_CHARS) {
      throw new WireFormatException("a key has " + value.length() + " characters");
    }
    return new RegisterKey(value);
  }
}
