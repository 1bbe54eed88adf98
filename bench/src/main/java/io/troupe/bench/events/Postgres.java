package io.troupe.bench.events;

import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/** A primary server and its streaming standbys, one of which must have synced each commit. */
final class Postgres implements AutoCloseable {
  /** The defaults are for a far smaller machine. Every commit is synced, as by default. */
  private static final List<String> SETTINGS =
      List.of("shared_buffers=512MB", "max_wal_size=4GB", "wal_keep_size=1GB");

  private static final String QUORUM = "synchronous_standby_names=ANY 1 (*)";

  private final PostgresServer primary;
  private final int publishedPort;
  private final List<PostgresServer> standbys = new ArrayList<>();

  /** Starts the servers with an empty database, each in a new directory below this one. */
  Postgres(Path directory, int standbyCount) {
    this(directory, standbyCount, IntUnaryOperator.identity());
  }

  /**
   * Does the same behind a proxy.
   *
   * @param publish turns the primary's port into the one that its clients and standbys use
   */
  Postgres(Path directory, int standbyCount, IntUnaryOperator publish) {
    this.primary = PostgresServer.create(directory.resolve("primary"));
    this.publishedPort = publish.applyAsInt(primary.port());
    try {
      List<String> settings = new ArrayList<>(SETTINGS);
      if (standbyCount > 0) {
        settings.add(QUORUM);
      }
      primary.start(settings);
      for (int number = 1; number <= standbyCount; number++) {
        standbys.add(PostgresServer.standby(directory.resolve("standby" + number), publishedPort));
      }
      if (standbyCount > 0) {
        startStandbys();
      }
    } catch (RuntimeException failed) {
      close();
      throw failed;
    }
  }

  /** Shows that replication is synchronous: a commit waits until a standby has started. */
  private void startStandbys() {
    CompletableFuture<String> commit =
        CompletableFuture.supplyAsync(() -> primary.execute("create table waits_for_standby ()"));
    awaitCount("a commit waits for a standby", "pg_stat_activity where wait_event = 'SyncRep'", 1);
    standbys.forEach(standby -> standby.start(SETTINGS));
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
  void copyTo(Path directory) {
    PostgresServer.standby(directory, publishedPort).close();
  }

  /** Does not compress, as a backup of Troupe does not. */
  void dumpTo(Path file) {
    primary.runClient("pg_dump", "--format=custom", "--compress=0", "--file=" + file);
  }

  /** Returns when the tables and their indexes are on disk, and all standbys have applied them. */
  void restoreFrom(Path dump) {
    primary.runClient("pg_restore", "--exit-on-error", dump.toString());
    primary.execute("checkpoint");
    String end = primary.execute("select pg_current_wal_lsn()");
    awaitCount(
        "all standbys have applied the restore",
        "pg_stat_replication where replay_lsn >= '" + end + "'",
        standbys.size());
  }

  String url() {
    return PostgresServer.url(publishedPort);
  }

  Stream<ProcessHandle> processes() {
    return Stream.concat(Stream.of(primary), standbys.stream()).flatMap(PostgresServer::processes);
  }

  /** Runs a statement on the primary, and returns the first value of its result. */
  String execute(String sql) {
    return primary.execute(sql);
  }

  /** Returns the version and the settings that decide the result, as the primary tells them. */
  String settings() {
    return primary.execute(
        """
        select string_agg(name || '=' || current_setting(name), ', ' order by name)
        from pg_settings
        where setting <> '' and name in ('server_version', 'fsync', 'synchronous_commit',
          'synchronous_standby_names', 'shared_buffers', 'max_wal_size')
        """);
  }

  @Override
  public void close() {
    standbys.forEach(PostgresServer::close);
    primary.close();
  }
}
