package io.troupe.actors.internal.wire.gateway;

import io.troupe.actors.internal.wire.BulkChunk;
import io.troupe.actors.internal.wire.format.Fields;
import io.troupe.actors.internal.wire.format.WireFormatException;
import io.troupe.actors.internal.wire.proto.GatewayProto;

/** Encodes and decodes the chunks of bulk calls. */
final class BulkChunkCodec {
  private BulkChunkCodec() {}

  static GatewayProto.BulkChunk encode(BulkChunk chunk) {
    return GatewayProto.BulkChunk.newBuilder()
        .setCall(chunk.call())
        .setKind(
            switch (chunk.kind()) {
              case REQUEST -> GatewayProto.BulkKind.BULK_KIND_REQUEST;
              case ANSWER -> GatewayProto.BulkKind.BULK_KIND_ANSWER;
              case FAILURE -> GatewayProto.BulkKind.BULK_KIND_FAILURE;
              case BUSY -> GatewayProto.BulkKind.BULK_KIND_BUSY;
            })
        .setService(chunk.service())
        .setTotalBytes(chunk.totalBytes())
        .setOffset(chunk.offset())
        .setBytes(Fields.encode(chunk.bytes()))
        .build();
  }

  static BulkChunk decode(GatewayProto.BulkChunk chunk) {
    BulkChunk.Kind kind =
        switch (chunk.getKind()) {
          case BULK_KIND_REQUEST -> BulkChunk.Kind.REQUEST;
          case BULK_KIND_ANSWER -> BulkChunk.Kind.ANSWER;
          case BULK_KIND_FAILURE -> BulkChunk.Kind.FAILURE;
          case BULK_KIND_BUSY -> BulkChunk.Kind.BUSY;
          case BULK_KIND_UNSPECIFIED, UNRECOGNIZED ->
              throw new WireFormatException("unknown kind of chunk: " + chunk.getKindValue());
        };
    return new BulkChunk(
        chunk.getCall(),
        kind,
        chunk.getService(),
        chunk.getTotalBytes(),
        chunk.getOffset(),
        Fields.decode(chunk.getBytes()));
  }
}
