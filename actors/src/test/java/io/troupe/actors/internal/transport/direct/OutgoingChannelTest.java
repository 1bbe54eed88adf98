package io.troupe.actors.internal.transport.direct;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import troupe.shaded.io.netty.buffer.ByteBuf;
import troupe.shaded.io.netty.buffer.Unpooled;
import troupe.shaded.io.netty.channel.EventLoopGroup;
import troupe.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import troupe.shaded.io.netty.channel.nio.NioIoHandler;

/** A connection whose Netty thread stands still until the test lets it go. */
class OutgoingChannelTest {
  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final CompletableFuture<Boolean> nettyGoesOn = new CompletableFuture<>();
  private final OutgoingChannel channel = new OutgoingChannel(/* isEncrypted= */ false);
  private final Socket peer;

  OutgoingChannelTest() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      loop.register(channel).syncUninterruptibly();
      channel.connect(server.getLocalSocketAddress()).syncUninterruptibly();
      peer = server.accept();
    }
    peer.setSoTimeout(20_000);
    loop.execute(nettyGoesOn::join);
  }

  @AfterEach
  void close() throws IOException {
    nettyGoesOn.complete(true);
    peer.close();
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
  }

  @Test
  void a_small_frame_leaves_without_the_thread_of_netty() throws IOException {
    ByteBuf frame = Unpooled.wrappedBuffer(bytes(100));

    channel.send(frame);

    assertThat(peer.getInputStream().readNBytes(100)).isEqualTo(bytes(100));
    assertThat(frame.refCnt()).isZero();
  }

  @Test
  void a_small_frame_does_not_overtake_a_large_one() throws IOException {
    assertThatAllArrives(bytes(100_100), 100_000);
  }

  @Test
  void a_frame_of_the_thread_of_netty_does_not_overtake_one_that_waits() throws IOException {
    byte[] sent = bytes(100_100);
    loop.execute(() -> channel.send(Unpooled.wrappedBuffer(sent, 100_000, 100)));

    channel.send(Unpooled.wrappedBuffer(sent, 0, 100_000));
    nettyGoesOn.complete(true);

    assertThat(peer.getInputStream().readNBytes(sent.length)).isEqualTo(sent);
  }

  @Test
  void what_the_socket_has_no_room_for_follows_in_order() throws IOException {
    assertThatAllArrives(bytes(16 << 20), 10_007);
  }

  private void assertThatAllArrives(byte[] sent, int frameBytes) throws IOException {
    for (int at = 0; at < sent.length; at += frameBytes) {
      channel.send(Unpooled.wrappedBuffer(sent, at, Math.min(frameBytes, sent.length - at)));
    }
    nettyGoesOn.complete(true);

    assertThat(peer.getInputStream().readNBytes(sent.length)).isEqualTo(sent);
  }

  private static byte[] bytes(int count) {
    byte[] bytes = new byte[count];
    new Random(count).nextBytes(bytes);
    return bytes;
  }
}
