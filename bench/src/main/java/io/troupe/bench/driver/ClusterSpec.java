package io.troupe.bench.driver;

import io.troupe.testkit.multijvm.FreePorts;
import java.nio.file.Path;
import java.util.List;

/**
 * The place of a cluster: its data directory, and one loopback port per node.
 *
 * <p>Starting again with an equal spec opens the same data under the same addresses.
 */
public record ClusterSpec(Path directory, List<Integer> ports) {

  public static final int NODES = 3;
  public static final String HOST = "127.0.0.1";

  /** Options for the JVM of one node, where three share two cores. */
  public static final List<String> NODE_OPTIONS =
      List.of(
          "-Xmx512m",
          "-XX:+UseSerialGC",
          "-XX:MetaspaceSize=128m",
          "-XX:TieredStopAtLevel=1",
          "--add-opens=java.base/java.nio=ALL-UNNAMED");

  public ClusterSpec {
    ports = List.copyOf(ports);
  }

  /** Returns three nodes in this directory, on ports that were free a moment ago. */
  public static ClusterSpec onFreePorts(Path directory) {
    return new ClusterSpec(directory, FreePorts.take(NODES));
  }

  /** Returns the Pekko addresses of all nodes, as a list in HOCON. */
  public String addresses(String systemName) {
    return ports.stream()
        .map(port -> "\"pekko://%s@%s:%d\"".formatted(systemName, HOST, port))
        .toList()
        .toString();
  }

  public Path directoryOf(int node) {
    return directory.resolve("node-" + node);
  }
}
