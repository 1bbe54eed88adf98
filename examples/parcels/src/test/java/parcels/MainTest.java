package parcels;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes, of which one is stopped. */
class MainTest {
  @Test
  void each_scan_is_counted_once_when_a_node_stops(@TempDir Path directory) throws IOException {
    List<Integer> ports = freePorts();
    List<String> seeds = ports.stream().map(port -> "pekko://parcels@127.0.0.1:" + port).toList();
    Config config =
        ConfigFactory.parseMap(
            Map.of(
                "pekko.cluster.seed-nodes", seeds,
                "troupe.data-dir", directory.toString(),
                "troupe.sharding.shards", 3));
    List<String> lines = new ArrayList<>();

    Main.run(config.withFallback(ConfigFactory.load()), ports, lines::add);

    assertEquals(
        List.of(
            "scanned four parcels: {Lyon=4}",
            "stopped the first node, and scanned again: {Lyon=4, Turin=4}"),
        lines);
  }

  private static List<Integer> freePorts() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket a = new ServerSocket(0, 1, loopback);
        ServerSocket b = new ServerSocket(0, 1, loopback);
        ServerSocket c = new ServerSocket(0, 1, loopback)) {
      return List.of(a.getLocalPort(), b.getLocalPort(), c.getLocalPort());
    }
  }
}
