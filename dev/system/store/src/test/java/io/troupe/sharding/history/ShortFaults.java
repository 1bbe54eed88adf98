package io.troupe.sharding.history;

import io.troupe.testkit.multijvm.Disruption;
import io.troupe.testkit.multijvm.Disruption.Kind;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.Link;
import io.troupe.testkit.multijvm.RandomDisruptions;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Many short faults, some in pairs, and damaged tables among them. The next comes as soon as
 * clients on every node have written again, so it often meets nodes that are still recovering.
 */
final class ShortFaults {
  private static final int MIN_MILLIS = 300;
  private static final int MAX_MILLIS = 2_500;
  private static final Duration MEND_TIMEOUT = Duration.ofMinutes(3);

  private final HistoryNodes nodes;
  private final Adversary adversary;
  private final Notebooks notebooks;
  private final FileFaults files;
  private final Path directory;
  private final Random random;
  private final RandomDisruptions disruptions;
  private final Map<String, Integer> counts = new TreeMap<>();
  private @Nullable FlippedBit lastFlip;
  private int faults;

  ShortFaults(
      HistoryNodes nodes, Notebooks notebooks, FileFaults files, Path directory, long seed) {
    this.files = files;
    this.nodes = nodes;
    this.adversary = new Adversary(nodes);
    this.notebooks = notebooks;
    this.directory = directory;
    this.random = new Random(seed);
    this.disruptions = nodes.randomFaults(random);
  }

  /** Does one fault, and waits until clients write again. */
  void next() {
    int choice = random.nextInt(100);
    int number = faults++;
    FileFaults.Fault[] ofFiles = FileFaults.Fault.values();
    if (number < ofFiles.length) { // even a short run has each fault of RocksDB's files
      breakFiles(ofFiles[number]);
    } else if (number == ofFiles.length) {
      flipBit(files.node());
    } else if (choice < 12) {
      flipBit(anyNode().name());
    } else if (choice < 18) {
      suffer(nodes.jvms().stream().map(jvm -> Disruption.disk(Kind.FULL_DISK, jvm)).toList());
    } else if (choice < 24) {
      suffer(List.of(Disruption.disk(Kind.FULL_DISK, anyNode())));
    } else if (choice < 32) {
      healLinkByLink();
    } else if (choice < 50) {
      sufferPair();
    } else if (choice < 58) {
      breakFiles(ofFiles[random.nextInt(ofFiles.length)]);
    } else {
      Disruption drawn = disruptions.next();
      // Starting a JVM takes as long as several other faults, so every other kill is drawn again.
      boolean isDrawnAgain = drawn.kind() == Kind.KILL && random.nextBoolean();
      suffer(List.of(isDrawnAgain ? disruptions.next() : drawn));
    }
  }

  /** Has every entity forget what it has in memory, as the last fault. */
  void killAll() {
    awaitMended();
    suffer(List.of(Disruption.kill(nodes.jvms())));
  }

  /** Waits until the last damaged table is gone, and no node's health names a problem. */
  void awaitMended() {
    FlippedBit flip = lastFlip;
    if (flip != null) {
      Waiting.until(
          "the node has noticed " + flip,
          MEND_TIMEOUT,
          () -> {
            nodes.jvms().forEach(JvmProcess::requireAlive);
            return Optional.of(flip).filter(FlippedBit::isGone);
          });
    }
    nodes.awaitHealthy();
  }

  /** Half of these faults end with a kill, so that the node starts on what they have left. */
  private void breakFiles(FileFaults.Fault fault) {
    awaitMended();
    List<JvmProcess> victim =
        nodes.jvms().stream().filter(jvm -> jvm.name().equals(files.node())).toList();
    Disruption kill = Disruption.kill(random.nextBoolean() ? victim : List.of());
    counts.merge(fault.name(), 1, Integer::sum);
    files.during(
        fault,
        () -> {
          nodes.remember(files.node() + " has met " + fault + "; then " + kill);
          pause();
          kill.begin();
        });
    kill.end();
    nodes.remember("mended");
    notebooks.awaitWrites(nodes.jvms());
  }

  /** Damage on several nodes at once may lose data, so the one before must be mended. */
  private void flipBit(String node) {
    awaitMended();
    Path victim = directory.resolve(node);
    lastFlip =
        Waiting.until("a table in " + victim, MEND_TIMEOUT, () -> FlippedBit.in(victim, random));
    nodes.remember("flipped " + lastFlip);
    counts.merge("FLIPPED_BIT", 1, Integer::sum);
    if (random.nextBoolean()) {
      suffer(List.of(disruptions.next())); // while the damage is found and repaired
    } else {
      pause();
      notebooks.awaitWrites(nodes.jvms());
    }
  }

  /** Two faults of any kinds at once, on different nodes. */
  private void sufferPair() {
    Disruption first = disruptions.next();
    Disruption second = disruptions.next();
    while (!Collections.disjoint(first.victims(), second.victims())) {
      first = disruptions.next();
      second = disruptions.next();
    }
    counts.merge("PAIR", 1, Integer::sum);
    suffer(List.of(first, second));
  }

  /** Cuts all links, and mends them in a random order. */
  private void healLinkByLink() {
    List<Link> links = new ArrayList<>(nodes.network().links());
    Collections.shuffle(links, random);
    links.forEach(Link::cut);
    nodes.remember("cut all links");
    counts.merge("LINK_BY_LINK", 1, Integer::sum);
    pause();
    for (Link link : links) {
      link.heal();
      Waiting.pause(Duration.ofMillis(random.nextInt(2 * MIN_MILLIS)).toNanos());
    }
    nodes.remember("mended");
    notebooks.awaitWrites(nodes.jvms());
  }

  private void suffer(List<Disruption> together) {
    counts.merge(together.get(0).kind().name(), 1, Integer::sum);
    adversary.cause(together, anyLength());
    notebooks.awaitWrites(nodes.jvms());
  }

  private JvmProcess anyNode() {
    return nodes.jvms().get(random.nextInt(nodes.jvms().size()));
  }

  private void pause() {
    Waiting.pause(anyLength().toNanos());
  }

  private Duration anyLength() {
    return Duration.ofMillis(random.nextInt(MIN_MILLIS, MAX_MILLIS));
  }

  @Override
  public String toString() {
    return counts.toString();
  }
}
