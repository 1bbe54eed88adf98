package io.troupe.management.internal.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.management.internal.server.Connections.Connection;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each connection is named by its peer's number and a letter. */
class ConnectionsTest {
  private final List<String> aborted = new ArrayList<>();
  private long now = Long.MAX_VALUE - 2;
  private final Connections connections = new Connections(3, Duration.ofNanos(100), () -> now);

  @Test
  void the_connection_without_progress_for_longest_makes_room() {
    Connection streaming = add("1a");
    Connection dripping = add("1b");
    add("1c");
    streaming.sent();
    dripping.received(1);
    dripping.headRead();

    add("1d");

    assertThat(aborted).containsExactly("1b");
    assertThat(connections.count()).isEqualTo(3);
  }

  @Test
  void a_peer_with_many_connections_pushes_out_only_its_own() {
    add("1a");
    List.of("2a", "2b", "2c", "2d").forEach(this::add);

    assertThat(aborted).containsExactly("2a", "2b");
  }

  @Test
  void requests_under_way_give_way_only_to_another_peer() {
    List.of("1a", "1b", "1c").forEach(name -> add(name).bodyRead());

    add("1d");
    add("2a");

    assertThat(aborted).containsExactly("1d", "1a");
  }

  @Test
  void the_idle_timeout_spares_only_handlers_and_responses_that_flow() {
    add("1a").bodyRead();
    Connection streaming = add("1b");
    Connection dripping = add("1c");
    now += 99;
    streaming.sent();
    dripping.received(1);

    connections.closeIdle();

    assertThat(aborted).containsExactly("1c");
  }

  @Test
  void endless_headers_end_their_connection_and_a_body_does_not() {
    Connection headers = add("1a");
    Connection body = add("1b");
    body.headRead();

    for (int i = 0; i < 10; i++) {
      headers.received(8 << 10);
      body.received(8 << 10);
    }

    assertThat(aborted).containsExactly("1a");
  }

  private Connection add(String name) {
    Connection added =
        connections.add(
            new InetSocketAddress("192.0.2." + name.charAt(0), 0).getAddress(),
            () -> aborted.add(name));
    now++;
    return added;
  }
}
