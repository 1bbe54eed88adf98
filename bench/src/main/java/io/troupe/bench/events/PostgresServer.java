package io.troupe.bench.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One PostgreSQL server on the loopback interface. Its programs must be installed. They do not run
 * as root, so root starts them as the user that Debian's package makes.
 */
final class PostgresServer implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final Path VERSIONS = Path.of("/usr/lib/postgresql");
  private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");
  private static final String SYSTEM_USER = "postgres";

  private final Path data;
  private final int port = FreePorts.take(1).get(0);
  private @Nullable Process process;

  private PostgresServer(Path data) {
    this.data = data;
    try {
      Files.createDirectories(data);
      Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwx------"));
      if (IS_ROOT) {
        Files.setOwner(
            data,
            data.getFileSystem()
                .getUserPrincipalLookupService()
                .lookupPrincipalByName(SYSTEM_USER));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Makes an empty database, unless the directory exists. */
  static PostgresServer primary(Path data) {
    programs();
    boolean isNew = Files.notExists(data);
    PostgresServer server = new PostgresServer(data);
    if (isNew) {
      server.run("initdb", "--username=bench", "--auth=trust", "--encoding=UTF8", "--locale=C");
    }
    return server;
  }

  /** Copies the server at a port, unless the directory exists. */
  static PostgresServer standby(Path copy, int port) {
    boolean isNew = Files.notExists(copy);
    PostgresServer standby = new PostgresServer(copy);
    if (isNew) {
      standby.run(
          "pg_basebackup",
          "--write-recovery-conf",
          "--checkpoint=fast",
          "--no-manifest",
          "--dbname=" + standby.connectionTo(port));
    }
    return standby;
  }

  private String connectionTo(int primaryPort) {
    return "host=127.0.0.1 port=%d user=bench application_name=%s"
        .formatted(primaryPort, data.getFileName());
  }

  /** Starts a copy, which follows the server at a port under the name of its own directory. */
  void follow(int primaryPort, List<String> settings) {
    start(
        Stream.concat(settings.stream(), Stream.of("primary_conninfo=" + connectionTo(primaryPort)))
            .toList());
  }

  /**
   * Starts the server, and returns when it answers.
   *
   * @param settings each as {@code name=value}
   */
  void start(List<String> settings) {
    List<String> arguments = new ArrayList<>(List.of("-h", "127.0.0.1", "-p", "" + port, "-k", ""));
    settings.forEach(setting -> arguments.add("--" + setting));
    try {
      process =
          command("postgres", arguments)
              .redirectOutput(data.resolveSibling(data.getFileName() + ".log").toFile())
              .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Waiting.until("PostgreSQL answers", TIMEOUT, this::connect);
  }

  int port() {
    return port;
  }

  Stream<ProcessHandle> processes() {
    return Stream.ofNullable(process)
        .flatMap(first -> Stream.concat(Stream.of(first.toHandle()), first.descendants()));
  }

  static String url(int port) {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=bench";
  }

  /** Runs a statement, and returns the first value of its result; empty text if it has none. */
  String execute(String sql) {
    try (Connection connection = DriverManager.getConnection(url(port));
        Statement statement = connection.createStatement()) {
      if (!statement.execute(sql)) {
        return "";
      }
      try (ResultSet rows = statement.getResultSet()) {
        return rows.next() ? rows.getString(1) : "";
      }
    } catch (SQLException e) {
      throw new IllegalStateException(sql + " failed", e);
    }
  }

  private Optional<Boolean> connect() {
    try (Connection connection = DriverManager.getConnection(url(port))) {
      return Optional.of(connection.isValid(1));
    } catch (SQLException notYet) {
      return Optional.empty();
    }
  }

  private static Path programs() {
    try (Stream<Path> versions = Files.list(VERSIONS)) {
      return versions.max(Comparator.naturalOrder()).orElseThrow().resolve("bin");
    } catch (IOException e) {
      throw new IllegalStateException(
          "PostgreSQL is not installed in " + VERSIONS + ": apt-get install postgresql", e);
    }
  }

  private ProcessBuilder command(String program, List<String> arguments) {
    List<String> all = new ArrayList<>();
    if (IS_ROOT) {
      all.addAll(List.of("runuser", "-u", SYSTEM_USER, "--"));
    }
    all.addAll(List.of(programs().resolve(program).toString(), "-D", data.toString()));
    all.addAll(arguments);
    return new ProcessBuilder(all).directory(Path.of("/").toFile()).redirectErrorStream(true);
  }

  /** Runs a program that connects to this server, and waits for its end. */
  void runClient(String program, String... arguments) {
    List<String> all = new ArrayList<>();
    all.add(programs().resolve(program).toString());
    all.add("--dbname=host=127.0.0.1 port=%d user=bench dbname=postgres".formatted(port));
    all.addAll(List.of(arguments));
    run(program, new ProcessBuilder(all).redirectErrorStream(true));
  }

  private void run(String program, String... arguments) {
    run(program, command(program, List.of(arguments)));
  }

  private static void run(String program, ProcessBuilder command) {
    try {
      Process running = command.start();
      String output = new String(running.getInputStream().readAllBytes(), UTF_8);
      if (running.onExit().join().exitValue() != 0) {
        throw new IllegalStateException(program + " failed: " + output);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Stops the server with a checkpoint. */
  void stop() {
    run("pg_ctl", "stop", "--mode=fast");
    Objects.requireNonNull(process).onExit().join();
  }

  /** Stops the server without a checkpoint. */
  @Override
  public void close() {
    if (process != null && process.isAlive()) {
      run("pg_ctl", "stop", "--mode=immediate");
      process.onExit().join();
    }
  }
}
