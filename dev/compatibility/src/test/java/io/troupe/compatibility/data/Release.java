package io.troupe.compatibility.data;

import static io.troupe.compatibility.data.Scenario.BACKUPS;
import static io.troupe.compatibility.data.Scenario.CALLS;
import static io.troupe.compatibility.data.Scenario.EFFECTS;
import static io.troupe.compatibility.data.Scenario.ENCRYPTED;
import static io.troupe.compatibility.data.Scenario.ENTITIES;
import static io.troupe.compatibility.data.Scenario.FIVE_REPLICAS;
import static io.troupe.compatibility.data.Scenario.GROUPS;
import static io.troupe.compatibility.data.Scenario.JOURNAL;
import static io.troupe.compatibility.data.Scenario.LEVEL_SEVEN;
import static io.troupe.compatibility.data.Scenario.LEVEL_SIX;
import static io.troupe.compatibility.data.Scenario.MENDS;
import static io.troupe.compatibility.data.Scenario.REPLACED_DISK;
import static io.troupe.compatibility.data.Scenario.ROCKSDB;

import io.troupe.compatibility.data.Scenario.Engine;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A released commit, and the data that it stored, which is kept in the repository. {@link Build}
 * has its jars.
 *
 * @param level the highest compatibility level that it understands; 0 if it knows none
 */
public record Release(String commit, int level, List<Scenario> scenarios) {
  static final Release FIRST = new Release("468f6c9", 0, List.of(JOURNAL, GROUPS));
  static final Release SECOND = new Release("58752d80", 1, List.of(JOURNAL, GROUPS, ENTITIES));
  static final Release THIRD = new Release("2c5f7b03", 2, List.of(JOURNAL, GROUPS, BACKUPS));
  static final Release FOURTH =
      new Release("b4105cb2", 3, List.of(JOURNAL, GROUPS, BACKUPS, EFFECTS));
  static final Release FIFTH =
      new Release(
          "7ac2d377",
          4,
          List.of(JOURNAL, GROUPS, BACKUPS, EFFECTS, MENDS, ENCRYPTED, ROCKSDB, FIVE_REPLICAS));
  static final Release SIXTH =
      new Release(
          "4acb0f8b",
          5,
          List.of(
              JOURNAL, GROUPS, BACKUPS, EFFECTS, MENDS, CALLS, ENCRYPTED, ROCKSDB, FIVE_REPLICAS));
  static final Release SEVENTH =
      new Release(
          "cf9f343ee",
          6,
          List.of(
              JOURNAL,
              GROUPS,
              BACKUPS,
              EFFECTS,
              MENDS,
              CALLS,
              LEVEL_SIX,
              ENCRYPTED,
              ROCKSDB,
              FIVE_REPLICAS,
              REPLACED_DISK));
  public static final Release LATEST =
      new Release(
          "fa471d0fd",
          7,
          Stream.concat(SEVENTH.scenarios().stream(), Stream.of(LEVEL_SEVEN)).toList());
  public static final List<Release> ALL =
      List.of(FIRST, SECOND, THIRD, FOURTH, FIFTH, SIXTH, SEVENTH, LATEST);

  private static final Path STORED = Path.of("src/test/resources/stored");

  @Override
  public String toString() {
    return commit;
  }

  Path archive(Scenario scenario, Engine engine) {
    return STORED.resolve(commit).resolve(scenario.fileName(engine));
  }

  /** Returns the file with the release's {@link Encodings}. */
  Path encodings() {
    return STORED.resolve(commit).resolve("encodings.txt");
  }

  void unpack(Scenario scenario, Engine engine, Path target) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(archive(scenario, engine))) {
      copy(zip.getPath("/"), target);
    }
  }

  void pack(Scenario scenario, Engine engine, Path source) throws IOException {
    Files.createDirectories(STORED.resolve(commit));
    try (FileSystem zip =
        FileSystems.newFileSystem(archive(scenario, engine), Map.of("create", "true"))) {
      copy(source, zip.getPath("/"));
    }
  }

  /** Leaves out the diaries of the databases, which name the paths of the machine. */
  static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Path copy = to.resolve(from.relativize(file).toString());
        if (Files.isDirectory(file)) {
          Files.createDirectories(copy);
        } else if (!file.getFileName().toString().matches("LOG(\\.old.*)?")) {
          Files.copy(file, copy);
        }
      }
    }
  }
}
