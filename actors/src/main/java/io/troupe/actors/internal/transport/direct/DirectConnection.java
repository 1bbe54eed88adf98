package io.troupe.actors.internal.transport.direct;

import io.troupe.actors.internal.wire.EncodedEnvelope;
import io.troupe.actors.internal.wire.Envelope;
import io.troupe.protocols.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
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
import troupe.shaded.io.netty.handler.ssl.SslHandler;

/**
 * The way to one life of another node. Whenever the connection is lost, another one is made.
 * Delivers at most once, in order while a connection lasts. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what failed shows when the channel closes
public final class DirectConnection {
  private static final Logger LOG = LoggerFactory.getLogger(DirectConnection.class);
  private static final int PAUSE_MILLIS = 500;

  /** A younger connection is not replaced: what was sent on it may not have been answered yet. */
  private static final long YOUNG_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** After so many attempts in vain the operator learns of it. */
  private static final int ATTEMPTS_IN_VAIN = 20;

  private final NodeId node;
  private final InetSocketAddress address;
  private final long token;
  private final Bootstrap bootstrap;
  private final Predicate<SSLSession> isTrusted;
  private final int maxFrameBytes;

  /** The connection, once the other node has been told the token. */
  private volatile @Nullable OutgoingChannel ready;

  private volatile boolean isClosed;
  private volatile long readyNanos;
  private int attemptsInVain;
  private volatile boolean isLosing;

  DirectConnection(
      NodeId node,
      InetSocketAddress address,
      long token,
      Bootstrap bootstrap,
      Predicate<SSLSession> isTrusted,
      int maxFrameBytes) {
    this.node = node;
    this.address = address;
    this.token = token;
    this.bootstrap = bootstrap;
    this.isTrusted = isTrusted;
    this.maxFrameBytes = maxFrameBytes;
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
    long tooMany = channel.bytesBeforeWritable();
    if (tooMany == Long.MAX_VALUE) {
      return false; // it is being closed
    }
    boolean isLost = tooMany > 0;
    if (isLost && !isLosing) {
      LOG.warn("node {} does not read: what is sent to it is lost until it does", node);
    }
    isLosing = isLost;
    if (isLost) {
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
      throw new UncheckedIOException("a buffer was full", impossible);
    }
    channel.send(frame);
    return true;
  }

  /** Makes another connection, as this one seems to lead nowhere. */
  public void renew() {
    if (System.nanoTime() - readyNanos > YOUNG_NANOS) {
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
      bootstrap.connect(address).addListener((ChannelFutureListener) this::onConnected);
    }
  }

  private void onConnected(ChannelFuture attempt) {
    Channel channel = attempt.channel();
    if (!attempt.isSuccess()) {
      onEnded(channel, attempt.cause().toString());
      return;
    }
    channel.closeFuture().addListener(closed -> onEnded(channel, "the connection was closed"));
    SslHandler tls = channel.pipeline().get(SslHandler.class);
    if (tls == null) {
      introduce(channel);
    } else {
      tls.handshakeFuture()
          .addListener(
              shaken -> {
                if (shaken.isSuccess() && isTrusted.test(tls.engine().getSession())) {
                  introduce(channel);
                } else {
                  channel.close();
                }
              });
    }
  }

  private void introduce(Channel channel) {
    ByteBuf frame = channel.alloc().ioBuffer(DirectPort.LENGTH_BYTES + Long.BYTES);
    channel
        .writeAndFlush(frame.writeInt(Long.BYTES).writeLong(token))
        .addListener(
            written -> {
              if (written.isSuccess()) {
                readyNanos = System.nanoTime();
                ready = (OutgoingChannel) channel;
                attemptsInVain = 0;
              }
              if (isClosed) {
                channel.close();
              }
            });
  }

  private void onEnded(Channel channel, String why) {
    ready = null;
    attemptsInVain++;
    if (attemptsInVain == ATTEMPTS_IN_VAIN) {
      LOG.warn(
          "no direct connection to node {} at {}: {}. What is sent to it goes through Artery, which"
              + " takes longer. Open that port, or choose another with troupe.gateway.direct.port",
          node,
          address,
          why);
    }
    if (!isClosed && !channel.eventLoop().isShuttingDown()) {
      channel.eventLoop().schedule(this::open, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }
  }
}
