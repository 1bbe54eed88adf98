package io.troupe.mover;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;

/** A MariaDB of Debian's package, on loopback and without accounts. */
final class MariaDbServer implements AutoCloseable {
  private static final Path PROGRAM = Path.of("/usr/sbin/mariadbd");

  private final Process process;
  private final int port;

  /**
   * @param directory an empty one, for its data
   */
  MariaDbServer(Path directory) throws IOException {
    if (!Files.isExecutable(PROGRAM)) {
      throw new IOException(PROGRAM + " is missing: run dev/mover/install-databases");
    }
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      this.port = free.getLocalPort();
    }
    this.process =
        new ProcessBuilder(
                PROGRAM.toString(),
                "--no-defaults",
                "--user=" + System.getProperty("user.name"),
                "--datadir=" + directory,
                "--socket=" + directory.resolve("socket"),
                "--bind-address=127.0.0.1",
                "--port=" + port,
                "--skip-grant-tables",
                "--innodb-log-file-size=8M",
                "--innodb-flush-log-at-trx-commit=0")
            .redirectErrorStream(true)
            .start();
    awaitReady(process.inputReader(UTF_8));
  }

  private static void awaitReady(BufferedReader log) throws IOException {
    StringBuilder lines = new StringBuilder();
    for (String line = ""; !line.contains("ready for connections"); ) {
      line = log.readLine();
      if (line == null) {
        throw new IOException("MariaDB has ended: " + lines);
      }
      lines.append('\n').append(line);
    }
    Thread reader = new Thread(() -> discard(log), "mariadb-log");
    reader.setDaemon(true);
    reader.start();
  }

  private static void discard(BufferedReader log) {
    try {
      log.transferTo(Writer.nullWriter());
    } catch (IOException closed) {
      // The server has been stopped.
    }
  }

  /**
   * Makes an empty database with the default collation of Debian's service, and returns its URL.
   */
  String create() throws SQLException {
    String server = "jdbc:mariadb://127.0.0.1:" + port + "/";
    String name = "ledgers" + UUID.randomUUID().toString().replace("-", "");
    try (Connection connection =
            DriverManager.getConnection(server + "?user=bank&sslMode=disable");
        Statement statement = connection.createStatement()) {
      statement.execute("create database " + name + " collate utf8mb4_general_ci");
    }
    return server + name + "?user=bank&sslMode=disable&allowMultiQueries=true";
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
