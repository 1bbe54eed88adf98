package io.troupe.sharding.internal.data.copy;

import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.internal.admin.job.Job;
import io.troupe.sharding.internal.data.export.ExportReader;
import io.troupe.sharding.internal.data.export.Scope;
import io.troupe.sharding.internal.data.export.StoreReader;
import io.troupe.sharding.internal.node.StoreNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/**
 * The two copies: a file into the store, and the store into other plugins. Each reads and sorts all
 * records before it writes the first. All methods block.
 */
public final class Copies {
  private final ActorSystem<?> system;
  private final StoreNode store;
  private final StoreReader reader;

  public Copies(ActorSystem<?> system) {
    this.system = system;
    this.store = StoreNode.get(system);
    this.reader = new StoreReader(system);
  }

  /** Adds the records of an exported file to the store. */
  public Copied importFrom(Path file, Job job) throws IOException {
    StoreRows storeRows = new StoreRows(store.run(), reader.shards());
    StoreDestination destination = new StoreDestination(store, storeRows.shards());
    Refusals refusals = new Refusals();
    try (Staging staging = new Staging(destination, refusals);
        RowImport rows = new RowImport(storeRows, destination, refusals, staging.directory())) {
      Counter lines = new Counter(job::report, "checking lines", 0);
      try (InputStream in = Files.newInputStream(file)) {
        ExportReader.read(
            in,
            store.shards().maxObjectBytes(),
            record -> {
              staging.add(record);
              rows.add(record);
              lines.count();
            });
      }
      if (rows.hasRows()) {
        storeRows.requireLevel();
      }
      job.beginChanges();
      return rows.run(() -> Copy.run(staging, destination, refusals, job::report), job::report);
    }
  }

  /** Copies the store into the plugins with these ids. */
  public Copied copyTo(
      Optional<String> journal,
      Optional<String> snapshotStore,
      Optional<String> stateStore,
      boolean leaveSendsAndTimers,
      Job job)
      throws IOException {
    Destination plugins =
        new PluginDestination(Adapter.toClassic(system), journal, snapshotStore, stateStore);
    return reader.onLatestCut(() -> copyTo(plugins, leaveSendsAndTimers, job));
  }

  private Copied copyTo(Destination plugins, boolean leaveSendsAndTimers, Job job)
      throws IOException {
    Refusals refusals = new Refusals();
    RowsLeftBehind rows = new RowsLeftBehind();
    try (Staging staging = new Staging(plugins, refusals)) {
      reader.read(
          Scope.ALL,
          record -> {
            staging.add(record);
            rows.add(record);
          },
          job::report);
      if (!leaveSendsAndTimers) {
        rows.requireNoneWaiting();
      }
      job.beginChanges();
      return rows.addTo(Copy.run(staging, plugins, refusals, job::report));
    }
  }
}
