package io.troupe.mover;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A PostgreSQL of Debian's package, on loopback and in a temporary directory. It does not run as
 * root, so root starts it as the user postgres.
 */
final class PostgresServer implements AutoCloseable {
  private static final Path VERSIONS = Path.of("/usr/lib/postgresql");

  private final Path programs;
  private final String directory;
  private final String port;

  PostgresServer() throws IOException {
    if (!Files.isDirectory(VERSIONS)) {
      throw new IOException(
          "PostgreSQL is not in " + VERSIONS + ": run dev/mover/install-databases");
    }
    try (Stream<Path> versions = Files.list(VERSIONS);
        ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      this.programs = versions.max(Comparator.naturalOrder()).orElseThrow().resolve("bin");
      this.port = String.valueOf(free.getLocalPort());
    }
    this.directory = run("mktemp", "-d", "-t", "bank-postgres-XXXXXX").strip();
    run(programs + "/initdb", "-D", directory, "-U", "bank", "-A", "trust", "-E", "UTF8", "-N");
    start();
  }

  /** Makes an empty database, and returns its URL. */
  String create(String name) {
    run(programs + "/createdb", "-h", "127.0.0.1", "-p", port, "-U", "bank", name);
    return "jdbc:postgresql://127.0.0.1:" + port + "/" + name + "?user=bank";
  }

  /** Lets the server offer TLS, and returns its certificate, which signs itself. */
  String offerTls() {
    String request =
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=127.0.0.1"
            + " -addext subjectAltName=IP:127.0.0.1 -keyout server.key -out server.crt";
    run(
        "sh",
        "-c",
        "cd \"$0\" && umask 077 && " + request + " && echo ssl=on >> postgresql.conf",
        directory);
    restart();
    return run("cat", directory + "/server.crt");
  }

  /** Ends all connections, and returns when the server answers again. */
  void restart() {
    run(programs + "/pg_ctl", "restart", "-D", directory, "-l", directory + "/log", "-m", "fast");
  }

  /**
   * Takes a copy of all databases while they run, as a standby that then falls behind would have.
   */
  void takeCopy() {
    run("rm", "-rf", directory + "-copy");
    run(
        programs + "/pg_basebackup",
        "-h",
        "127.0.0.1",
        "-p",
        port,
        "-U",
        "bank",
        "-D",
        directory + "-copy",
        "-c",
        "fast",
        "-N");
  }

  /** Ends the server without a checkpoint, and starts it on the last copy, as a failover does. */
  void goBack() {
    run(programs + "/pg_ctl", "stop", "-D", directory, "-m", "immediate");
    run("sh", "-c", "rm -r \"$0\" && cp -a \"$0-copy\" \"$0\" && rm -f \"$0\"/.s.*", directory);
    start();
  }

  private void start() {
    String options = "-h 127.0.0.1 -p " + port + " -k " + directory + " -c fsync=off";
    run(programs + "/pg_ctl", "start", "-D", directory, "-l", directory + "/log", "-o", options);
  }

  private static String run(String... command) {
    List<String> all = new ArrayList<>(List.of(command));
    if (System.getProperty("user.name").equals("root")) {
      all.addAll(0, List.of("runuser", "-u", "postgres", "--"));
    }
    try {
      Process process =
          new ProcessBuilder(all).directory(VERSIONS.toFile()).redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), UTF_8);
      if (process.onExit().join().exitValue() != 0) {
        throw new IOException(String.join(" ", command) + " failed: " + output);
      }
      return output;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    run(programs + "/pg_ctl", "stop", "-D", directory, "-m", "immediate");
    run("rm", "-rf", directory, directory + "-copy");
  }
}
