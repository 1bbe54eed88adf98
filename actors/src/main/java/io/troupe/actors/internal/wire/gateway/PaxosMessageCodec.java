package io.troupe.actors.internal.wire.gateway;

import io.troupe.actors.internal.wire.format.PaxosFields;
import io.troupe.actors.internal.wire.format.WireFormatException;
import io.troupe.actors.internal.wire.proto.PaxosProto;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.paxos.LastAccepted;
import io.troupe.protocols.paxos.PaxosMessage;
import io.troupe.protocols.paxos.PaxosMessage.Accept;
import io.troupe.protocols.paxos.PaxosMessage.Accepted;
import io.troupe.protocols.paxos.PaxosMessage.Chosen;
import io.troupe.protocols.paxos.PaxosMessage.Inquire;
import io.troupe.protocols.paxos.PaxosMessage.Introduce;
import io.troupe.protocols.paxos.PaxosMessage.Introduced;
import io.troupe.protocols.paxos.PaxosMessage.Prepare;
import io.troupe.protocols.paxos.PaxosMessage.Promise;
import io.troupe.protocols.paxos.PaxosMessage.Rejected;
import java.util.Optional;

/** A message between roles of single-decree Paxos, to and from its form on the wire. */
final class PaxosMessageCodec {
  private PaxosMessageCodec() {}

  static PaxosProto.PaxosMessage encode(PaxosMessage message) {
    PaxosProto.PaxosMessage.Builder builder = PaxosProto.PaxosMessage.newBuilder();
    switch (message) {
      case Prepare prepare ->
          builder.getPrepareBuilder().setBallot(PaxosFields.encode(prepare.ballot()));
      case Promise promise -> setPromise(builder, promise);
      case Accept accept ->
          builder.getAcceptBuilder().setProposal(PaxosFields.encode(accept.proposal()));
      case Accepted accepted ->
          builder.getAcceptedBuilder().setProposal(PaxosFields.encode(accepted.proposal()));
      case Rejected rejected ->
          builder
              .getRejectedBuilder()
              .setBallot(PaxosFields.encode(rejected.ballot()))
              .setPromised(PaxosFields.encode(rejected.promised()));
      case Chosen told ->
          builder.getChosenBuilder().setProposal(PaxosFields.encode(told.proposal()));
      case Inquire _ -> builder.setInquire(PaxosProto.Inquire.getDefaultInstance());
      case Introduce introduce ->
          builder.getIntroduceBuilder().setWho(PaxosFields.encode(introduce.who()));
      case Introduced introduced -> setIntroduced(builder, introduced);
    }
    return builder.build();
  }

  static PaxosMessage decode(PaxosProto.PaxosMessage message) {
    return switch (message.getBodyCase()) {
      case PREPARE -> new Prepare(PaxosFields.decode(message.getPrepare().getBallot()));
      case PROMISE -> promise(message.getPromise());
      case ACCEPT -> new Accept(PaxosFields.decode(message.getAccept().getProposal()));
      case ACCEPTED -> new Accepted(PaxosFields.decode(message.getAccepted().getProposal()));
      case REJECTED ->
          new Rejected(
              PaxosFields.decode(message.getRejected().getBallot()),
              PaxosFields.decode(message.getRejected().getPromised()));
      case CHOSEN -> new Chosen(PaxosFields.decode(message.getChosen().getProposal()));
      case INQUIRE -> new Inquire();
      case INTRODUCE -> new Introduce(PaxosFields.decode(message.getIntroduce().getWho()));
      case INTRODUCED -> introduced(message.getIntroduced());
      case BODY_NOT_SET -> throw new WireFormatException("unknown kind of Paxos message");
    };
  }

  private static Introduced introduced(PaxosProto.Introduced body) {
    return new Introduced(
        PaxosFields.decode(body.getWho()),
        body.hasState() ? Optional.of(PaxosFields.decode(body.getState())) : Optional.empty());
  }

  private static Promise promise(PaxosProto.Promise body) {
    LastAccepted<Bytes> last =
        body.hasLastAccepted()
            ? PaxosFields.decode(body.getLastAccepted())
            : LastAccepted.nothing();
    return new Promise(PaxosFields.decode(body.getBallot()), last);
  }

  private static void setPromise(PaxosProto.PaxosMessage.Builder to, Promise message) {
    PaxosProto.Promise.Builder body = to.getPromiseBuilder();
    body.setBallot(PaxosFields.encode(message.ballot()));
    message.lastAccepted().proposal().map(PaxosFields::encode).ifPresent(body::setLastAccepted);
  }

  private static void setIntroduced(PaxosProto.PaxosMessage.Builder to, Introduced message) {
    PaxosProto.Introduced.Builder body = to.getIntroducedBuilder();
    body.setWho(PaxosFields.encode(message.who()));
    message.state().map(PaxosFields::encode).ifPresent(body::setState);
  }
}
