package io.troupe.actors.internal.transport.direct;

import io.troupe.actors.internal.wire.DirectAccess;
import io.troupe.actors.internal.wire.Envelope;
import io.troupe.protocols.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import troupe.shaded.io.netty.buffer.ByteBuf;
import troupe.shaded.io.netty.channel.ChannelHandlerContext;
import troupe.shaded.io.netty.channel.ChannelPipeline;
import troupe.shaded.io.netty.channel.SimpleChannelInboundHandler;

/**
 * The connection that takes large chunks to one incarnation of another node. It is made for the
 * first chunk, and closed when it is idle, so that no firewall forgets it. Its own thread encodes,
 * checks and encrypts. Delivers at most once. The senders' window bounds what waits here.
 * Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what failed shows when the channel closes
public final class BulkConnection {
  private static final Logger LOG = LoggerFactory.getLogger(BulkConnection.class);

  static final int IDLE_SECONDS = 30;

  /** The connection is closed if no chunk is confirmed for so long. */
  private static final int SILENT_SECONDS = 4;

  /**
   * The first chunks wait so long for the connection, as chunks on two ways overtake each other.
   */
  private static final int WAIT_MILLIS = 500;

  /** After a failure, chunks take the other way for so long. */
  private static final int PAUSE_MILLIS = 5_000;

  private enum State {
    /** The next chunk begins to connect. */
    IDLE,
    /** Chunks wait. */
    CONNECTING,
    OPEN,
    /** Chunks take the other way: the attempt takes long, or has failed. */
    UNUSABLE
  }

  private record Chunk(Envelope envelope, Runnable onArrived, Runnable otherWay) {}

  private final NodeId node;
  private final PeerHost host;
  private final DirectAccess access;
  private final Dialer dialer;
  private volatile State state = State.IDLE;
  private volatile boolean isClosed;

  // These belong to the dialer's thread.
  private final List<Chunk> waiting = new ArrayList<>();
  private final Queue<Runnable> unconfirmed = new ArrayDeque<>();
  private @Nullable OutgoingChannel channel;
  private int quietSeconds;

  BulkConnection(NodeId node, PeerHost host, DirectAccess access, Dialer dialer) {
    this.node = node;
    this.host = host;
    this.access = access;
    this.dialer = dialer;
  }

  public boolean isOpen() {
    return state == State.OPEN;
  }

  /**
   * Sends an envelope of up to 1 MiB. At most one of the two tasks runs, and must not block.
   * Neither does if the connection ends while the envelope is under way.
   *
   * @param onArrived runs when the other node has passed the envelope on
   * @param otherWay runs if the envelope was not sent, as there is no connection
   */
  public void send(Envelope envelope, Runnable onArrived, Runnable otherWay) {
    dialer.after(0, () -> send(new Chunk(envelope, onArrived, otherWay)));
  }

  /** Ends the connection for good. */
  public void close() {
    isClosed = true;
    if (state != State.IDLE) {
      dialer.after(0, () -> Optional.ofNullable(channel).ifPresent(OutgoingChannel::closeAtOnce));
    }
  }

  private void send(Chunk chunk) {
    if (channel != null) {
      write(channel, chunk);
    } else if (state == State.UNUSABLE || isClosed) {
      chunk.otherWay().run();
    } else {
      waiting.add(chunk);
      if (state == State.IDLE) {
        connect();
      }
    }
  }

  private void write(OutgoingChannel open, Chunk chunk) {
    if (!open.isWritable()) {
      return; // the node does not read, and the connection is about to be closed for that
    }
    if (unconfirmed.isEmpty()) {
      quietSeconds = 0;
    }
    unconfirmed.add(chunk.onArrived());
    open.writeAndFlush(ChunkFrames.encode(chunk.envelope(), open.alloc()));
  }

  private void connect() {
    state = State.CONNECTING;
    dialer.after(
        WAIT_MILLIS,
        () -> {
          if (state == State.CONNECTING) {
            become(State.UNUSABLE);
          }
        });
    dialer.locate(
        host,
        addresses -> {
          if (addresses.isEmpty()) {
            onEnded("its name has no address");
          } else {
            dialer.dial(
                host,
                addresses.getFirst(),
                access,
                /* needsAnswer= */ true,
                this::onReady,
                this::onEnded);
          }
        });
  }

  private void onReady(OutgoingChannel ready) {
    ChannelPipeline pipeline = ready.pipeline();
    pipeline.addBefore(pipeline.context(OutgoingEnd.class).name(), "arrivals", new Arrivals());
    channel = ready;
    quietSeconds = 0;
    become(State.OPEN);
    watch(ready);
  }

  /** Counts its own runs, so that a pause of this node is not the other's silence. */
  private void watch(OutgoingChannel watched) {
    if (!watched.equals(channel)) {
      return;
    }
    if (isClosed || quietSeconds++ >= (unconfirmed.isEmpty() ? IDLE_SECONDS : SILENT_SECONDS)) {
      watched.closeAtOnce();
    } else {
      dialer.after(1_000, () -> watch(watched));
    }
  }

  private void onEnded(String why) {
    boolean hasFailed = channel == null || !unconfirmed.isEmpty();
    channel = null;
    unconfirmed.clear();
    become(hasFailed ? State.UNUSABLE : State.IDLE);
    if (hasFailed && !isClosed) {
      LOG.debug("no bulk connection to node {} for now: {}", node, why);
      dialer.after(PAUSE_MILLIS, () -> become(State.IDLE));
    }
  }

  private void become(State next) {
    state = next;
    List<Chunk> waited = List.copyOf(waiting);
    waiting.clear();
    waited.forEach(this::send);
  }

  /** Reads the other node's confirmations. */
  private final class Arrivals extends SimpleChannelInboundHandler<ByteBuf> {
    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf in) {
      while (in.isReadable()) {
        if (in.readByte() != ChunkFrames.ARRIVED || unconfirmed.isEmpty()) {
          context.close();
          return;
        }
        quietSeconds = 0;
        unconfirmed.remove().run();
      }
    }
  }
}
