package io.troupe.compatibility.data;

import io.troupe.compatibility.data.Scenario.Engine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * One node whose shards are on RocksDB, so that no other replica can make up for a loss. It has two
 * tables, and the later table deletes and replaces entries of the first.
 */
final class OnRocksdb {
  /** For the releases, which had a choice. */
  private static final String SETTINGS = "troupe.sharding.state.engine = rocksdb";

  private OnRocksdb() {}

  static void write(Path directory, Engine engine) throws IOException {
    Path state = directory.resolve("node-1/shards");
    Notebooks notebooks =
        Entities.start(Entities.alone(directory, engine, SETTINGS), 1, directory, name -> {});
    notebooks.writeLines(1, 20);
    Systems.await("a table", () -> !tablesOf(state).isEmpty());
    List<Path> first = tablesOf(state);
    notebooks.writeLines(21, Notebooks.LINES);
    Systems.await("a later table", () -> !first.containsAll(tablesOf(state)));
    notebooks.finish();
  }

  static List<Path> tablesOf(Path state) {
    try (Stream<Path> files = Files.list(state.resolve("db"))) {
      return files.filter(file -> file.toString().endsWith(".sst")).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void check(Path directory, Engine engine) throws IOException {
    try (Systems nodes = Entities.alone(directory, engine, SETTINGS)) {
      Entities.start(nodes, 1, directory, name -> {}).check();
    }
  }
}
