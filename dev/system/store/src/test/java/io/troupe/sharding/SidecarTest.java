package io.troupe.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Rig;
import io.troupe.rig.samples.Accounts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A proxy before Troupe's own port accepts connections, and passes nothing on. Artery works. */
@Tag("network")
class SidecarTest {
  @Test
  void artery_carries_the_writes_and_health_names_the_port() throws IOException {
    try (ServerSocket sidecar = new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress());
        Rig cluster =
            Rig.of(3)
                .settings(
                    "troupe.gateway.direct { bind-port = 0, port = "
                        + sidecar.getLocalPort()
                        + " }")
                .onStart(Accounts::init)
                .start()) {
      for (int write = 1; write <= 100; write++) {
        assertThat(Accounts.deposit(cluster.systems().get(write % 3), "anna", 1)).isEqualTo(write);
      }

      HealthLines.await(
          cluster.system(),
          "node-2",
          "port 127.0.0.1:" + sidecar.getLocalPort(),
          "does not answer");
    }
  }
}
