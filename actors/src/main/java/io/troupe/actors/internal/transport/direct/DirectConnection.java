package io.troupe.actors.internal.transport.direct;

import io.troupe.actors.internal.wire.DirectAccess;
import io.troupe.actors.internal.wire.Envelope;
import io.troupe.actors.internal.wire.gateway.EncodedEnvelope;
import io.troupe.actors.spi.Connections;
import io.troupe.actors.spi.PeerLink;
import io.troupe.protocols.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import troupe.shaded.io.netty.buffer.ByteBuf;
import troupe.shaded.io.netty.buffer.ByteBufOutputStream;

/**
 * The connection to one incarnation of another node. It is made again whenever it ends, and the
 * node's addresses are looked up each time. Delivers at most once, in order while a connection
 * lasts. Thread-safe.
 */
public final class DirectConnection {
  private static final Logger LOG = LoggerFactory.getLogger(DirectConnection.class);

  /** The least time from the beginning of one attempt to connect to that of the next. */
  private static final int PAUSE_MILLIS = 500;

  /**
   * A younger connection is not replaced. It shows that the network works, so the other node is
   * probably slow, and more handshakes of TLS would make it slower.
   */
  private static final int MIN_AGE_MILLIS = 3_000;

  /** Keeps the attempts of many nodes apart. */
  private static final int MAX_JITTER_MILLIS = 50;

  private final NodeId node;
  private final PeerHost host;
  private final DirectAccess access;
  private final Dialer dialer;
  private final int maxFrameBytes;

  /** The connection, once the other node has answered on it. */
  private volatile @Nullable OutgoingChannel ready;

  /** The same, for bytes. */
  private volatile @Nullable Frames frames;

  private volatile boolean isClosed;
  private volatile boolean hasConnected;
  private volatile long readyNanos;
  private volatile boolean isDropping;

  /** Whether the connection was closed for its silence. */
  private volatile boolean isGivenUp;

  /** Belongs to the dialer's thread. */
  private final ConnectionWarning warning;

  DirectConnection(
      NodeId node,
      PeerHost host,
      DirectAccess access,
      Dialer dialer,
      Predicate<NodeId> isReachable,
      int maxFrameBytes) {
    this.node = node;
    this.host = host;
    this.access = access;
    this.dialer = dialer;
    this.maxFrameBytes = maxFrameBytes;
    this.warning = new ConnectionWarning(node, host.name() + ":" + access.port(), isReachable);
  }

  /**
   * Sends an envelope. Returns false if it must go another way, as there is no connection now, or
   * as it is too large. If the node does not read what waits for it, the envelope is lost.
   */
  public boolean send(Envelope envelope) {
    OutgoingChannel channel = ready;
    if (channel == null || !channel.isActive()) {
      return false;
    }
    long excessBytes = channel.bytesBeforeWritable();
    if (excessBytes == Long.MAX_VALUE) {
      return false; // it is being closed
    }
    boolean isFull = excessBytes > 0;
    if (isFull && !isDropping) {
      LOG.warn(
          "node {} does not read from its connection: messages to it are dropped until it does",
          node);
    }
    isDropping = isFull;
    if (isFull) {
      return true;
    }
    EncodedEnvelope encoded = new EncodedEnvelope(envelope);
    int bytes = encoded.sizeBytes();
    if (bytes > maxFrameBytes) {
      return false;
    }
    ByteBuf frame = channel.alloc().ioBuffer(DirectPort.LENGTH_BYTES + bytes).writeInt(bytes);
    try {
      encoded.writeTo(new ByteBufOutputStream(frame));
    } catch (IOException impossible) {
      throw new UncheckedIOException("an envelope is larger than its computed size", impossible);
    }
    channel.send(frame);
    return true;
  }

  /** Returns the connection that there is now, for a sender who must notice when it ends. */
  public Optional<PeerLink.Connection> present() {
    return Optional.ofNullable(frames);
  }

  private final class Frames implements PeerLink.Connection {
    private final OutgoingChannel channel;

    private Frames(OutgoingChannel channel) {
      this.channel = channel;
    }

    @Override
    public boolean send(byte[] frame) {
      if (frame.length > maxFrameBytes || !channel.isActive() || !channel.isWritable()) {
        return false;
      }
      channel.send(channel.frameOf(frame));
      return true;
    }

    @Override
    public void close() {
      channel.closeAtOnce();
    }
  }

  /** Returns why no connection can be made although the node is reachable, unless TLS is why. */
  public Optional<Connections.BlockedPort> blockedPort() {
    return warning.blockedPort().filter(it -> host.handshakeFailure().isEmpty());
  }

  /** Returns whether a connection was ever made. */
  public boolean hasConnected() {
    return hasConnected;
  }

  /** Replaces the connection, if there is one, as nothing that is sent on it seems to arrive. */
  public void reconnect() {
    OutgoingChannel channel = ready;
    if (channel != null && (isClosed || millisSince(readyNanos) >= MIN_AGE_MILLIS)) {
      isGivenUp = true;
      channel.closeAtOnce();
    }
  }

  /** Ends the connection for good. */
  public void close() {
    isClosed = true;
    reconnect();
  }

  void open() {
    if (!isClosed) {
      long beganNanos = System.nanoTime();
      dialer.locate(host, addresses -> connect(addresses, beganNanos));
    }
  }

  private void connect(List<InetAddress> addresses, long beganNanos) {
    if (addresses.isEmpty()) {
      onEnded("its name has no address", beganNanos);
      return;
    }
    InetAddress address = addresses.get(0);
    dialer.dial(
        host,
        address,
        access,
        /* needsAnswer= */ true,
        channel -> onReady(channel, address),
        why -> {
          if (!isClosed && (ready == null || isGivenUp || millisSince(beganNanos) < PAUSE_MILLIS)) {
            host.onFailed(address);
          }
          onEnded(why, beganNanos);
        });
  }

  /** Publishes the connection last, so that a sender sees its address and no outdated warning. */
  private void onReady(OutgoingChannel channel, InetAddress address) {
    host.onConnected(address);
    warning.connected();
    isGivenUp = false;
    hasConnected = true;
    readyNanos = System.nanoTime();
    ready = channel;
    frames = new Frames(channel);
    if (isClosed) {
      channel.closeAtOnce();
    }
  }

  /** A connection that had worked is made again at once: followers cannot wait for a pause. */
  private void onEnded(String why, long beganNanos) {
    long pauseMillis = Math.max(0, PAUSE_MILLIS - millisSince(beganNanos));
    if (ready == null && !isClosed) {
      // A pause of this node must not count as a long failure.
      warning.failed(why, Math.min(millisSince(beganNanos) + pauseMillis, MIN_AGE_MILLIS));
      pauseMillis += ThreadLocalRandom.current().nextInt(MAX_JITTER_MILLIS);
    }
    ready = null;
    frames = null;
    if (!isClosed) {
      dialer.after(pauseMillis, this::open);
    }
  }

  private static long millisSince(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
  }
}
