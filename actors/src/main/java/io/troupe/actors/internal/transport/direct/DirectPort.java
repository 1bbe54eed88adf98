package io.troupe.actors.internal.transport.direct;

import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.internal.common.TroupeDispatcher;
import io.troupe.actors.internal.wire.DirectAccess;
import io.troupe.actors.internal.wire.Envelope;
import io.troupe.actors.internal.wire.Hello;
import io.troupe.actors.internal.wire.gateway.WireSerializer;
import io.troupe.protocols.NodeId;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.jspecify.annotations.Nullable;
import troupe.shaded.io.netty.bootstrap.ServerBootstrap;
import troupe.shaded.io.netty.buffer.ByteBufAllocator;
import troupe.shaded.io.netty.buffer.PooledByteBufAllocator;
import troupe.shaded.io.netty.channel.Channel;
import troupe.shaded.io.netty.channel.ChannelFuture;
import troupe.shaded.io.netty.channel.ChannelInitializer;
import troupe.shaded.io.netty.channel.ChannelOption;
import troupe.shaded.io.netty.channel.EventLoopGroup;
import troupe.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import troupe.shaded.io.netty.channel.nio.NioIoHandler;
import troupe.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import troupe.shaded.io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import troupe.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import troupe.shaded.io.netty.util.concurrent.FastThreadLocal;

/**
 * The port at which other nodes connect to this one, and from which it connects to them. A few
 * threads share the connections, and each connection stays with one of them. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // closing does not fail
public final class DirectPort implements AutoCloseable {
  /** Before each frame stands its length. */
  static final int LENGTH_BYTES = Integer.BYTES;

  static {
    // Netty's listener for the flight recorder would keep the application's class loader for ever.
    // Only Troupe's own copy of Netty reads this name, which troupe-shaded gives it.
    System.getProperties().putIfAbsent("io.troupe.netty.jfr.enabled", "false");
  }

  /** The budgets of memory were measured with this allocator, which is not the default. */
  static final ByteBufAllocator BUFFERS = PooledByteBufAllocator.DEFAULT;

  /**
   * Bounds the hosts that are remembered: a node without shards may have a new one at each start.
   */
  private static final int MAX_HOSTS = 4_096;

  private final DirectSettings settings;
  private final @Nullable Tls tls;
  private final WireSerializer serializer;
  private final Resolver resolver;
  private final Duration lease;
  private final EventLoopGroup loop;

  /** For bulk connections, whose checksums and encryption must not hold up beats. */
  private final EventLoopGroup bulkLoop;

  private final Channel server;
  private final DirectAccess access;

  /** For hellos and trials. */
  private final Dialer dialer;

  private final Greetings greetings;
  private final Map<String, PeerHost> hosts = new ConcurrentHashMap<>();
  private volatile Consumer<Hello> hellos = tooEarly -> {};
  private volatile Consumer<Envelope> gateway = tooEarly -> {};
  private volatile Consumer<Envelope> bulk = tooEarly -> {};
  private volatile Consumer<byte[]> frames = tooEarly -> {};
  private volatile Predicate<NodeId> isReachable = tooEarly -> false;

  private DirectPort(
      DirectSettings settings, ExtendedActorSystem system, Duration lease, Resolver resolver) {
    this.settings = settings;
    this.resolver = resolver;
    this.tls = Tls.of(system).orElse(null);
    this.serializer = new WireSerializer(system);
    this.lease = lease;
    this.loop = newLoop("troupe-direct", settings);
    this.bulkLoop = newLoop("troupe-bulk", settings);
    this.dialer = newDialer();
    this.greetings = new Greetings(dialer);
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loop)
            .channel(NioServerSocketChannel.class)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.ALLOCATOR, BUFFERS)
            // Lets the kernel free a connection that the other node has replaced in a partition.
            .childOption(ChannelOption.SO_KEEPALIVE, true)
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

  private static EventLoopGroup newLoop(String name, DirectSettings settings) {
    return new MultiThreadIoEventLoopGroup(
        settings.threads(),
        new DefaultThreadFactory(name, /* daemon= */ true),
        NioIoHandler.newFactory());
  }

  /**
   * Begins to listen.
   *
   * @param lease of this node, which bounds the wait for a connection
   * @throws TroupeConfigurationException if the port cannot be had
   */
  public static DirectPort open(DirectSettings settings, ActorSystem<?> system, Duration lease) {
    return open(
        settings, system, lease, Resolver.ofJvm(system.dispatchers().lookup(TroupeDispatcher.IO)));
  }

  static DirectPort open(
      DirectSettings settings, ActorSystem<?> system, Duration lease, Resolver resolver) {
    try {
      return new DirectPort(
          settings, (ExtendedActorSystem) Adapter.toClassic(system), lease, resolver);
    } finally {
      leaveNothingOnThisThread();
    }
  }

  /**
   * The application's thread may outlive its class loader, which Netty's thread-local values would
   * then keep.
   */
  private static void leaveNothingOnThisThread() {
    FastThreadLocal.removeAll();
  }

  /** Returns what other nodes need to know to connect. */
  public DirectAccess access() {
    return access;
  }

  /** Gives what arrives to {@code receiver} from now on; it was lost before. Threads: any. */
  public void receive(Consumer<Envelope> receiver) {
    gateway = receiver;
  }

  /** Does the same with what arrives on connections of {@link #connectForFrames}. */
  public void receiveFrames(Consumer<byte[]> receiver) {
    frames = receiver;
  }

  /** Does the same with what arrives on connections of {@link #connectForBulk}. */
  public void receiveBulk(Consumer<Envelope> receiver) {
    bulk = receiver;
  }

  /** Does the same with the hellos of {@link #greet}. */
  public void receiveHellos(Consumer<Hello> receiver) {
    hellos = receiver;
  }

  /** Sets what tells a closed port from a dead node, for the log. Any thread may ask it. */
  public void setReachable(Predicate<NodeId> nodes) {
    isReachable = nodes;
  }

  /** A connection says by its token what it brings. */
  private static long tokenForFrames(DirectAccess access) {
    return ~access.token();
  }

  private static long tokenForHellos(DirectAccess access) {
    return access.token() ^ Long.MIN_VALUE;
  }

  private static long tokenForBulk(DirectAccess access) {
    return access.token() ^ (1L << 61);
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
                    bytes -> frames.accept(bytes),
                    tokenForHellos(access),
                    bytes -> onHello(bytes, channel)),
                tokenForBulk(access),
                answer ->
                    IncomingChunks.takeOver(
                        channel, bulkLoop, serializer, envelope -> bulk.accept(envelope), answer),
                session -> tls != null && tls.trustsClient(host, session)));
  }

  private void onHello(byte[] bytes, Channel channel) {
    InetAddress source = ((InetSocketAddress) channel.remoteAddress()).getAddress();
    channel.close();
    if (serializer.fromBinary(bytes, "H") instanceof Hello hello
        && AddressFromURIString.parse(hello.address()).hasGlobalScope()) {
      hostOf(hello.address()).greetedFrom(source, hello.incarnation());
      hellos.accept(hello);
    }
  }

  /** Returns the host of the node that has a Pekko address. */
  public PeerHost hostOf(String address) {
    if (hosts.size() > MAX_HOSTS) {
      hosts.clear();
    }
    return hosts.computeIfAbsent(
        address, it -> new PeerHost(AddressFromURIString.parse(it).getHost().get(), resolver));
  }

  /** Sends a hello, which may be lost. */
  public void greet(PeerHost host, DirectAccess there, Hello hello) {
    greetings.send(
        host, new DirectAccess(there.port(), tokenForHellos(there)), serializer.toBinary(hello));
  }

  /**
   * Tries TLS now and then with the Artery of a node that does not answer. Artery tells no actor
   * why its own connections fail.
   */
  public void tryHandshake(String address) {
    if (tls != null && hostOf(address).takeTrial()) {
      dialer.tryHandshake(hostOf(address), AddressFromURIString.parse(address).getPort().get());
    }
  }

  /** Returns why handshakes of TLS fail, by the Pekko address of the other node. */
  public Map<String, String> failedHandshakes() {
    Map<String, String> failed = new TreeMap<>();
    hosts.forEach(
        (address, host) -> host.handshakeFailure().ifPresent(why -> failed.put(address, why)));
    return failed;
  }

  /** Returns a connection as {@link #connect} does, for other bytes than envelopes. */
  public DirectConnection connectForFrames(NodeId node, PeerHost host, DirectAccess there) {
    return connect(node, host, new DirectAccess(there.port(), tokenForFrames(there)));
  }

  /** Returns a connection to a node, which is made in the background, again and again. */
  public DirectConnection connect(NodeId node, PeerHost host, DirectAccess there) {
    DirectConnection connection =
        new DirectConnection(
            node,
            host,
            there,
            newDialer(),
            other -> isReachable.test(other),
            settings.maxFrameBytes());
    connection.open();
    return connection;
  }

  /** Returns the bulk connection to a node, which is made when it is needed. */
  public BulkConnection connectForBulk(NodeId node, PeerHost host, DirectAccess there) {
    return new BulkConnection(
        node,
        host,
        new DirectAccess(there.port(), tokenForBulk(there)),
        new Dialer(bulkLoop.next(), settings, tls, lease));
  }

  private Dialer newDialer() {
    return new Dialer(loop.next(), settings, tls, lease);
  }

  static ChannelInitializer<Channel> initializer(Consumer<Channel> prepare) {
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
    for (EventLoopGroup threads : List.of(loop, bulkLoop)) {
      threads.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }
    leaveNothingOnThisThread();
  }
}
