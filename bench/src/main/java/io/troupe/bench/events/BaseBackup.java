package io.troupe.bench.events;

import java.io.IOException;
import java.nio.file.Path;

/** Copies a PostgreSQL that has the events of {@link SizeBenchmark}, as for a new standby. */
final class BaseBackup {
  private BaseBackup() {}

  /** Fills a server in an empty directory, and returns the report of its copy. */
  static String measure(Path directory, int entities) throws IOException {
    directory.toFile().setExecutable(true, false); // PostgreSQL's user must get to its directories
    try (Postgres database = new Postgres(directory, /* standbyCount= */ 0)) {
      OldJournal.filled(database, entities, SizeMain.EVENTS_EACH, SizeMain.EVENT_BYTES);
      long bytes = Long.parseLong(database.execute("select pg_database_size(current_database())"));
      JobCost copy = JobCost.ofChildren(() -> database.copyTo(directory.resolve("copy")));
      return "pg_basebackup copies %.2f GB in %s".formatted(bytes / 1e9, copy.describeOnDatabase());
    }
  }
}
