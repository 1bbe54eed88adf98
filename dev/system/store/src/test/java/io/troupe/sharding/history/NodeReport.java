package io.troupe.sharding.history;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;

/**
 * The view of a {@link BridgedNodeMain}. It tells the test by a file, which no fault cuts.
 *
 * @param atNanos when it began to look, by the clock that all processes of a machine share
 * @param members the hosts of all members of its Pekko Cluster, sorted
 * @param answering the hosts of those that are up and reachable, and have just answered a message
 *     through Artery
 * @param leaders the nodes that lead a shard
 * @param isSpread whether each shard has the leader that the table prefers
 * @param terms the sum of the terms of its replicas
 * @param commits the commit index of each of its replicas
 * @param longestStallMillis for how long it has stood still at most, since the last report
 * @param problems of its health
 */
record NodeReport(
    long atNanos,
    List<String> members,
    List<String> answering,
    List<String> leaders,
    boolean isSpread,
    boolean isReady,
    long terms,
    List<Long> commits,
    long longestStallMillis,
    List<String> problems) {

  static Path fileOf(Path directory, String node) {
    return directory.resolve(node + ".report");
  }

  void write(Path file) {
    List<String> lines =
        List.of(
            "" + atNanos,
            String.join("\t", members),
            String.join("\t", answering),
            String.join("\t", leaders),
            "" + isSpread,
            "" + isReady,
            "" + terms,
            String.join("\t", commits.stream().map(String::valueOf).toList()),
            "" + longestStallMillis,
            String.join("\t", problems).replace('\n', ' '));
    try {
      Path written = Files.write(file.resolveSibling(file.getFileName() + ".part"), lines);
      Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Optional<NodeReport> read(Path file) {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try {
      List<String> lines = Files.readAllLines(file);
      return Optional.of(
          new NodeReport(
              Long.parseLong(lines.get(0)),
              items(lines.get(1)),
              items(lines.get(2)),
              items(lines.get(3)),
              Boolean.parseBoolean(lines.get(4)),
              Boolean.parseBoolean(lines.get(5)),
              Long.parseLong(lines.get(6)),
              items(lines.get(7)).stream().map(Long::valueOf).toList(),
              Long.parseLong(lines.get(8)),
              items(lines.get(9))));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> items(String line) {
    return line.isEmpty() ? List.of() : List.of(line.split("\t", -1));
  }
}
