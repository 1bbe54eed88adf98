package shop.local;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import shop.Node;

/** The JVM of one {@link Node}. It is started again if it exits by itself. Thread-safe. */
public final class NodeProcess {
  private static final int NODES = 3;

  private final String name;
  private final URI api;
  private final URI dashboard;
  private final ProcessBuilder command;

  /** Null while the node is killed. */
  private Process process;

  private NodeProcess(
      String name, int httpPort, int managementPort, List<String> options, File log) {
    this.name = name;
    this.api = URI.create("http://127.0.0.1:" + httpPort + "/");
    this.dashboard = URI.create("http://127.0.0.1:" + managementPort + "/troupe/");
    List<String> words = new ArrayList<>();
    words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    words.addAll(List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    words.add("--enable-native-access=ALL-UNNAMED");
    words.add("--sun-misc-unsafe-memory-access=allow");
    words.addAll(List.of("-Dtroupe.node-id=" + name, "-Dshop.http-port=" + httpPort));
    words.add("-Dpekko.management.http.port=" + managementPort);
    words.addAll(options);
    words.addAll(List.of("-cp", System.getProperty("java.class.path"), getClass().getName()));
    this.command =
        new ProcessBuilder(words)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log));
  }

  /** Runs a node until the process that has started it is gone. */
  public static void main(String[] args) {
    Thread watcher =
        new Thread(() -> {
          try {
            System.in.transferTo(OutputStream.nullOutputStream());
          } catch (IOException closed) {
            // The parent is gone, too.
          }
          Runtime.getRuntime().halt(0);
        });
    watcher.setDaemon(true);
    watcher.start();
    Node.main(args);
  }

  /** Describes three nodes on free ports, with their data and logs in a directory. */
  static List<NodeProcess> three(Path directory, List<String> options) throws IOException {
    Files.createDirectories(directory);
    int[] ports = freePorts(3 * NODES);
    List<String> common = new ArrayList<>(options);
    common.add("-Dtroupe.sharding.shards=7"); // few, as the nodes share one machine
    common.add("-Dtroupe.management.locations.0=" + directory.toAbsolutePath()); // for exports
    for (int i = 0; i < NODES; i++) {
      common.add("-Dtroupe.sharding.founding-nodes." + i + "=node-" + (i + 1));
      common.add("-Dpekko.cluster.seed-nodes." + i + "=pekko://shop@127.0.0.1:" + ports[i]);
    }
    List<NodeProcess> nodes = new ArrayList<>();
    for (int i = 0; i < NODES; i++) {
      String name = "node-" + (i + 1);
      List<String> own = new ArrayList<>(common);
      own.add("-Dtroupe.data-dir=" + directory.resolve(name));
      own.add("-Dpekko.remote.artery.canonical.port=" + ports[i]);
      nodes.add(
          new NodeProcess(
              name,
              ports[NODES + i],
              ports[2 * NODES + i],
              own,
              directory.resolve(name + ".log").toFile()));
    }
    return nodes;
  }

  /**
   * Returns ports below the range of outgoing connections, which could otherwise take the port of a
   * killed node.
   */
  private static int[] freePorts(int count) {
    int from = ThreadLocalRandom.current().nextInt(20_000, 30_000);
    return IntStream.range(from, from + 1_000).filter(NodeProcess::isFree).limit(count).toArray();
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 0, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException taken) {
      return false;
    }
  }

  public String name() {
    return name;
  }

  public URI api() {
    return api;
  }

  public URI dashboard() {
    return dashboard;
  }

  public synchronized boolean isKilled() {
    return process == null;
  }

  public synchronized long pid() {
    return process.pid();
  }

  public synchronized void start() {
    if (process == null) {
      try {
        process = command.start();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      process
          .onExit()
          .thenAcceptAsync(this::restart, CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS));
    }
  }

  private synchronized void restart(Process exited) {
    if (exited == process) {
      process = null;
      start();
    }
  }

  /** Ends the JVM without warning, as {@code kill -9} does. */
  public synchronized void kill() {
    if (process != null) {
      process.destroyForcibly().onExit().join();
      process = null;
    }
  }
}
