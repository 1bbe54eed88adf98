package io.troupe.sharding.internal.backup.cut;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.proto.cut.CutMessage;
import io.troupe.sharding.internal.proto.cut.CutPage;
import io.troupe.sharding.internal.proto.cut.PagePiece;
import io.troupe.sharding.internal.proto.cut.ReadCut;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.records.LargeItems;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import troupe.shaded.protobuf.ByteString;

/**
 * Reads pages of cuts from the replica on any node, and answers other nodes that do so. These reads
 * do not pass through the shard's group: any replica answers, and no write waits for them.
 * Thread-safe.
 */
final class CutTransport {
  private static final Logger LOG = LoggerFactory.getLogger(CutTransport.class);

  private final List<Shard> shards;
  private final LargeItems largePages;
  private final NodeRequests requests;
  private final Steps steps;

  CutTransport(NodeRequests requests, List<Shard> shards, LargeItems largePages, Steps steps) {
    this.shards = shards;
    this.largePages = largePages;
    this.requests = requests;
    this.steps = steps;
    requests.serve(
        CutMessage.BodyCase.READ,
        request ->
            CompletableFuture.completedStage(
                CutMessage.newBuilder().setPiece(pieceOf(request.getRead()))));
  }

  NodeId self() {
    return requests.self();
  }

  /** Returns a page, or fails with {@link NoAnswer}. */
  CompletionStage<CutPage> read(NodeId node, ReadCut request) {
    return node.equals(self())
        ? steps.blocking(() -> readHere(request))
        : readRest(node, request, ByteString.EMPTY)
            .thenCompose(whole -> steps.blocking(() -> CutPage.parseFrom(whole)));
  }

  private CutPage readHere(ReadCut request) {
    Optional<CutPage> page;
    try {
      page = shards.get(request.getShard()).link().cuts().read(request);
    } catch (RuntimeException failed) {
      LOG.debug("shard {}: a cut cannot be read", request.getShard(), failed);
      throw new NoAnswer("cannot read it: " + failed.getMessage());
    }
    return page.orElseThrow(() -> new NoAnswer("does not have it"));
  }

  private CompletionStage<ByteString> readRest(NodeId node, ReadCut request, ByteString begun) {
    return requests
        .ask(node, CutMessage.newBuilder().setRead(request.toBuilder().setSkip(begun.size())))
        .thenApply(CutMessage::getPiece)
        .thenCompose(piece -> {
          ByteString more = begun.concat(piece.getBytes());
          return more.size() < piece.getTotalBytes()
              ? readRest(node, request, more)
              : CompletableFuture.completedStage(more);
        });
  }

  /** A page that is not kept is read again, and has the same bytes. */
  private PagePiece pieceOf(ReadCut request) {
    int shard = request.getShard();
    ReadCut ofPage = request.toBuilder().clearSkip().build();
    ByteBuffer page =
        largePages
            .get(shard, ofPage)
            .orElseGet(() -> ByteBuffer.wrap(readHere(ofPage).toByteArray()));
    int length = Math.min(page.limit() - request.getSkip(), NodeRequests.PIECE_BYTES);
    if (request.getSkip() < 0 || length < 0) {
      throw new NoAnswer("has a shorter page");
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
