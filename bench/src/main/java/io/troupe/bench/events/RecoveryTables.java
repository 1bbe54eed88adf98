package io.troupe.bench.events;

import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Page;
import io.troupe.bench.driver.Rounds;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import io.troupe.persistence.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.DoubleStream;

/** The tables of a {@link Page} about three replicas that restore a backup, and refill a disk. */
public final class RecoveryTables {
  private static final int REPLICAS = 3;

  private enum Side {
    LEVELDB("Troupe on LevelDB"),
    ROCKSDB("Troupe on RocksDB"),
    POSTGRESQL("PostgreSQL");

    private final String title;

    Side(String title) {
      this.title = title;
    }
  }

  private record Costs(JobCost restore, JobCost refill) {}

  private final Page page;
  private final Rounds rounds;
  private final int entities;
  private final ForkedJvm.Options forks;
  private final KeptBackup backup;
  private final Path dump;

  /** The turn of a disturbed round is replaced by that of the next. */
  private final Map<Side, Costs> costs = new EnumMap<>(Side.class);

  public RecoveryTables(Page page, Rounds rounds, double gigabytes, ForkedJvm.Options forks) {
    this.page = page;
    this.rounds = rounds;
    this.entities = SizedStore.entitiesOf(gigabytes);
    this.forks = forks;
    this.backup = new KeptBackup(forks.scratch().resolve("backup"));
    this.dump = forks.scratch().resolve("dump");
  }

  public void measure() throws RunFailed, IOException {
    takeBackups();
    rounds.compare(1, List.of(Side.values()), Rounds.withOthers(this::turn));
    page.section(
        "Restore and refill",
        table("a restore", Costs::restore) + "\n" + table("a refill", Costs::refill));
  }

  private void takeBackups() throws RunFailed, IOException {
    Path directory = newDirectory();
    try (SizedStore store = new SizedStore(directory, 1, "leveldb", entities, forks)) {
      store.startAll();
      store.fill();
      System.err.println(backup.take(store));
    }
    try (Postgres database = new Postgres(directory, /* standbyCount= */ 0)) {
      PostgresHistory.fill(database, shape());
      database.dumpTo(dump);
    }
    Directories.deleteAll(directory);
  }

  private History.Shape shape() {
    return new History.Shape(entities, SizeMain.EVENTS_EACH);
  }

  private MeasuredRun turn(Side side) throws RunFailed, IOException {
    Path directory = newDirectory();
    costs.put(side, side == Side.POSTGRESQL ? onDatabase(directory) : onEngine(side, directory));
    Directories.deleteAll(directory);
    return MeasuredRun.NONE;
  }

  private Costs onEngine(Side side, Path directory) throws RunFailed, IOException {
    String engine = side.name().toLowerCase(Locale.ROOT);
    try (SizedStore store = new SizedStore(directory, REPLICAS, engine, entities, forks)) {
      store.startForRestore();
      JobCost restore = backup.restore(store);
      JobCost refill = store.refillLastNode();
      System.err.println(backup.check(store, entities));
      return new Costs(restore, refill);
    }
  }

  private Costs onDatabase(Path directory) throws IOException {
    try (Postgres database = new Postgres(directory, REPLICAS - 1)) {
      return new Costs(
          DumpAndRestore.restore(database, dump, shape()),
          JobCost.ofChildren(() -> database.copyTo(directory.resolve("copy"))));
    }
  }

  private Path newDirectory() throws IOException {
    Path directory = Files.createTempDirectory(forks.scratch(), "recovery");
    directory.toFile().setExecutable(true, false); // PostgreSQL's user must get to its directories
    return directory;
  }

  /** The summary gets the default engine. */
  private Table table(String job, Function<Costs, JobCost> part) {
    Function<Side, JobCost> cost = side -> part.apply(Objects.requireNonNull(costs.get(side)));
    double factor = cost.apply(Side.POSTGRESQL).seconds() / cost.apply(Side.LEVELDB).seconds();
    page.compare("the time of " + job, new Sample(DoubleStream.of(factor)));
    Table table =
        new Table()
            .text(job)
            .column("s", "%.1f")
            .column("CPU, s", "%.1f")
            .column("and of the compilers, s");
    for (Side side : Side.values()) {
      JobCost it = cost.apply(side);
      String compilers =
          side == Side.POSTGRESQL ? "" : Figure.SECONDS.show(it.use().compilerSeconds());
      table.row(side.title, it.seconds(), it.use().cpuSeconds(), compilers);
    }
    return table;
  }
}
