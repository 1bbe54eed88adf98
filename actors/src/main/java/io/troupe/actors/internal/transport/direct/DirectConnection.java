package io.troupe.actors.internal.transport.direct;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.troupe.actors.internal.wire.DirectAccess;
import io.troupe.actors.internal.wire.Envelope;
import io.troupe.actors.internal.wire.gateway.EncodedEnvelope;
import io.troupe.actors.spi.PeerLink;
import io.troupe.protocols.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import troupe.shaded.io.netty.bootstrap.Bootstrap;
import troupe.shaded.io.netty.buffer.ByteBuf;
import troupe.shaded.io.netty.buffer.ByteBufOutputStream;
import troupe.shaded.io.netty.channel.Channel;
import troupe.shaded.io.netty.channel.ChannelFuture;
import troupe.shaded.io.netty.channel.ChannelFutureListener;
import troupe.shaded.io.netty.channel.EventLoopGroup;
import troupe.shaded.io.netty.handler.ssl.SslHandler;

/**
 * The connection to one incarnation of another node. It is made again whenever it ends, and the
 * node's host name is resolved each time. Delivers at most once, in order while a connection lasts.
 * Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failure shows when the channel closes
public final class DirectConnection {
  private static final Logger LOG = LoggerFactory.getLogger(DirectConnection.class);

  /** The time between two attempts to connect. */
  private static final int PAUSE_MILLIS = 500;

  /** A younger connection is not replaced: what was sent on it may not have been answered yet. */
  private static final long MIN_AGE_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final NodeId node;
  private final String host;
  private final DirectAccess access;
  private final Bootstrap bootstrap;
  private final Resolver resolver;
  private final Predicate<SSLSession> isTrusted;
  private final int maxFrameBytes;

  /** The connection, once the token has been sent on it. */
  private volatile @Nullable OutgoingChannel ready;

  /** The same, for bytes. */
  private volatile @Nullable Frames frames;

  private volatile boolean isClosed;
  private volatile long readyNanos;
  private volatile boolean isDropping;

  /** Belongs to Netty's thread. */
  private final ConnectionWarning warning;

  DirectConnection(
      NodeId node,
      String host,
      DirectAccess access,
      Bootstrap bootstrap,
      Resolver resolver,
      Predicate<SSLSession> isTrusted,
      Predicate<NodeId> isReachable,
      int maxFrameBytes) {
    this.node = node;
    this.host = host;
    this.access = access;
    this.bootstrap = bootstrap;
    this.resolver = resolver;
    this.isTrusted = isTrusted;
    this.maxFrameBytes = maxFrameBytes;
    this.warning = new ConnectionWarning(node, host + ":" + access.port(), isReachable);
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
      ByteBuf buffer = channel.alloc().ioBuffer(DirectPort.LENGTH_BYTES + frame.length);
      channel.send(buffer.writeInt(frame.length).writeBytes(frame));
      return true;
    }

    @Override
    public void close() {
      channel.close();
    }
  }

  /** Replaces the connection, as nothing that is sent on it seems to arrive. */
  public void reconnect() {
    if (System.nanoTime() - readyNanos > MIN_AGE_NANOS) {
      closeReady();
    }
  }

  /** Ends the connection for good. */
  public void close() {
    isClosed = true;
    closeReady();
  }

  private void closeReady() {
    Channel channel = ready;
    if (channel != null) {
      channel.close();
    }
  }

  void open() {
    if (!isClosed) {
      resolver.resolve(host).whenCompleteAsync(this::onResolved, loop());
    }
  }

  private void onResolved(@Nullable InetAddress address, @Nullable Throwable failure) {
    if (address == null) {
      onEnded(String.valueOf(failure));
    } else {
      bootstrap
          .connect(address, access.port())
          .addListener((ChannelFutureListener) this::onConnected);
    }
  }

  private void onConnected(ChannelFuture attempt) {
    Channel channel = attempt.channel();
    if (!attempt.isSuccess()) {
      onEnded(attempt.cause().toString());
      return;
    }
    channel.closeFuture().addListener(closed -> onEnded("the connection was closed"));
    SslHandler tls = channel.pipeline().get(SslHandler.class);
    if (tls == null) {
      sendToken(channel);
    } else {
      tls.handshakeFuture()
          .addListener(
              handshake -> {
                if (handshake.isSuccess() && isTrusted.test(tls.engine().getSession())) {
                  sendToken(channel);
                } else {
                  channel.close();
                }
              });
    }
  }

  private void sendToken(Channel channel) {
    ByteBuf frame = channel.alloc().ioBuffer(DirectPort.LENGTH_BYTES + Long.BYTES);
    channel
        .writeAndFlush(frame.writeInt(Long.BYTES).writeLong(access.token()))
        .addListener(
            written -> {
              if (written.isSuccess()) {
                readyNanos = System.nanoTime();
                ready = (OutgoingChannel) channel;
                frames = new Frames((OutgoingChannel) channel);
                warning.connected();
              }
              if (isClosed) {
                channel.close();
              }
            });
  }

  /** A connection that had worked is made again at once: followers cannot wait for a pause. */
  private void onEnded(String why) {
    boolean hadWorked =
        ready != null && System.nanoTime() - readyNanos > MILLISECONDS.toNanos(PAUSE_MILLIS);
    ready = null;
    frames = null;
    if (!isClosed && !loop().isShuttingDown()) {
      warning.failed(why);
      loop().schedule(this::open, hadWorked ? 0 : PAUSE_MILLIS, MILLISECONDS);
    }
  }

  private EventLoopGroup loop() {
    return bootstrap.config().group();
  }
}
