package io.troupe.actors.internal.wire.gateway;

import io.troupe.actors.internal.wire.ActorMessage;
import io.troupe.actors.internal.wire.BulkChunk;
import io.troupe.actors.internal.wire.CarriedOutcome.Committed;
import io.troupe.actors.internal.wire.CarriedOutcome.Rejected;
import io.troupe.actors.internal.wire.CarriedOutcome.Unknown;
import io.troupe.actors.internal.wire.ClientReply;
import io.troupe.actors.internal.wire.ClientRequest;
import io.troupe.actors.internal.wire.Item;
import io.troupe.actors.internal.wire.PaxosItem;
import io.troupe.actors.internal.wire.RaftItem;
import io.troupe.actors.internal.wire.RegisterItem;
import io.troupe.actors.internal.wire.format.Fields;
import io.troupe.actors.internal.wire.proto.GatewayProto;
import io.troupe.protocols.NodeId;

/** Encodes one item of an envelope; payloads are shared, not copied. */
final class ItemEncoder {

  private ItemEncoder() {}

  static GatewayProto.Item encode(Item item) {
    return switch (item) {
      case RaftItem raft -> encode(raft);
      case ClientRequest request -> encode(request);
      case ClientReply reply -> encode(reply);
      case BulkChunk chunk ->
          GatewayProto.Item.newBuilder().setBulkChunk(BulkChunkCodec.encode(chunk)).build();
      case ActorMessage message -> encode(message);
      case RegisterItem register -> encode(register);
      case PaxosItem paxos -> encode(paxos);
    };
  }

  private static GatewayProto.Item encode(RaftItem item) {
    return GatewayProto.Item.newBuilder()
        .setRaft(
            GatewayProto.RaftItem.newBuilder()
                .setGroup(item.group().value())
                .setLog(item.header().log())
                .setIncarnation(item.header().incarnation())
                .setGroupNumber(item.header().group())
                .setMessage(RaftMessageEncoder.encode(item.message())))
        .build();
  }

  private static GatewayProto.Item encode(ClientRequest request) {
    return GatewayProto.Item.newBuilder()
        .setRequest(
            GatewayProto.ClientRequest.newBuilder()
                .setRequestId(request.requestId())
                .setGroup(request.group().value())
                .setKind(
                    switch (request.kind()) {
                      case WRITE -> GatewayProto.RequestKind.REQUEST_KIND_WRITE;
                      case READ -> GatewayProto.RequestKind.REQUEST_KIND_READ;
                      case READ_INDEX -> GatewayProto.RequestKind.REQUEST_KIND_READ_INDEX;
                      case CHANGE_MEMBERS -> GatewayProto.RequestKind.REQUEST_KIND_CHANGE_MEMBERS;
                    })
                .setCommand(Fields.encode(request.command())))
        .build();
  }

  private static GatewayProto.Item encode(ClientReply reply) {
    GatewayProto.ClientReply.Builder builder =
        switch (reply.outcome()) {
          case Committed committed -> encode(committed);
          case Rejected rejected -> encode(rejected);
          case Unknown unknown -> encode(unknown);
        };
    return GatewayProto.Item.newBuilder()
        .setReply(builder.setRequestId(reply.requestId()).setGroup(reply.group().value()))
        .build();
  }

  private static GatewayProto.Item encode(PaxosItem item) {
    return GatewayProto.Item.newBuilder()
        .setPaxos(
            GatewayProto.PaxosItem.newBuilder()
                .setSynod(item.synod().value())
                .setMessage(PaxosMessageCodec.encode(item.message())))
        .build();
  }

  private static GatewayProto.Item encode(RegisterItem item) {
    return GatewayProto.Item.newBuilder()
        .setRegister(
            GatewayProto.RegisterItem.newBuilder()
                .setRegister(item.register().value())
                .setMessage(RegisterMessageCodec.encode(item.message())))
        .build();
  }

  private static GatewayProto.Item encode(ActorMessage item) {
    return GatewayProto.Item.newBuilder()
        .setActorMessage(
            GatewayProto.ActorMessage.newBuilder()
                .setPath(item.path())
                .setSerializer(item.serializer())
                .setManifest(item.manifest())
                .setMessage(Fields.encode(item.message())))
        .build();
  }

  private static GatewayProto.ClientReply.Builder encode(Committed committed) {
    return GatewayProto.ClientReply.newBuilder()
        .setCommitted(
            GatewayProto.Committed.newBuilder()
                .setIndex(committed.index())
                .setReply(Fields.encode(committed.reply())));
  }

  private static GatewayProto.ClientReply.Builder encode(Rejected rejected) {
    GatewayProto.Rejected.Builder builder =
        GatewayProto.Rejected.newBuilder()
            .setReasonValue(rejected.reason().code())
            .setText(rejected.text());
    rejected.leader().map(NodeId::value).ifPresent(builder::setLeader);
    return GatewayProto.ClientReply.newBuilder().setRejected(builder);
  }

  private static GatewayProto.ClientReply.Builder encode(Unknown unknown) {
    return GatewayProto.ClientReply.newBuilder()
        .setUnknown(GatewayProto.Unknown.newBuilder().setText(unknown.text()));
  }
}
