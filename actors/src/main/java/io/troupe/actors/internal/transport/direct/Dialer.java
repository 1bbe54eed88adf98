package io.troupe.actors.internal.transport.direct;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.troupe.actors.internal.wire.DirectAccess;
import io.troupe.persistence.internal.settings.Heap;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import troupe.shaded.io.netty.bootstrap.Bootstrap;
import troupe.shaded.io.netty.buffer.ByteBuf;
import troupe.shaded.io.netty.channel.Channel;
import troupe.shaded.io.netty.channel.ChannelFuture;
import troupe.shaded.io.netty.channel.ChannelOption;
import troupe.shaded.io.netty.channel.EventLoop;
import troupe.shaded.io.netty.channel.WriteBufferWaterMark;
import troupe.shaded.io.netty.handler.ssl.SslHandler;

/**
 * Makes single connections to other nodes. Each step has a bound: resolving the name, connecting,
 * agreeing on TLS, and the other node's answer. All its connections and callbacks have the same one
 * of Netty's threads. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failure shows when the channel closes
final class Dialer {
  private static final Logger LOG = LoggerFactory.getLogger(Dialer.class);

  /** The most bytes that may wait for one node that does not read. More is lost. */
  private static final int MAX_WAITING_BYTES = Heap.ofJvm().budget(32 << 20);

  /** A name server may be cut off too. After this time, the name's last address is taken. */
  private static final int RESOLVE_MILLIS = 200;

  private static final int MIN_CONNECT_MILLIS = 500;
  private static final int MAX_CONNECT_MILLIS = 5_000;

  /** The first handshakes of a JVM take far longer than a round trip. */
  private static final int MIN_HANDSHAKE_MILLIS = 5_000;

  private static final int MIN_ANSWER_MILLIS = 3_000;

  private final EventLoop loop;
  private final DirectSettings settings;
  private final @Nullable Tls tls;
  private final int connectMillis;

  /**
   * @param lease bounds the wait for a connection. A new attempt is quicker than TCP's repeats, and
   *     a node that takes longer for one round trip is of no use
   */
  Dialer(EventLoop loop, DirectSettings settings, @Nullable Tls tls, Duration lease) {
    this.loop = loop;
    this.settings = settings;
    this.tls = tls;
    this.connectMillis =
        (int) Math.min(Math.max(lease.toMillis(), MIN_CONNECT_MILLIS), MAX_CONNECT_MILLIS);
  }

  /** Runs a task on this dialer's thread, unless the port is closed. */
  void after(long millis, Runnable task) {
    try {
      if (!loop.isShuttingDown()) {
        loop.schedule(task, millis, MILLISECONDS);
      }
    } catch (RejectedExecutionException closed) {
      LOG.debug("no connection is made any more", closed);
    }
  }

  /** Resolves a host's name, and passes on its addresses, the best first. There may be none. */
  void locate(PeerHost host, Consumer<List<InetAddress>> then) {
    CompletableFuture<Boolean> isOver = new CompletableFuture<>();
    isOver.thenRun(() -> after(0, () -> then.accept(host.addresses())));
    host.resolve().whenComplete((resolved, failure) -> isOver.complete(true));
    after(RESOLVE_MILLIS, () -> isOver.complete(true));
  }

  /**
   * Connects, and sends the token.
   *
   * @param needsAnswer whether the other node must answer the token. A proxy accepts connections
   *     that lead nowhere
   * @param onReady gets the connection once the token is written, or answered
   * @param onEnded is told once why the attempt has failed, or that the connection has ended
   */
  void dial(
      PeerHost host,
      InetAddress address,
      DirectAccess there,
      boolean needsAnswer,
      Consumer<OutgoingChannel> onReady,
      Consumer<String> onEnded) {
    OutgoingEnd end = new OutgoingEnd(host);
    connect(
        host,
        new InetSocketAddress(address, there.port()),
        end,
        channel -> {
          if (needsAnswer) {
            long token = there.token() ^ IncomingFrames.WANTS_ANSWER;
            end.expect(IncomingFrames.answerTo(token), () -> onReady.accept(channel));
            after(answerMillis(), () -> end.closeUnlessAnswered(channel));
            sendToken(channel, token, written -> {});
          } else {
            sendToken(channel, there.token(), onReady);
          }
        },
        onEnded);
  }

  /** Makes a handshake of TLS and sends nothing, so that the host learns whether it fails. */
  void tryHandshake(PeerHost host, int port) {
    locate(
        host,
        addresses ->
            addresses.forEach(address ->
                connect(
                    host,
                    new InetSocketAddress(address, port),
                    new OutgoingEnd(host),
                    channel -> after(answerMillis(), channel::close),
                    why -> {})));
  }

  private int answerMillis() {
    return Math.max(MIN_ANSWER_MILLIS, 2 * connectMillis);
  }

  private void connect(
      PeerHost host,
      InetSocketAddress to,
      OutgoingEnd end,
      Consumer<OutgoingChannel> onTrusted,
      Consumer<String> onEnded) {
    ChannelFuture attempt = bootstrap(host, to.getPort(), end).connect(to);
    attempt.addListener(done -> {
      if (attempt.isSuccess()) {
        OutgoingChannel channel = (OutgoingChannel) attempt.channel();
        channel.closeFuture().addListener(closed -> onEnded.accept(end.whyEnded()));
        whenTrusted(host, channel, () -> onTrusted.accept(channel));
      } else {
        onEnded.accept(attempt.cause().toString());
      }
    });
  }

  private Bootstrap bootstrap(PeerHost host, int port, OutgoingEnd end) {
    Bootstrap bootstrap =
        new Bootstrap()
            .group(loop)
            .channelFactory(() -> new OutgoingChannel(tls != null))
            .option(ChannelOption.TCP_NODELAY, true)
            .option(ChannelOption.ALLOCATOR, DirectPort.BUFFERS)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, connectMillis)
            .option(
                ChannelOption.WRITE_BUFFER_WATER_MARK,
                new WriteBufferWaterMark(MAX_WAITING_BYTES / 2, MAX_WAITING_BYTES))
            .handler(DirectPort.initializer(channel -> prepare(channel, host, port, end)));
    settings.client().ifPresent(bootstrap::localAddress);
    return bootstrap;
  }

  private void prepare(Channel channel, PeerHost host, int port, OutgoingEnd end) {
    if (tls != null) {
      SslHandler client = tls.client(host.name(), port);
      client.setHandshakeTimeoutMillis(Math.max(MIN_HANDSHAKE_MILLIS, 3 * connectMillis));
      channel.pipeline().addLast(client);
    }
    channel.pipeline().addLast(end);
  }

  private void whenTrusted(PeerHost host, Channel channel, Runnable then) {
    SslHandler client = channel.pipeline().get(SslHandler.class);
    Tls checks = tls;
    if (checks == null) {
      then.run();
    } else if (client != null) { // otherwise the channel has closed
      client
          .handshakeFuture()
          .addListener(handshake -> {
            if (handshake.isSuccess()) {
              checks
                  .objectionToServer(host.name(), client.engine().getSession())
                  .ifPresentOrElse(
                      objection -> {
                        host.onHandshakeFailed(objection);
                        channel.close();
                      },
                      then);
            } else {
              if (handshake.cause() instanceof SSLException failure && Tls.isRejection(failure)) {
                host.onHandshakeFailed(failure);
              }
              channel.close();
            }
          });
    }
  }

  private static void sendToken(
      OutgoingChannel channel, long token, Consumer<OutgoingChannel> onReady) {
    ByteBuf frame = channel.alloc().ioBuffer(DirectPort.LENGTH_BYTES + Long.BYTES);
    channel
        .writeAndFlush(frame.writeInt(Long.BYTES).writeLong(token))
        .addListener(written -> {
          if (written.isSuccess()) {
            onReady.accept(channel);
          } else {
            channel.close();
          }
        });
  }
}
