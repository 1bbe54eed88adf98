package io.troupe.actors.internal.transport.direct;

import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.internal.common.TroupeDispatcher;
import io.troupe.actors.internal.wire.DirectAccess;
import io.troupe.actors.internal.wire.Envelope;
import io.troupe.actors.internal.wire.gateway.WireSerializer;
import io.troupe.protocols.NodeId;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import troupe.shaded.io.netty.bootstrap.Bootstrap;
import troupe.shaded.io.netty.bootstrap.ServerBootstrap;
import troupe.shaded.io.netty.channel.Channel;
import troupe.shaded.io.netty.channel.ChannelFuture;
import troupe.shaded.io.netty.channel.ChannelHandlerContext;
import troupe.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import troupe.shaded.io.netty.channel.ChannelInitializer;
import troupe.shaded.io.netty.channel.ChannelOption;
import troupe.shaded.io.netty.channel.EventLoopGroup;
import troupe.shaded.io.netty.channel.WriteBufferWaterMark;
import troupe.shaded.io.netty.channel.nio.NioEventLoopGroup;
import troupe.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import troupe.shaded.io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import troupe.shaded.io.netty.util.concurrent.DefaultThreadFactory;

/**
 * The port at which other nodes connect to this one, and from which it connects to them. One thread
 * reads and writes all connections. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // closing does not fail
public final class DirectPort implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DirectPort.class);

  /** Before each frame stands its length. */
  static final int LENGTH_BYTES = Integer.BYTES;

  /** The most bytes that may wait for one node that does not read. More is lost. */
  private static final int MAX_WAITING_BYTES = 32 << 20;

  private static final int CONNECT_MILLIS = 5_000;

  private final DirectSettings settings;
  private final @Nullable Tls tls;
  private final WireSerializer serializer;
  private final Resolver resolver;
  private final EventLoopGroup loop =
      new NioEventLoopGroup(1, new DefaultThreadFactory("troupe-direct", /* daemon= */ true));
  private final Channel server;
  private final DirectAccess access;
  private volatile Consumer<Envelope> gateway = tooEarly -> {};
  private volatile Consumer<byte[]> frames = tooEarly -> {};
  private volatile Predicate<NodeId> isReachable = tooEarly -> false;

  private DirectPort(DirectSettings settings, ExtendedActorSystem system, Resolver resolver) {
    this.settings = settings;
    this.resolver = resolver;
    this.tls = Tls.of(system).orElse(null);
    this.serializer = new WireSerializer(system);
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loop)
            .channel(NioServerSocketChannel.class)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childHandler(initializer(this::receiveFrom))
            .bind(settings.bound())
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      close(Optional.empty());
      throw new TroupeConfigurationException(
          "troupe.gateway.direct: cannot listen at "
              + settings.bound()
              + " ("
              + bound.cause().getMessage()
              + "). Choose another port, or 0 for any that is free",
          bound.cause());
    }
    this.server = bound.channel();
    int boundPort = ((InetSocketAddress) server.localAddress()).getPort();
    this.access =
        new DirectAccess(
            settings.port() == 0 ? boundPort : settings.port(), new SecureRandom().nextLong());
  }

  /**
   * Begins to listen.
   *
   * @throws TroupeConfigurationException if the port cannot be had
   */
  public static DirectPort open(DirectSettings settings, ActorSystem<?> system) {
    return open(settings, system, Resolver.ofJvm(system.dispatchers().lookup(TroupeDispatcher.IO)));
  }

  static DirectPort open(DirectSettings settings, ActorSystem<?> system, Resolver resolver) {
    return new DirectPort(settings, (ExtendedActorSystem) Adapter.toClassic(system), resolver);
  }

  /** Returns what other nodes need to know to connect. */
  public DirectAccess access() {
    return access;
  }

  /** Gives what arrives to {@code receiver} from now on; it was lost before. */
  public void receive(Consumer<Envelope> receiver) {
    gateway = receiver;
  }

  /** Does the same with what arrives on connections of {@link #connectForFrames}. */
  public void receiveFrames(Consumer<byte[]> receiver) {
    frames = receiver;
  }

  /** Sets what tells a closed port from a dead node, for the log. Any thread may ask it. */
  public void setReachable(Predicate<NodeId> nodes) {
    isReachable = nodes;
  }

  /** A connection says by its token what it brings. */
  private static long tokenForFrames(DirectAccess access) {
    return ~access.token();
  }

  private void receiveFrom(Channel channel) {
    String host = settings.bound().getHostString();
    if (tls != null) {
      channel.pipeline().addLast(tls.server(host, settings.bound().getPort()));
    }
    channel
        .pipeline()
        .addLast(
            new LengthFieldBasedFrameDecoder(
                LENGTH_BYTES + settings.maxFrameBytes(), 0, LENGTH_BYTES, 0, LENGTH_BYTES),
            new IncomingFrames(
                Map.of(
                    access.token(),
                    bytes -> gateway.accept((Envelope) serializer.fromBinary(bytes, "E")),
                    tokenForFrames(access),
                    bytes -> frames.accept(bytes)),
                session -> tls != null && tls.trustsClient(host, session)));
  }

  /** Returns a connection as {@link #connect} does, for other bytes than envelopes. */
  public DirectConnection connectForFrames(NodeId node, String host, DirectAccess there) {
    return connect(node, host, new DirectAccess(there.port(), tokenForFrames(there)));
  }

  /** Returns a connection to a node, which is made in the background, again and again. */
  public DirectConnection connect(NodeId node, String host, DirectAccess there) {
    Bootstrap bootstrap =
        new Bootstrap()
            .group(loop)
            .channelFactory(() -> new OutgoingChannel(tls != null))
            .option(ChannelOption.TCP_NODELAY, true)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
            .option(
                ChannelOption.WRITE_BUFFER_WATER_MARK,
                new WriteBufferWaterMark(MAX_WAITING_BYTES / 2, MAX_WAITING_BYTES))
            .handler(
                initializer(
                    channel -> {
                      if (tls != null) {
                        channel.pipeline().addLast(tls.client(host, there.port()));
                      }
                      channel.pipeline().addLast(new OutgoingEnd());
                    }));
    settings.client().ifPresent(bootstrap::localAddress);
    DirectConnection connection =
        new DirectConnection(
            node,
            host,
            there,
            bootstrap,
            resolver,
            session -> tls != null && tls.trustsServer(host, session),
            other -> isReachable.test(other),
            settings.maxFrameBytes());
    connection.open();
    return connection;
  }

  /** The other node never speaks on a connection that was made from here. */
  private static final class OutgoingEnd extends ChannelInboundHandlerAdapter {
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      LOG.debug("the connection to {} ends", context.channel().remoteAddress(), cause);
      context.channel().close();
    }
  }

  private static ChannelInitializer<Channel> initializer(Consumer<Channel> prepare) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        prepare.accept(channel);
      }
    };
  }

  /** Closes all connections, and frees the port. */
  @Override
  public void close() {
    close(Optional.of(server));
  }

  private void close(Optional<Channel> listening) {
    listening.ifPresent(channel -> channel.close().awaitUninterruptibly());
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
  }
}
