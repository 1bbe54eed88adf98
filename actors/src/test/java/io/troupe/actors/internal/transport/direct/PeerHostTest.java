package io.troupe.actors.internal.transport.direct;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PeerHostTest {
  private static final InetAddress OLD = address(1);
  private static final InetAddress NEW = address(2);

  private static InetAddress address(int last) {
    try {
      return InetAddress.getByAddress(new byte[] {10, 0, 0, (byte) last});
    } catch (UnknownHostException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  private static PeerHost resolvedToTheOldAddress(String name) {
    PeerHost host = new PeerHost(name, any -> CompletableFuture.completedStage(OLD));
    host.resolve();
    return host;
  }

  @Test
  void the_source_of_a_hello_comes_first_and_takes_turns_with_the_name_while_both_fail() {
    PeerHost host = resolvedToTheOldAddress("node-2");

    host.greetedFrom(NEW, 7);

    assertThat(host.addresses()).containsExactly(NEW, OLD);
    host.onFailed(NEW);
    assertThat(host.addresses()).containsExactly(OLD, NEW);
    host.onFailed(OLD);
    assertThat(host.addresses()).containsExactly(NEW, OLD);
  }

  @Test
  void the_source_of_an_earlier_incarnation_does_not_count() {
    PeerHost host = resolvedToTheOldAddress("node-2");
    host.greetedFrom(NEW, 7);

    host.met(8);
    host.greetedFrom(NEW, 7);

    assertThat(host.addresses()).containsExactly(OLD);
  }

  @Test
  void a_node_that_announces_an_ip_address_is_sought_nowhere_else() {
    PeerHost host = resolvedToTheOldAddress("10.0.0.1");

    host.greetedFrom(NEW, 7);

    assertThat(host.addresses()).containsExactly(OLD);
  }

  @Test
  void a_sidecar_is_not_taken_for_the_node() {
    PeerHost host = resolvedToTheOldAddress("node-2");

    host.greetedFrom(InetAddress.getLoopbackAddress(), 7);

    assertThat(host.addresses()).containsExactly(OLD);
  }
}
