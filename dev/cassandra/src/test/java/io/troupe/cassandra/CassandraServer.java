package io.troupe.cassandra;

import io.troupe.testkit.multijvm.Waiting;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Cassandra in a JVM of its own, on loopback. Its output goes to {@code target/cassandra.log}. */
final class CassandraServer implements AutoCloseable {
  private static final Path RESOURCES = Path.of("src/test/resources");
  private static final File LOG = new File("target/cassandra.log");
  private static final String OPENED =
      """
      java.base/java.io java.base/java.lang java.base/java.lang.reflect java.base/java.nio
      java.base/java.util java.base/java.util.concurrent java.base/java.util.concurrent.atomic
      java.base/jdk.internal.misc java.base/jdk.internal.ref java.base/sun.nio.ch
      java.rmi/sun.rmi.registry java.rmi/sun.rmi.server jdk.management/com.sun.management.internal
      """;

  private final int port;
  private final Process process;

  CassandraServer(Path directory) throws IOException {
    Path settings = directory.resolve("cassandra.yaml");
    try (ServerSocket clients = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        ServerSocket storage = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = clients.getLocalPort();
      Files.writeString(
          settings,
          Files.readString(RESOURCES.resolve("cassandra.yaml"))
              .replace("CLIENT_PORT", "" + port)
              .replace("STORAGE_PORT", "" + storage.getLocalPort()));
    }
    process =
        new ProcessBuilder(command(directory, settings))
            .redirectErrorStream(true)
            .redirectOutput(LOG)
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    Waiting.until(
        "Cassandra's start",
        Duration.ofMinutes(5),
        () -> Optional.of(port).filter(it -> listens()));
  }

  private static List<String> command(Path directory, Path settings) throws IOException {
    String classPath = Files.readString(Path.of("server/target/class-path.txt")).strip();
    String agent =
        Stream.of(classPath.split(File.pathSeparator))
            .filter(jar -> jar.contains("jamm-"))
            .findFirst()
            .orElseThrow();
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    Stream.of(OPENED.split("\\s+"))
        .forEach(it -> command.add("--add-opens=" + it + "=ALL-UNNAMED"));
    command.addAll(
        List.of(
            "-Xmx1g",
            "-XX:TieredStopAtLevel=1",
            "-javaagent:" + agent,
            "-Dcassandra-foreground=yes",
            "-Dcassandra.config=" + settings.toUri(),
            "-Dcassandra.storagedir=" + directory,
            "-Dcassandra.skip_wait_for_gossip_to_settle=0",
            "-Dlogback.configurationFile=" + RESOURCES.resolve("logback-test.xml"),
            "-cp",
            classPath,
            "org.apache.cassandra.service.CassandraDaemon"));
    return command;
  }

  private boolean listens() {
    if (!process.isAlive()) {
      throw new IllegalStateException("Cassandra has ended: see " + LOG.getAbsolutePath());
    }
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException notYet) {
      return false;
    }
  }

  int port() {
    return port;
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
