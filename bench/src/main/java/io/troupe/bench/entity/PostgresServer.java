package io.troupe.bench.entity;

import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A PostgreSQL server with an empty database and default settings, on the loopback interface. Its
 * programs must be installed. They do not run as root, so root starts them as the user that
 * Debian's package makes.
 */
final class PostgresServer implements AutoCloseable {
  private static final Path VERSIONS = Path.of("/usr/lib/postgresql");
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final Path directory;
  private final int port = FreePorts.take(1).get(0);
  private final Process server;

  /** Starts it; returns when it answers. */
  PostgresServer() {
    Path programs = programs();
    this.directory = Path.of(run(List.of("mktemp", "-d", "-t", "troupe-postgres-XXXXXX")).strip());
    run(
        List.of(
            programs.resolve("initdb").toString(),
            "--pgdata=" + directory.resolve("data"),
            "--username=bench",
            "--auth=trust",
            "--encoding=UTF8"));
    this.server =
        start(
            List.of(
                programs.resolve("postgres").toString(),
                "-D",
                directory.resolve("data").toString(),
                "-k",
                directory.toString(),
                "-h",
                "127.0.0.1",
                "-p",
                String.valueOf(port)),
            ProcessBuilder.Redirect.DISCARD);
    Waiting.until("PostgreSQL answers", TIMEOUT, this::connect);
  }

  private static Path programs() {
    try (Stream<Path> versions = Files.list(VERSIONS)) {
      return versions.max(Comparator.naturalOrder()).orElseThrow().resolve("bin");
    } catch (IOException e) {
      throw new UncheckedIOException(
          "PostgreSQL is not installed in " + VERSIONS + ": apt-get install postgresql", e);
    }
  }

  String url() {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=bench";
  }

  private Optional<Boolean> connect() {
    try (Connection connection = DriverManager.getConnection(url())) {
      return Optional.of(connection.isValid(1));
    } catch (SQLException notYet) {
      return Optional.empty();
    }
  }

  private static Process start(List<String> command, ProcessBuilder.Redirect output) {
    List<String> all = new ArrayList<>();
    if (System.getProperty("user.name").equals("root")) {
      all.addAll(List.of("runuser", "-u", "postgres", "--"));
    }
    all.addAll(command);
    try {
      return new ProcessBuilder(all)
          .directory(Path.of("/").toFile())
          .redirectErrorStream(true)
          .redirectOutput(output)
          .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String run(List<String> command) {
    Process process = start(command, ProcessBuilder.Redirect.PIPE);
    try {
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.waitFor() != 0) {
        throw new IllegalStateException(String.join(" ", command) + " failed: " + output);
      }
      return output;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Ends it, and deletes its data. */
  @Override
  public void close() {
    server.destroy();
    try {
      if (!server.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        server.destroyForcibly();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    run(List.of("rm", "-r", directory.toString()));
  }
}
