package io.troupe.bench.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A primary server and its streaming standbys, one of which must have synced each commit. */
public final class Postgres implements AutoCloseable {
  /**
   * The defaults are for a far smaller machine with a spinning disk. All that decides durability
   * keeps its default.
   */
  private static final List<String> SETTINGS =
      List.of(
          "shared_buffers=1GB",
          "min_wal_size=1GB",
          "max_wal_size=4GB",
          "checkpoint_timeout=15min",
          "wal_keep_size=1GB",
          "wal_compression=lz4",
          "default_toast_compression=lz4",
          "random_page_cost=1.1",
          "jit=off");

  private static final String QUORUM = "synchronous_standby_names=ANY 1 (*)";

  private static final String SCHEMA = "/schema/postgres/postgres-create-schema.sql";

  private final PostgresServer primary;
  private final List<String> settings = new ArrayList<>(SETTINGS);
  private final int publishedPort;
  private final List<PostgresServer> standbys = new ArrayList<>();

  /** Starts the servers, each in a directory below this one. A missing primary begins empty. */
  public Postgres(Path directory, int standbyCount) {
    this(directory, standbyCount, IntUnaryOperator.identity());
  }

  /**
   * Does the same behind a proxy.
   *
   * @param publish turns the primary's port into the one that its clients and standbys use
   */
  Postgres(Path directory, int standbyCount, IntUnaryOperator publish) {
    this.primary = PostgresServer.primary(directory.resolve("primary"));
    this.publishedPort = publish.applyAsInt(primary.port());
    try {
      if (standbyCount > 0) {
        settings.add(QUORUM);
      }
      primary.start(settings);
      for (int number = 1; number <= standbyCount; number++) {
        standbys.add(PostgresServer.standby(directoryOfStandby(directory, number), publishedPort));
      }
      if (standbyCount > 0) {
        startStandbys();
      }
    } catch (RuntimeException failed) {
      close();
      throw failed;
    }
  }

  public static Path directoryOfStandby(Path directory, int number) {
    return directory.resolve("standby" + number);
  }

  /** Shows that replication is synchronous: a commit waits until a standby has started. */
  private void startStandbys() {
    CompletableFuture<String> commit =
        CompletableFuture.supplyAsync(
            () -> primary.execute("create table waits (); drop table waits"));
    awaitCount("a commit waits for a standby", "pg_stat_activity where wait_event = 'SyncRep'", 1);
    standbys.forEach(standby -> standby.follow(publishedPort, SETTINGS));
    commit.orTimeout(PostgresServer.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    awaitStandbys();
  }

  /** Fails unless all standbys follow the primary and count for its quorum. */
  void awaitStandbys() {
    awaitCount(
        "all standbys are in the quorum",
        "pg_stat_replication where state = 'streaming' and sync_state = 'quorum'",
        standbys.size());
  }

  private void awaitCount(String what, String rows, int count) {
    Waiting.until(
        what,
        PostgresServer.TIMEOUT,
        () ->
            Optional.of(primary.execute("select count(*) from " + rows))
                .filter(String.valueOf(count)::equals));
  }

  /** Copies the primary into a new directory by {@code pg_basebackup}. */
  public void copyTo(Path directory) {
    PostgresServer.standby(directory, publishedPort).close();
  }

  /** Empties the primary's buffers, and has it read its settings again. */
  public void restartPrimary() {
    primary.stop();
    primary.start(settings);
  }

  /** Creates the tables of {@code pekko-persistence-jdbc}. */
  public void createJournalTables() throws IOException {
    try (InputStream schema = Postgres.class.getResourceAsStream(SCHEMA)) {
      new String(Objects.requireNonNull(schema).readAllBytes(), UTF_8)
          .transform(all -> List.of(all.strip().split(";")))
          .forEach(this::execute);
    }
  }

  /** Does not compress, which would take longer than the dump itself. */
  public void dumpTo(Path directory, int jobs) {
    primary.runClient(
        "pg_dump", "--format=directory", "--jobs=" + jobs, "--compress=0", "--file=" + directory);
  }

  /** Returns when the tables and their indexes are on disk, and all standbys have applied them. */
  public void restoreFrom(Path dump, int jobs) {
    primary.runClient("pg_restore", "--exit-on-error", "--jobs=" + jobs, dump.toString());
    primary.execute("checkpoint");
    String end = primary.execute("select pg_current_wal_lsn()");
    awaitCount(
        "all standbys have applied the restore",
        "pg_stat_replication where replay_lsn >= '" + end + "'",
        standbys.size());
  }

  public String url() {
    return PostgresServer.url(publishedPort);
  }

  Stream<ProcessHandle> processes() {
    return Stream.concat(Stream.of(primary), standbys.stream()).flatMap(PostgresServer::processes);
  }

  /** Runs a statement on the primary, and returns the first value of its result. */
  public String execute(String sql) {
    return primary.execute(sql);
  }

  /** Returns the version and the settings that decide the result, as the primary tells them. */
  String settings() {
    String tuned =
        settings.stream()
            .map(it -> "'" + it.substring(0, it.indexOf('=')) + "'")
            .collect(Collectors.joining(", "));
    return primary.execute(
        """
        select string_agg(name || '=' || current_setting(name), ', ' order by name)
        from pg_settings
        where name in ('server_version', 'fsync', 'synchronous_commit', 'full_page_writes', %s)
        """
            .formatted(tuned));
  }

  @Override
  public void close() {
    standbys.forEach(PostgresServer::close);
    primary.close();
  }
}
