package io.troupe.sharding.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;

/**
 * Runs the rounds of cases on one {@link BridgedCluster}, which starts at its first use. After a
 * failure, the cluster's files stay in {@code target/network}, and the next case gets a new one.
 */
final class NetworkRounds implements AutoCloseable {
  private static final int ROUNDS = Integer.getInteger("tests.rounds", 1);
  private static final Path FILES = Path.of("target", "network").toAbsolutePath();

  private final int shards;
  private final Duration delay;
  private final String settings;
  private Path directory = FILES;
  private @Nullable BridgedCluster cluster;

  /** Describes a cluster of 7 shards without a delay. */
  NetworkRounds(String settings) {
    this(7, Duration.ZERO, settings);
  }

  NetworkRounds(int shards, Duration delay, String settings) {
    this.shards = shards;
    this.delay = delay;
    this.settings = settings;
  }

  /** Begins each round on a calm cluster, and checks the history at the end. */
  void run(Consumer<BridgedCluster> round) throws IOException {
    BridgedNetwork.whyUnavailable(delay).ifPresent(Assumptions::abort);
    BridgedCluster used = cluster;
    cluster = null;
    boolean isNew = used == null;
    if (used == null) {
      directory = Files.createTempDirectory(Files.createDirectories(FILES), "cluster");
      used = new BridgedCluster(directory, shards, delay, settings);
    }
    try {
      if (isNew) {
        BridgedCluster.NODES.forEach(used::start);
      }
      for (int i = 0; i < ROUNDS; i++) {
        used.awaitCalm();
        round.accept(used);
      }
      used.checkHistory();
      cluster = used;
    } finally {
      if (cluster == null) {
        used.close();
        System.out.println("The logs of the nodes and the notes of their asks are in " + directory);
      }
    }
  }

  /** Prints a measured time in a line of its own. */
  static void figure(String name, Duration time) {
    System.out.printf(Locale.ROOT, "FIGURE %s %.1f s%n", name, time.toMillis() / 1000.0);
  }

  /** Prints how long ago that time was. */
  static void figureSince(String name, long sinceNanos) {
    figure(name, Duration.ofNanos(System.nanoTime() - sinceNanos));
  }

  @Override
  public void close() throws IOException {
    if (cluster != null) {
      cluster.close();
      cluster = null;
      try (Stream<Path> files = Files.walk(directory)) {
        files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
      }
    }
  }
}
