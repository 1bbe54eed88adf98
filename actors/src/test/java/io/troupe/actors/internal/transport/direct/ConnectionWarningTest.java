package io.troupe.actors.internal.transport.direct;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConnectionWarningTest {
  private final AtomicBoolean isReachable = new AtomicBoolean();
  private final ConnectionWarning warning =
      new ConnectionWarning(new NodeId("there"), "there:1", node -> isReachable.get());

  private long warningsIn(int attempts) {
    return IntStream.range(0, attempts).filter(any -> warning.failed("refused", 500)).count();
  }

  @Test
  void the_port_is_blamed_only_if_the_node_is_reachable_and_once_until_it_is_connected() {
    assertThat(warningsIn(100)).isZero();

    isReachable.set(true);
    assertThat(warningsIn(ConnectionWarning.MILLIS_TO_WARN / 500 - 1)).isZero();
    assertThat(warningsIn(100)).isOne();

    warning.connected();
    assertThat(warningsIn(100)).isOne();
  }
}
