package io.troupe.sharding.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summarizingLong;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The times at which entities began to handle messages of their own timers, in a file for each
 * start of a node. They show whether an entity ever ran twice at once. Thread-safe.
 */
final class Turns {
  private static final String SUFFIX = ".turns";

  /** The time that an actor has to finish what it had begun, once it is not frozen any more. */
  private static final Duration FINISHING = Duration.ofMillis(100);

  private record Turn(long atNanos, String entity, String actor) {
    private static Turn parse(String line) {
      String[] fields = line.split(" ", -1);
      return new Turn(Long.parseLong(fields[0]), fields[1], fields[2]);
    }
  }

  private final FileOutputStream file;

  /**
   * @param life a name that no other start of a node has
   */
  public Turns(Path directory, String life) throws IOException {
    this.file = new FileOutputStream(directory.resolve(life + SUFFIX).toFile());
  }

  /** Notes that {@code actor} begins to handle a message now, as {@code entity}. */
  void begins(String entity, String actor) {
    long now = System.nanoTime();
    synchronized (this) {
      try {
        file.write((now + " " + entity + " " + actor + "\n").getBytes(UTF_8));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /**
   * Returns what actors did after another one had taken their place. The first moment is not
   * counted: a node that was frozen finishes the message that it had begun, and an event-sourced
   * behavior also does what it had stashed behind that. Nor are actors that had no other moment:
   * their node was frozen while they started.
   */
  static List<String> ofReplacedActors(Path directory) {
    Map<String, String> present = new HashMap<>();
    Set<String> replaced = new HashSet<>();
    Map<String, Long> wokenNanos = new HashMap<>();
    List<String> found = new ArrayList<>();
    List<Turn> turns = all(directory);
    Map<String, LongSummaryStatistics> lives =
        turns.stream().collect(groupingBy(Turn::actor, summarizingLong(Turn::atNanos)));
    for (Turn turn : turns) {
      LongSummaryStatistics life = lives.getOrDefault(turn.actor(), new LongSummaryStatistics());
      if (life.getMax() - life.getMin() <= FINISHING.toNanos()) {
        continue;
      }
      if (!replaced.contains(turn.actor())) {
        String before = present.put(turn.entity(), turn.actor());
        if (before != null && !before.equals(turn.actor())) {
          replaced.add(before);
        }
      } else if (turn.atNanos() - wokenNanos.computeIfAbsent(turn.actor(), woken -> turn.atNanos())
          > FINISHING.toNanos()) {
        found.add(turn + " after " + present.get(turn.entity()));
      }
    }
    return found;
  }

  private static List<Turn> all(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      List<Turn> turns = new ArrayList<>();
      for (Path path : files.filter(each -> each.toString().endsWith(SUFFIX)).toList()) {
        String text = Files.readString(path);
        text.substring(0, text.lastIndexOf('\n') + 1).lines().map(Turn::parse).forEach(turns::add);
      }
      turns.sort(Comparator.comparingLong(Turn::atNanos));
      return turns;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
