package io.troupe.sharding.internal.shard.rolling;

import io.troupe.sharding.internal.proto.cut.CutMessage;
import io.troupe.sharding.internal.proto.cut.CutPage;
import io.troupe.sharding.internal.proto.cut.PagePiece;
import io.troupe.sharding.internal.proto.cut.ReadCut;
import io.troupe.sharding.internal.shard.machine.records.LargeItems;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import troupe.shaded.protobuf.ByteString;

/** Asks for the pages of a cut piece by piece, and serves them so. Thread-safe. */
public final class PagePieces {
  static final int PIECE_BYTES = 128 << 10;

  private final LargeItems largePages;
  private final Function<ReadCut, CutPage> readHere;

  public PagePieces(LargeItems largePages, Function<ReadCut, CutPage> readHere) {
    this.largePages = largePages;
    this.readHere = readHere;
  }

  /** Returns an encoded page of the node that {@code node} asks. */
  public static CompletionStage<ByteString> read(
      Function<CutMessage.Builder, CompletionStage<CutMessage>> node, ReadCut request) {
    return readRest(node, request, ByteString.EMPTY);
  }

  private static CompletionStage<ByteString> readRest(
      Function<CutMessage.Builder, CompletionStage<CutMessage>> node,
      ReadCut request,
      ByteString begun) {
    return node.apply(CutMessage.newBuilder().setRead(request.toBuilder().setSkip(begun.size())))
        .thenApply(CutMessage::getPiece)
        .thenCompose(piece -> {
          ByteString more = begun.concat(piece.getBytes());
          return more.size() < piece.getTotalBytes()
              ? readRest(node, request, more)
              : CompletableFuture.completedStage(more);
        });
  }

  /** Answers another node's request for a piece. Blocks. */
  public CompletionStage<CutMessage.Builder> answer(CutMessage request) {
    return CompletableFuture.completedStage(
        CutMessage.newBuilder().setPiece(pieceOf(request.getRead())));
  }

  /** A page that is not kept is read again, and has the same bytes. */
  private PagePiece pieceOf(ReadCut request) {
    int shard = request.getShard();
    ReadCut ofPage = request.toBuilder().clearSkip().build();
    ByteBuffer page =
        largePages
            .get(shard, ofPage)
            .orElseGet(() -> ByteBuffer.wrap(readHere.apply(ofPage).toByteArray()));
    int length = Math.min(page.limit() - request.getSkip(), PIECE_BYTES);
    if (request.getSkip() < 0 || length < 0) {
      throw new IllegalArgumentException("has a shorter page");
    } else if (request.getSkip() + length < page.limit()) {
      largePages.keep(shard, ofPage, page);
    } else {
      largePages.drop(shard, ofPage);
    }
    return PagePiece.newBuilder()
        .setTotalBytes(page.limit())
        .setBytes(ByteString.copyFrom(page.slice(request.getSkip(), length)))
        .build();
  }
}
