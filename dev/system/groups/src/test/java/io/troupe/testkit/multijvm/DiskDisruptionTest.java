package io.troupe.testkit.multijvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.testkit.multijvm.Disruption.Kind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class DiskDisruptionTest {
  static final int DURABLE = 1;
  static final int FAILED = 2;
  private static final int MOMENT_MILLIS = 300;

  @TempDir private Path directory = Path.of("");

  @Test
  @Timeout(60)
  void a_disk_hangs_and_fails_while_it_is_broken_and_works_again_afterwards() throws IOException {
    int port = FreePorts.take(1).get(0);
    JvmSpec spec =
        JvmSpec.of("child", SyncingMain.class, directory.resolve("child.log"))
            .withOptions("-Xmx32m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
            .withArguments(directory.resolve("file").toString(), String.valueOf(port))
            .withDiskFaults("io.troupe.testkit");
    try (JvmGroup group = JvmGroup.of(List.of(spec))) {
      group.startAll();
      JvmProcess child = group.member("child");
      assertThat(Answers.await(port)).isEqualTo(DURABLE);

      Disruption full = Disruption.disk(Kind.FULL_DISK, child);
      full.begin();
      assertThat(ask(port, 0)).isEqualTo(FAILED);
      full.end();
      assertThat(ask(port, 0)).isEqualTo(DURABLE);

      Disruption hanging = Disruption.disk(Kind.HANGING_DISK, child);
      hanging.begin();
      assertThatThrownBy(() -> ask(port, MOMENT_MILLIS)).isInstanceOf(SocketTimeoutException.class);
      hanging.end();
      assertThat(ask(port, 0)).isEqualTo(DURABLE);
    }
  }

  private static int ask(int port, int timeoutMillis) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(timeoutMillis);
      return socket.getInputStream().read();
    }
  }
}
