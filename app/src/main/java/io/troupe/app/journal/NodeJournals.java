package io.troupe.app.journal;

import java.nio.file.Files;
import java.nio.file.Path;

/** Recognizes the journal of a node with shards: it has their Raft logs, and not their events. */
final class NodeJournals {
  private NodeJournals() {}

  /** Returns whether a directory is such a journal, or the data directory that has one. */
  static boolean isOfStore(Path directory) {
    return hasShards(directory) || hasShards(directory.resolve(".."));
  }

  private static boolean hasShards(Path directory) {
    return Files.isDirectory(directory.resolve("shards"))
        && Files.exists(directory.resolve("identity"));
  }
}
