package io.troupe.sharding.internal.backup.cut;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.proto.cut.CutMessage;
import io.troupe.sharding.internal.proto.cut.CutPage;
import io.troupe.sharding.internal.proto.cut.ReadCut;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.records.LargeItems;
import io.troupe.sharding.internal.shard.rolling.PagePieces;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads pages of cuts from the replica on any node, and answers other nodes that do so. These reads
 * do not pass through the shard's group: any replica answers, and no write waits for them.
 * Thread-safe.
 */
final class CutTransport {
  private static final Logger LOG = LoggerFactory.getLogger(CutTransport.class);

  private final List<Shard> shards;
  private final LargeCall<ReadCut, CutPage> pages;
  private final NodeRequests requests;
  private final Steps steps;

  CutTransport(NodeRequests requests, List<Shard> shards, LargeItems largePages, Steps steps) {
    this.shards = shards;

    this.requests = requests;
    this.steps = steps;
    this.pages =
        requests.serveLarge(
            "cut-page",
            ReadCut.parser(),
            CutPage.parser(),
            request -> CompletableFuture.completedStage(readHere(request)));
    requests.serve(CutMessage.BodyCase.READ, new PagePieces(largePages, this::readHere)::answer);
  }

  NodeId self() {
    return requests.self();
  }

  /** Returns a page, or fails with {@link NoAnswer}. */
  CompletionStage<CutPage> read(NodeId node, ReadCut request) {
    if (node.equals(self())) {
      return steps.blocking(() -> readHere(request));
    } else if (pages.isUnderstood()) {
      return pages.ask(node, request, Optional.empty());
    }
    return PagePieces.read(piece -> requests.ask(node, piece), request)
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
}
