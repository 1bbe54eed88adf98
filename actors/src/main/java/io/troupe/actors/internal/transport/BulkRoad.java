package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.wire.Addressee;
import io.troupe.actors.internal.wire.BulkChunk;
import io.troupe.actors.internal.wire.Item;
import io.troupe.actors.spi.Feature;
import io.troupe.persistence.internal.settings.Heap;
import io.troupe.protocols.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes chunks of snapshots and of bulk calls to other nodes: over the bulk connection where there
 * is one, and otherwise with all other items. Delivers at most once, and in order while the way
 * stays the same. Thread-safe.
 */
public final class BulkRoad {
  /** Keeps a chunk below half of G1's smallest region, beyond which an array is costly. */
  static final int MAX_CHUNK_BYTES = 480 << 10;

  /** A larger item may not fit into a frame of Artery. */
  private static final int MAX_GATEWAY_BYTES = 224 << 10;

  /** Smaller chunks keep a slow link's queue short, and leave the window room to adapt. */
  private static final int CHUNKS_IN_WINDOW = 4;

  private record Started(Gateway gateway, Peers peers, NodeLevel level) {}

  private final CopyWindows windows;
  private final LongSupplier clock;
  private volatile @Nullable Started started;
  private volatile BiConsumer<NodeId, BulkChunk> calls = (from, tooEarly) -> {};

  public BulkRoad(Heap heap, LongSupplier clock) {
    this.windows = new CopyWindows(heap);
    this.clock = clock;
  }

  /** Called by the gateway. Chunks were lost before. */
  void start(Gateway gateway, Peers peers, Recipients recipients, NodeLevel level) {
    recipients.register(Addressee.BULK_CALLS, (from, item) -> calls.accept(from, (BulkChunk) item));
    started = new Started(gateway, peers, level);
  }

  /** Gives {@code receiver} the chunks of calls that arrive. It must not block. */
  public void receiveCalls(BiConsumer<NodeId, BulkChunk> receiver) {
    calls = receiver;
  }

  /** Returns whether the other nodes understand {@link Feature#BULK}. */
  public boolean isUnderstood() {
    Started now = started;
    return now != null && now.level().supports(Feature.BULK);
  }

  /** Returns the window in which each large chunk for a node needs a turn. */
  public CopyWindow windowTo(NodeId node) {
    return windows.to(node, clock.getAsLong());
  }

  /**
   * Returns how many bytes the next chunks for a node should have.
   *
   * @param usualBytes of a chunk that travels with all other items
   */
  public int chunkBytes(NodeId to, int usualBytes) {
    return peer(to).filter(Peer::hasBulkConnection).isPresent()
        ? Math.clamp(windowTo(to).limitBytes() / CHUNKS_IN_WINDOW, usualBytes, MAX_CHUNK_BYTES)
        : usualBytes;
  }

  /**
   * Sends a chunk, without blocking. One that was cut for a bulk connection which has ended since
   * may be lost.
   *
   * @param onArrived runs on any thread when the other node has got that far; must not block
   */
  public void send(NodeId to, Item chunk, Runnable onArrived) {
    Runnable otherWay = () -> sendThroughGateway(to, chunk, onArrived);
    peer(to).ifPresentOrElse(peer -> peer.sendInBulk(chunk, onArrived, otherWay), otherWay);
  }

  private Optional<Peer> peer(NodeId node) {
    Started now = started;
    return now != null && isUnderstood() ? now.peers().get(node) : Optional.empty();
  }

  /** The other node's gateway answers the question behind the chunk, and waits for no disk. */
  private void sendThroughGateway(NodeId to, Item chunk, Runnable onArrived) {
    Started now = started;
    if (now != null && chunk.encodedBytesAtMost() <= MAX_GATEWAY_BYTES) {
      now.gateway().tell(new GatewayCommand.Send(to, chunk));
      now.gateway().tell(new GatewayCommand.AskSupport(List.of(to), 1, answer -> onArrived.run()));
    }
  }
}
