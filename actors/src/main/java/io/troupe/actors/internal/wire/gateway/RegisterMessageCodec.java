package io.troupe.actors.internal.wire.gateway;

import io.troupe.actors.internal.wire.format.PaxosFields;
import io.troupe.actors.internal.wire.format.WireFormatException;
import io.troupe.actors.internal.wire.proto.PaxosProto;
import io.troupe.protocols.paxos.LastAccepted;
import io.troupe.protocols.paxos.register.Holdings;
import io.troupe.protocols.paxos.register.RegisterKey;
import io.troupe.protocols.paxos.register.RegisterMessage;
import io.troupe.protocols.paxos.register.RegisterMessage.Accept;
import io.troupe.protocols.paxos.register.RegisterMessage.Accepted;
import io.troupe.protocols.paxos.register.RegisterMessage.Erase;
import io.troupe.protocols.paxos.register.RegisterMessage.Erased;
import io.troupe.protocols.paxos.register.RegisterMessage.Introduce;
import io.troupe.protocols.paxos.register.RegisterMessage.Introduced;
import io.troupe.protocols.paxos.register.RegisterMessage.OfKey;
import io.troupe.protocols.paxos.register.RegisterMessage.Prepare;
import io.troupe.protocols.paxos.register.RegisterMessage.Promise;
import io.troupe.protocols.paxos.register.RegisterMessage.Refused;
import io.troupe.protocols.paxos.register.RegisterMessage.Rejected;
import io.troupe.protocols.paxos.register.RegisterState;
import java.util.Optional;

/** A message between roles of replicated registers, to and from its form on the wire. */
final class RegisterMessageCodec {
  private RegisterMessageCodec() {}

  static PaxosProto.RegisterMessage encode(RegisterMessage message) {
    PaxosProto.RegisterMessage.Builder builder = PaxosProto.RegisterMessage.newBuilder();
    if (message instanceof OfKey about) {
      builder.setKey(about.key().value());
    }
    switch (message) {
      case Accept accept ->
          builder
              .getAcceptBuilder()
              .setProposal(PaxosFields.encodeState(accept.proposal()))
              .setNext(PaxosFields.encode(accept.next()));
      case Accepted accepted ->
          builder.getAcceptedBuilder().setBallot(PaxosFields.encode(accepted.ballot()));
      case Prepare prepare ->
          builder.getPrepareBuilder().setBallot(PaxosFields.encode(prepare.ballot()));
      case Promise promise -> setPromise(builder, promise);
      case Rejected rejected ->
          builder
              .getRejectedBuilder()
              .setBallot(PaxosFields.encode(rejected.ballot()))
              .setPromised(PaxosFields.encode(rejected.promised()))
              .setNeverAccepted(rejected.neverAccepted());
      case Refused refused ->
          builder.getRefusedBuilder().setBallot(PaxosFields.encode(refused.ballot()));
      case Erase erase -> builder.getEraseBuilder().setBallot(PaxosFields.encode(erase.ballot()));
      case Erased erased ->
          builder.getErasedBuilder().setBallot(PaxosFields.encode(erased.ballot()));
      case Introduce introduce -> setIntroduce(builder, introduce);
      case Introduced introduced -> setIntroduced(builder, introduced);
    }
    return builder.build();
  }

  static RegisterMessage decode(PaxosProto.RegisterMessage message) {
    return switch (message.getBodyCase()) {
      case INTRODUCE -> introduce(message.getIntroduce());
      case INTRODUCED -> introduced(message.getIntroduced());
      default -> decodeOfKey(message);
    };
  }

  private static Introduce introduce(PaxosProto.RegisterIntroduce body) {
    return new Introduce(
        PaxosFields.decode(body.getWho()),
        body.hasAfter() ? Optional.of(PaxosFields.key(body.getAfter())) : Optional.empty());
  }

  private static Introduced introduced(PaxosProto.RegisterIntroduced body) {
    return new Introduced(
        PaxosFields.decode(body.getWho()),
        body.hasHeld() ? Optional.of(holdings(body.getHeld())) : Optional.empty());
  }

  private static Holdings holdings(PaxosProto.Holdings held) {
    return new Holdings(
        PaxosFields.decode(held.getHighest()),
        held.hasAfter() ? Optional.of(PaxosFields.key(held.getAfter())) : Optional.empty(),
        held.getAcceptedList().stream()
            .map(it ->
                new Holdings.Accepted(
                    PaxosFields.key(it.getKey()), PaxosFields.decodeState(it.getProposal())))
            .toList(),
        held.getLast());
  }

  private static OfKey decodeOfKey(PaxosProto.RegisterMessage message) {
    RegisterKey key = PaxosFields.key(message.getKey());
    return switch (message.getBodyCase()) {
      case PREPARE -> new Prepare(key, PaxosFields.decode(message.getPrepare().getBallot()));
      case PROMISE -> promise(key, message.getPromise());
      case ACCEPT ->
          new Accept(
              key,
              PaxosFields.decodeState(message.getAccept().getProposal()),
              PaxosFields.decode(message.getAccept().getNext()));
      case ACCEPTED -> new Accepted(key, PaxosFields.decode(message.getAccepted().getBallot()));
      case REJECTED ->
          new Rejected(
              key,
              PaxosFields.decode(message.getRejected().getBallot()),
              PaxosFields.decode(message.getRejected().getPromised()),
              message.getRejected().getNeverAccepted());
      case REFUSED -> new Refused(key, PaxosFields.decode(message.getRefused().getBallot()));
      case ERASE -> new Erase(key, PaxosFields.decode(message.getErase().getBallot()));
      case ERASED -> new Erased(key, PaxosFields.decode(message.getErased().getBallot()));
      default -> throw new WireFormatException("unknown kind of register message");
    };
  }

  private static Promise promise(RegisterKey key, PaxosProto.RegisterPromise body) {
    LastAccepted<RegisterState> last =
        body.hasLastAccepted()
            ? PaxosFields.decodeState(body.getLastAccepted())
            : LastAccepted.nothing();
    return new Promise(key, PaxosFields.decode(body.getBallot()), last);
  }

  private static void setPromise(PaxosProto.RegisterMessage.Builder to, Promise message) {
    PaxosProto.RegisterPromise.Builder body = to.getPromiseBuilder();
    body.setBallot(PaxosFields.encode(message.ballot()));
    message
        .lastAccepted()
        .proposal()
        .map(PaxosFields::encodeState)
        .ifPresent(body::setLastAccepted);
  }

  private static void setIntroduce(PaxosProto.RegisterMessage.Builder to, Introduce message) {
    PaxosProto.RegisterIntroduce.Builder body = to.getIntroduceBuilder();
    body.setWho(PaxosFields.encode(message.who()));
    message.after().map(RegisterKey::value).ifPresent(body::setAfter);
  }

  private static void setIntroduced(PaxosProto.RegisterMessage.Builder to, Introduced message) {
    PaxosProto.RegisterIntroduced.Builder body = to.getIntroducedBuilder();
    body.setWho(PaxosFields.encode(message.who()));
    message.held().map(RegisterMessageCodec::encode).ifPresent(body::setHeld);
  }

  private static PaxosProto.Holdings encode(Holdings held) {
    PaxosProto.Holdings.Builder builder =
        PaxosProto.Holdings.newBuilder()
            .setHighest(PaxosFields.encode(held.highest()))
            .setLast(held.isLast());
    held.after().map(RegisterKey::value).ifPresent(builder::setAfter);
    for (Holdings.Accepted each : held.accepted()) {
      builder
          .addAcceptedBuilder()
          .setKey(each.key().value())
          .setProposal(PaxosFields.encodeState(each.proposal()));
    }
    return builder.build();
  }
}
