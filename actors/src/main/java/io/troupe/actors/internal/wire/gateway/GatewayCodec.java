package io.troupe.actors.internal.wire.gateway;

import static io.troupe.actors.internal.wire.format.Fields.natural;

import io.troupe.actors.internal.wire.ActorMessage;
import io.troupe.actors.internal.wire.CarriedOutcome;
import io.troupe.actors.internal.wire.CarriedOutcome.Committed;
import io.troupe.actors.internal.wire.CarriedOutcome.Reason;
import io.troupe.actors.internal.wire.CarriedOutcome.Rejected;
import io.troupe.actors.internal.wire.CarriedOutcome.Unknown;
import io.troupe.actors.internal.wire.ClientReply;
import io.troupe.actors.internal.wire.ClientRequest;
import io.troupe.actors.internal.wire.DirectAccess;
import io.troupe.actors.internal.wire.DuplicateRun;
import io.troupe.actors.internal.wire.Envelope;
import io.troupe.actors.internal.wire.Hello;
import io.troupe.actors.internal.wire.Item;
import io.troupe.actors.internal.wire.Levels;
import io.troupe.actors.internal.wire.OtherVersion;
import io.troupe.actors.internal.wire.PaxosItem;
import io.troupe.actors.internal.wire.RaftItem;
import io.troupe.actors.internal.wire.RegisterItem;
import io.troupe.actors.internal.wire.SharedRound;
import io.troupe.actors.internal.wire.format.Fields;
import io.troupe.actors.internal.wire.format.FormatVersion;
import io.troupe.actors.internal.wire.format.WireFormatException;
import io.troupe.actors.internal.wire.proto.GatewayProto;
import io.troupe.protocols.raft.RaftHeader;
import io.troupe.protocols.support.Beat;
import io.troupe.protocols.support.SupportTiming;
import java.util.Optional;
import java.util.UUID;
import org.apache.pekko.actor.AddressFromURIString;

/** Encodes and decodes the messages between gateways. */
final class GatewayCodec {
  private GatewayCodec() {}

  static GatewayProto.Hello encode(Hello hello) {
    GatewayProto.Hello.Builder builder = GatewayProto.Hello.newBuilder();
    hello
        .direct()
        .ifPresent(direct -> builder.setDirectPort(direct.port()).setDirectToken(direct.token()));
    if (!hello.timing().equals(SupportTiming.DEFAULT)) {
      builder
          .setBeatMillis(hello.timing().beatMillis())
          .setLeaseMillis(hello.timing().leaseMillis());
    }
    hello.duplicate().ifPresent(run -> builder.setDuplicate(encode(run)));
    return builder
        .setFormat(FormatVersion.WIRE.newest())
        .setSystem(hello.system())
        .setNode(hello.node().value())
        .setDirectoryHigh(hello.directory().getMostSignificantBits())
        .setDirectoryLow(hello.directory().getLeastSignificantBits())
        .setIncarnation(hello.incarnation())
        .setWantsReply(hello.wantsReply())
        .setAddress(hello.address())
        .setGuest(hello.isGuest())
        .setUid(hello.uid())
        .setUnderstood(encodeLevel(hello.levels().understood()))
        .setLevel(encodeLevel(hello.levels().inUse()))
        .setSays(hello.says())
        .setRefuses(hello.refuses())
        .addAllHistories(hello.histories().stream().map(HistoryCodec::encode).toList())
        .build();
  }

  /** Returns a {@link Hello}, or an {@link OtherVersion}. */
  static Object decode(GatewayProto.Hello hello) {
    if (!FormatVersion.WIRE.reads(hello.getFormat()) && !hello.getAddress().isEmpty()) {
      return new OtherVersion(
          address(hello.getAddress()), hello.getFormat(), FormatVersion.WIRE.newest());
    }
    FormatVersion.WIRE.check(hello.getFormat());
    return new Hello(
        hello.getSystem(),
        Fields.nodeId(hello.getNode()),
        new UUID(hello.getDirectoryHigh(), hello.getDirectoryLow()),
        natural("incarnation", hello.getIncarnation()),
        address(hello.getAddress()),
        hello.getWantsReply(),
        hello.getGuest(),
        hello.getUid(),
        hello.getDirectPort() == 0
            ? Optional.empty()
            : Optional.of(new DirectAccess(hello.getDirectPort(), hello.getDirectToken())),
        new Levels(decodeLevel(hello.getUnderstood()), decodeLevel(hello.getLevel())),
        timing(hello),
        hello.getSays(),
        hello.getRefuses(),
        hello.getHistoriesList().stream().map(HistoryCodec::decode).toList(),
        hello.hasDuplicate() ? Optional.of(decode(hello.getDuplicate())) : Optional.empty());
  }

  private static GatewayProto.DuplicateRun encode(DuplicateRun run) {
    return GatewayProto.DuplicateRun.newBuilder()
        .setNode(run.node().value())
        .setIncarnation(run.incarnation())
        .setHolderAddress(run.holderAddress())
        .build();
  }

  private static DuplicateRun decode(GatewayProto.DuplicateRun run) {
    return new DuplicateRun(
        Fields.nodeId(run.getNode()),
        natural("incarnation", run.getIncarnation()),
        address(run.getHolderAddress()));
  }

  private static SupportTiming timing(GatewayProto.Hello hello) {
    return hello.getBeatMillis() == 0 && hello.getLeaseMillis() == 0
        ? SupportTiming.DEFAULT
        : new SupportTiming(hello.getBeatMillis(), hello.getLeaseMillis());
  }

  /** A missing level is 1. */
  private static int encodeLevel(int level) {
    return level == 1 ? 0 : level;
  }

  private static int decodeLevel(int field) {
    if (field < 0) {
      throw new WireFormatException(
          Integer.toUnsignedString(field) + " is not a compatibility level");
    }
    return Math.max(field, 1);
  }

  private static String address(String text) {
    if (AddressFromURIString.unapply(text).isEmpty()) {
      throw new WireFormatException("\"" + text + "\" is not the address of a node");
    }
    return text;
  }

  static GatewayProto.Envelope encode(Envelope envelope) {
    GatewayProto.Envelope.Builder builder =
        GatewayProto.Envelope.newBuilder()
            .setFormat(FormatVersion.WIRE.newest())
            .setFrom(envelope.from().value())
            .setFromIncarnation(envelope.fromIncarnation())
            .setTo(envelope.to().value())
            .setLevel(encodeLevel(envelope.level()));
    for (Item item : envelope.items()) {
      builder.addItems(ItemEncoder.encode(item));
    }
    envelope
        .beat()
        .ifPresent(beat ->
            builder.setBeat(
                GatewayProto.Beat.newBuilder()
                    .setCount(beat.count())
                    .setHeard(beat.heard())
                    .setNumber(beat.number())));
    SharedRound round = envelope.round();
    if (!round.isEmpty()) {
      builder.setRound(
          GatewayProto.SharedRound.newBuilder()
              .setAsked(round.asked())
              .setAnswered(round.answered())
              .setSupport(round.support()));
    }
    envelope.histories().ifPresent(news -> builder.setHistories(HistoryCodec.encode(news)));
    return builder.build();
  }

  static Envelope decode(GatewayProto.Envelope envelope) {
    FormatVersion.WIRE.check(envelope.getFormat());
    return new Envelope(
        Fields.nodeId(envelope.getFrom()),
        natural("from_incarnation", envelope.getFromIncarnation()),
        Fields.nodeId(envelope.getTo()),
        envelope.getItemsList().stream().map(GatewayCodec::decode).toList(),
        envelope.hasBeat() ? Optional.of(decode(envelope.getBeat())) : Optional.empty(),
        decodeLevel(envelope.getLevel()),
        decode(envelope.getRound()),
        envelope.hasHistories()
            ? Optional.of(HistoryCodec.decode(envelope.getHistories()))
            : Optional.empty());
  }

  private static SharedRound decode(GatewayProto.SharedRound round) {
    SharedRound decoded =
        new SharedRound(
            natural("asked", round.getAsked()),
            natural("answered", round.getAnswered()),
            natural("support", round.getSupport()));
    return decoded.isEmpty() ? SharedRound.NONE : decoded;
  }

  private static Beat decode(GatewayProto.Beat beat) {
    return new Beat(
        natural("count", beat.getCount()),
        natural("heard", beat.getHeard()),
        natural("number", beat.getNumber()));
  }

  private static Item decode(GatewayProto.Item item) {
    return switch (item.getBodyCase()) {
      case RAFT -> decode(item.getRaft());
      case REQUEST -> decode(item.getRequest());
      case REPLY -> decode(item.getReply());
      case PAXOS ->
          new PaxosItem(
              Fields.groupId(item.getPaxos().getSynod()),
              PaxosMessageCodec.decode(item.getPaxos().getMessage()));
      case REGISTER ->
          new RegisterItem(
              Fields.groupId(item.getRegister().getRegister()),
              RegisterMessageCodec.decode(item.getRegister().getMessage()));
      case BULK_CHUNK -> BulkChunkCodec.decode(item.getBulkChunk());
      case ACTOR_MESSAGE -> decode(item.getActorMessage());
      case BODY_NOT_SET -> throw new WireFormatException("unknown kind of item");
    };
  }

  private static ActorMessage decode(GatewayProto.ActorMessage item) {
    return new ActorMessage(
        item.getPath(), item.getSerializer(), item.getManifest(), Fields.decode(item.getMessage()));
  }

  private static RaftItem decode(GatewayProto.RaftItem item) {
    return new RaftItem(
        Fields.groupId(item.getGroup()),
        new RaftHeader(
            natural("group_number", item.getGroupNumber()),
            natural("log", item.getLog()),
            natural("incarnation", item.getIncarnation())),
        RaftMessageDecoder.decode(item.getMessage()));
  }

  private static ClientRequest decode(GatewayProto.ClientRequest request) {
    ClientRequest.Kind kind =
        switch (request.getKind()) {
          case REQUEST_KIND_WRITE -> ClientRequest.Kind.WRITE;
          case REQUEST_KIND_READ -> ClientRequest.Kind.READ;
          case REQUEST_KIND_READ_INDEX -> ClientRequest.Kind.READ_INDEX;
          case REQUEST_KIND_CHANGE_MEMBERS -> ClientRequest.Kind.CHANGE_MEMBERS;
          case REQUEST_KIND_UNSPECIFIED, UNRECOGNIZED ->
              throw new WireFormatException("unknown kind of request: " + request.getKindValue());
        };
    return new ClientRequest(
        request.getRequestId(),
        Fields.groupId(request.getGroup()),
        kind,
        Fields.decode(request.getCommand()));
  }

  private static ClientReply decode(GatewayProto.ClientReply reply) {
    return new ClientReply(reply.getRequestId(), Fields.groupId(reply.getGroup()), outcome(reply));
  }

  private static CarriedOutcome outcome(GatewayProto.ClientReply reply) {
    return switch (reply.getOutcomeCase()) {
      case COMMITTED ->
          new Committed(
              natural("index", reply.getCommitted().getIndex()),
              Fields.decode(reply.getCommitted().getReply()));
      case REJECTED -> decode(reply.getRejected());
      case UNKNOWN -> new Unknown(reply.getUnknown().getText());
      case OUTCOME_NOT_SET -> throw new WireFormatException("a reply without an outcome");
    };
  }

  private static Rejected decode(GatewayProto.Rejected rejected) {
    return new Rejected(
        Reason.ofCode(rejected.getReasonValue()),
        rejected.getText(),
        rejected.hasLeader() ? Optional.of(Fields.nodeId(rejected.getLeader())) : Optional.empty());
  }
}
