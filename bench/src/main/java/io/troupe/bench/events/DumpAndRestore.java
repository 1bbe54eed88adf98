package io.troupe.bench.events;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Dumps and restores a PostgreSQL that has the events of {@link SizeBenchmark}. */
final class DumpAndRestore {
  private DumpAndRestore() {}

  /** Fills a server in an empty directory, and returns the report of both jobs. */
  static String measure(Path directory, int entities) throws IOException {
    directory.toFile().setExecutable(true, false); // PostgreSQL's user must get to its directories
    History.Shape shape = new History.Shape(entities, SizeMain.EVENTS_EACH);
    Path dump = directory.resolve("dump");
    try (Postgres database = new Postgres(directory, /* standbyCount= */ 0)) {
      PostgresHistory.fill(database, shape);
      JobCost dumping = JobCost.ofChildren(() -> database.dumpTo(dump));
      database.execute("drop schema public cascade; create schema public; checkpoint");
      return "pg_dump writes %.2f GB in %s. pg_restore loads %,d events in %s"
          .formatted(
              Files.size(dump) / 1e9,
              dumping.describeOnDatabase(),
              shape.events(),
              restore(database, dump, shape).describeOnDatabase());
    }
  }

  /** Restores a dump into an empty database, and fails unless that then has all events. */
  static JobCost restore(Postgres database, Path dump, History.Shape shape) throws IOException {
    JobCost cost = JobCost.ofChildren(() -> database.restoreFrom(dump));
    long events = Long.parseLong(database.execute("select count(*) from event_journal"));
    if (events != shape.events()) {
      throw new IllegalStateException("pg_restore has brought " + events + " events");
    }
    return cost;
  }
}
