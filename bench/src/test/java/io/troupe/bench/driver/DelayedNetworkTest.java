package io.troupe.bench.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DelayedNetworkTest {
  @Test
  void a_receiver_that_does_not_read_holds_up_no_other_and_loses_nothing() throws IOException {
    InetAddress host = InetAddress.getLoopbackAddress();
    try (DelayedNetwork network = new DelayedNetwork(Duration.ofMillis(2));
        ServerSocket listener = new ServerSocket(0, 2, host)) {
      int port = network.publish(listener.getLocalPort());
      try (SocketChannel flooding = SocketChannel.open(new InetSocketAddress(host, port));
          Socket deaf = listener.accept();
          Socket client = new Socket(host, port);
          Socket server = listener.accept()) {
        flooding.configureBlocking(false);
        server.setSoTimeout(60_000);
        int sent = 0;
        for (int refusals = 0; refusals < 20; ) {
          int written = flooding.write(ByteBuffer.allocate(1 << 20));
          sent += written;
          refusals = written == 0 ? refusals + 1 : 0;
          client.getOutputStream().write(7);
          assertThat(server.getInputStream().read()).isEqualTo(7);
        }
        flooding.shutdownOutput();

        assertThat(deaf.getInputStream().readAllBytes().length).isEqualTo(sent);
      }
    }
  }

  @Test
  void bytes_and_the_end_arrive_in_order_and_never_early() throws IOException {
    Duration roundTrip = Duration.ofMillis(100);
    InetAddress host = InetAddress.getLoopbackAddress();
    try (DelayedNetwork network = new DelayedNetwork(roundTrip);
        ServerSocket listener = new ServerSocket(0, 1, host);
        Socket client = new Socket(host, network.publish(listener.getLocalPort()))) {
      long beganNanos = System.nanoTime();
      client.getOutputStream().write(1);
      client.getOutputStream().write(2);
      try (Socket server = listener.accept()) {
        server.getOutputStream().write(server.getInputStream().readNBytes(2));
      }

      assertThat(client.getInputStream().readAllBytes()).containsExactly(1, 2);
      assertThat(System.nanoTime() - beganNanos).isGreaterThanOrEqualTo(roundTrip.toNanos());
    }
  }
}
