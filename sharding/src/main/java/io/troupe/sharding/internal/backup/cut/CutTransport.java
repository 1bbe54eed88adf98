package io.troupe.sharding.internal.backup.cut;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.common.ShardingDispatcher;
import io.troupe.sharding.internal.common.Steps;
import io.troupe.sharding.internal.common.SystemActors;
import io.troupe.sharding.internal.proto.cut.CutMessage;
import io.troupe.sharding.internal.proto.cut.CutPage;
import io.troupe.sharding.internal.proto.cut.PagePiece;
import io.troupe.sharding.internal.proto.cut.ReadCut;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.records.LargeItems;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import troupe.shaded.protobuf.ByteString;
import troupe.shaded.protobuf.InvalidProtocolBufferException;

/**
 * Reads pages of cuts from the replica on any node, and answers other nodes that do so. These reads
 * do not pass through the shard's group: any replica answers, and no write waits for them. Messages
 * are encoded {@link CutMessage}s, and may be lost. Thread-safe.
 */
final class CutTransport {
  private static final Logger LOG = LoggerFactory.getLogger(CutTransport.class);
  private static final String NAME = "troupe-cuts";

  /** A larger page goes to another node in pieces. */
  private static final int PIECE_BYTES = 128 << 10;

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** One replica does not answer. Another one may. */
  static final class NoAnswer extends RuntimeException {
    private static final long serialVersionUID = 1;

    private NoAnswer(String why) {
      super(why, null, false, false);
    }
  }

  private final ReplicaHost host;
  private final NodeId self;
  private final List<Shard> shards;
  private final LargeItems largePages;
  private final LongSupplier requests;
  private final Steps steps;

  /** Each for {@link #TIMEOUT} at most. */
  private final Map<Long, CompletableFuture<PagePiece>> waiting = new ConcurrentHashMap<>();

  /**
   * @param requests gives numbers that this node has not used before
   */
  CutTransport(
      ActorSystem<?> system,
      List<Shard> shards,
      LargeItems largePages,
      LongSupplier requests,
      Steps steps) {
    this.host = ReplicaHost.get(system);
    this.self = host.self().orElseThrow();
    this.shards = shards;
    this.largePages = largePages;
    this.requests = requests;
    this.steps = steps;
    SystemActors.startStateless(
        system, Behaviors.receiveMessage(this::onMessage), NAME, ShardingDispatcher.IO);
  }

  NodeId self() {
    return self;
  }

  /** Returns a page, or fails with {@link NoAnswer}. */
  CompletionStage<CutPage> read(NodeId node, ReadCut request) {
    return node.equals(self)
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
    return ask(node, request.toBuilder().setSkip(begun.size()).build())
        .thenCompose(
            piece -> {
              ByteString more = begun.concat(piece.getBytes());
              return more.size() < piece.getTotalBytes()
                  ? readRest(node, request, more)
                  : CompletableFuture.completedStage(more);
            });
  }

  private CompletionStage<PagePiece> ask(NodeId node, ReadCut request) {
    if (!host.isReachable(node)) {
      return CompletableFuture.failedStage(new NoAnswer("is unreachable"));
    }
    long number = requests.getAsLong();
    CompletableFuture<PagePiece> answer = new CompletableFuture<>();
    Cancellable timeout =
        steps
            .scheduler()
            .scheduleOnce(
                TIMEOUT,
                () -> answer.completeExceptionally(new NoAnswer("does not answer")),
                steps.executor());
    waiting.put(number, answer);
    send(node, CutMessage.newBuilder().setRequest(number).setRead(request));
    return answer.whenComplete(
        (piece, failure) -> {
          waiting.remove(number);
          timeout.cancel();
        });
  }

  private void send(NodeId node, CutMessage.Builder message) {
    byte[] bytes = message.setSender(self.value()).build().toByteArray();
    host.addressOf(node)
        .ifPresent(
            address -> host.surroundings().actorAt(address, "/system/" + NAME).accept(bytes));
  }

  private Behavior<Object> onMessage(Object bytes) {
    try {
      if (bytes instanceof byte[] encoded) {
        onMessage(CutMessage.parseFrom(encoded));
      }
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      LOG.warn("A message about a cut is not readable, and is dropped", e);
    }
    return Behaviors.same();
  }

  private void onMessage(CutMessage message) {
    CompletableFuture<PagePiece> asked = waiting.get(message.getRequest());
    if (message.hasRead()) {
      CutMessage.Builder answer = CutMessage.newBuilder().setRequest(message.getRequest());
      try {
        answer.setPiece(pieceOf(message.getRead()));
      } catch (NoAnswer none) {
        answer.setMissing(String.valueOf(none.getMessage()));
      }
      send(new NodeId(message.getSender()), answer);
    } else if (asked != null && message.hasPiece()) {
      asked.complete(message.getPiece());
    } else if (asked != null) {
      asked.completeExceptionally(new NoAnswer(message.getMissing()));
    }
  }

  /** A page that is not kept is read again, and has the same bytes. */
  private PagePiece pieceOf(ReadCut request) {
    int shard = request.getShard();
    ReadCut ofPage = request.toBuilder().clearSkip().build();
    ByteBuffer page =
        largePages
            .get(shard, ofPage)
            .orElseGet(() -> ByteBuffer.wrap(readHere(ofPage).toByteArray()));
    int length = Math.min(page.limit() - request.getSkip(), PIECE_BYTES);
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
