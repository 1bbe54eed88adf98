package io.troupe.sharding.history;

import io.troupe.sharding.history.Message.Get;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;

/**
 * Measures how long entities are silent. It asks one entity of each shard ten times a second,
 * whether that answers or not. Clients cannot tell: one whose question was lost asks nothing else
 * until its timeout.
 */
final class Probes {
  private static final String FILE = "silences.txt";
  private static final Duration INTERVAL = Duration.ofMillis(100);

  /** The time from one answer of an entity to its next. */
  record Silence(long fromNanos, long toNanos) {
    long millis() {
      return TimeUnit.NANOSECONDS.toMillis(toNanos - fromNanos);
    }
  }

  private final Map<String, Long> answeredNanos = new HashMap<>();
  private final List<String> lines = new ArrayList<>();

  /** Asks until it is over, and then writes the silences into the directory. */
  void work(ClusterSharding sharding, Shards shards, Path directory, BooleanSupplier isOver) {
    Map<Integer, String> entities = new HashMap<>();
    for (int i = 0; entities.size() < shards.all().size(); i++) {
      String entity = "probe-" + i;
      entities.putIfAbsent(shards.numberOf(RegisterEntity.TYPE.name() + "|" + entity), entity);
    }
    entities.values().forEach(this::endSilence);
    while (!isOver.getAsBoolean()) {
      for (String entity : entities.values()) {
        sharding
            .entityRefFor(RegisterEntity.TYPE, entity)
            .ask(Get::new, EntityClient.LONG)
            .thenRun(() -> endSilence(entity));
      }
      Waiting.pause(INTERVAL.toNanos());
    }
    entities.values().forEach(this::endSilence); // also those that never ended
    write(directory);
  }

  private synchronized void endSilence(String entity) {
    long now = System.nanoTime();
    lines.add(answeredNanos.getOrDefault(entity, now) + " " + now);
    answeredNanos.put(entity, now);
  }

  private synchronized void write(Path directory) {
    try {
      Files.write(directory.resolve(FILE), lines);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the longest of the silences that fall into a time, if only in part. */
  static long longestMillis(List<Silence> silences, long fromNanos, long toNanos) {
    return silences.stream()
        .filter(each -> each.toNanos() - fromNanos >= 0 && each.fromNanos() - toNanos < 0)
        .mapToLong(Silence::millis)
        .max()
        .orElseThrow();
  }

  /** Returns the silences that were written into the directory. */
  static List<Silence> read(Path directory) throws IOException {
    return Files.readAllLines(directory.resolve(FILE)).stream()
        .map(line -> line.split(" ", 2))
        .map(times -> new Silence(Long.parseLong(times[0]), Long.parseLong(times[1])))
        .toList();
  }
}
