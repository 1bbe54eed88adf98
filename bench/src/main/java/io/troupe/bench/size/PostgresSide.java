package io.troupe.bench.size;

import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.events.Application;
import io.troupe.bench.events.Deployment;
import io.troupe.bench.events.Postgres;
import io.troupe.bench.events.Store;
import io.troupe.bench.size.Report.Line;
import io.troupe.persistence.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** PostgreSQL. Only its primary is kept. It gets standbys and nodes for the rows that need them. */
final class PostgresSide extends Side {
  private static final int STANDBYS = ClusterSpec.NODES - 1;

  /** The defaults are for small machines with spinning disks. */
  private static final List<String> TUNING =
      List.of(
          "maintenance_work_mem = '512MB'",
          "work_mem = '64MB'",
          "random_page_cost = 1.1",
          "default_toast_compression = lz4");

  private final Path filled = directory.resolve("filled");

  PostgresSide(Plan plan, Path directory, Report report) {
    super(Store.POSTGRESQL, plan, directory, report);
  }

  @Override
  void measure() throws RunFailed, IOException {
    if (Files.notExists(filled)) {
      Directories.deleteAll(directory);
      Files.createDirectories(directory);
    }
    deleteStandbys(); // of a run that was killed
    try (Postgres database = new Postgres(directory, /* standbyCount= */ 0)) {
      if (Files.notExists(filled)) {
        tune(database);
        time("fill", () -> new PostgresFill(database, data).run());
        Files.createFile(filled);
      }
      measureOn(database);
      database.execute("checkpoint");
    }
    if (plan.has(Row.WARM, Row.COLD, Row.WRITES, Row.REPLAY)) {
      measureWithNodes();
    }
    deleteStandbys();
    if (plan.has(Row.RESTORE)) {
      restore();
    }
  }

  private static void tune(Postgres database) {
    TUNING.forEach(setting -> database.execute("alter system set " + setting));
    database.execute("select pg_reload_conf()");
  }

  private void deleteStandbys() throws IOException {
    for (int number = 1; number <= STANDBYS; number++) {
      Directories.deleteAll(Postgres.directoryOfStandby(directory, number));
    }
  }

  private void measureOn(Postgres database) throws RunFailed, IOException {
    report(
        Line.DISK,
        Long.parseLong(database.execute("select pg_database_size(current_database())")) / 1e9);
    PostgresReads reads = new PostgresReads(database.url(), data);
    long[] checksum = {0};
    if (plan.has(Row.ALL)) {
      reads.all(WARMUP_EVENTS);
      report(Line.ALL, time("all", () -> checksum[0] = reads.all(Long.MAX_VALUE)));
      requireAllEvents(checksum[0]);
    }
    if (plan.has(Row.TAGS)) {
      reads.tags(WARMUP_EVENTS / Dataset.TAGS);
      report(Line.TAGS, time("tags", () -> checksum[0] = reads.tags(Long.MAX_VALUE)));
      requireAllEvents(checksum[0]);
    }
    if (needsBackup()) {
      replaceBackup(
          () -> report(Line.BACKUP, time("backup", () -> database.dumpTo(backup(), JOBS))));
    }
    if (plan.has(Row.REBUILD)) {
      report(
          Line.REBUILD,
          time("rebuild", () -> database.copyTo(Postgres.directoryOfStandby(directory, 1))));
    }
  }

  /** Recoveries write nothing, and so need no standby. */
  private void measureWithNodes() throws RunFailed, IOException {
    int standbys = plan.has(Row.WRITES, Row.REPLAY) ? STANDBYS : 0;
    ClusterSpec spec = ClusterSpec.onFreePorts(directory);
    try (Postgres database = new Postgres(directory, standbys);
        SizeNodes nodes = new SizeNodes(Store.POSTGRESQL, "postgresql", spec, plan)) {
      String settings =
          Application.settings(
              new Deployment(Store.POSTGRESQL, ClusterSpec.NODES, standbys),
              spec,
              Optional.of(database.url()));
      for (int node = 0; node < ClusterSpec.NODES; node++) {
        nodes.start(node, settings);
      }
      nodes.askAll(Step.STARTED);
      nodes.ask(0, Step.CREATE_OFFSETS);
      measureApplication(nodes);
      if (plan.has(Row.COLD)) {
        database.restartPrimary();
        measureColdRecoveries(nodes, directory.resolve("primary"));
      }
      database.execute("checkpoint");
    }
  }

  private void restore() throws RunFailed, IOException {
    Path restored = directory.resolve("restored");
    Directories.deleteAll(restored); // of a run that was killed
    try (Postgres database = new Postgres(Files.createDirectory(restored), STANDBYS)) {
      tune(database);
      report(Line.RESTORE, time("restore", () -> database.restoreFrom(backup(), JOBS)));
      requireRows(database, "event_tag where event_id <= " + data.events(), data.events());
      requireRows(database, "snapshot", data.withStates().length);
      requireRows(database, "durable_state", data.withStates().length);
    }
    Directories.deleteAll(restored);
  }

  /** The restore has checked that each tag has its event. */
  private void requireRows(Postgres database, String rows, long count) throws RunFailed {
    require(
        database.execute("select count(*) from " + rows).equals(String.valueOf(count)),
        "the restore lacks rows of " + rows);
  }
}
