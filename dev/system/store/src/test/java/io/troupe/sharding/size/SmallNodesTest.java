package io.troupe.sharding.size;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.Backups;
import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.JvmGroup;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.JvmSpec;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three JVMs with the manual's flags for a small node, and the default settings, get up to {@code
 * -Dtests.soak.rate} commands a second for {@code -Dtests.soak.seconds}. Each command is alone in
 * its frame, which costs the most heap.
 */
@Tag("soak")
@EnabledOnOs(OS.LINUX)
class SmallNodesTest {
  private static final List<String> NAMES = List.of("node-1", "node-2", "node-3");
  private static final Path LOGBACK = Path.of("../../../conf/logback.xml").toAbsolutePath();
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final long MAX_LIVE_MIB = 68;
  private static final long MAX_RESIDENT_MIB = 384;

  /** The run has so many equal parts, and the heaps are measured after each. */
  private static final int PARTS = 10;

  private static final int PART_OF_KILL = 4;
  private static final int PART_OF_BACKUP = 8;
  private static final Duration LONGEST_ABSENCE = Duration.ofMinutes(1);

  private final Duration part =
      Duration.ofSeconds(Long.getLong("tests.soak.seconds", 1_800)).dividedBy(PARTS);
  private final int rate = Integer.getInteger("tests.soak.rate", 100);
  private final List<Integer> ports = FreePorts.take(NAMES.size());
  private final Map<String, Long> peakLiveMib = new TreeMap<>();
  private final Map<String, Long> peakResidentMib = new TreeMap<>();
  private final List<JvmProcess> running = new ArrayList<>();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory = Path.of("");

  @Test
  void the_live_heap_stays_small_with_the_default_engine() throws IOException {
    serveThroughKillAndBackup(Map.of());

    assertThat(peakLiveMib.values()).allMatch(mib -> mib < MAX_LIVE_MIB);
  }

  /** Native LevelDB maps its files, so with it the resident size follows the size of the store. */
  @Test
  void the_resident_size_stays_small_with_the_java_engine() throws IOException {
    serveThroughKillAndBackup(Map.of("TROUPE_LEVELDB", "java"));

    assertThat(peakResidentMib.values()).allMatch(mib -> mib < MAX_RESIDENT_MIB);
  }

  private void serveThroughKillAndBackup(Map<String, String> engine) throws IOException {
    Map<String, String> environment = new TreeMap<>(engine);
    environment.put("MALLOC_ARENA_MAX", "2");
    try (JvmGroup jvms =
        JvmGroup.of(
            IntStream.range(0, NAMES.size())
                .mapToObj(number -> spec(number).withEnvironment(environment))
                .toList())) {
      jvms.startAll();
      running.addAll(jvms.members());
      running.forEach(this::awaitProgress);
      for (int number = 1; number <= PARTS; number++) {
        long beganNanos = System.nanoTime();
        if (number == PART_OF_KILL) {
          killAndRestart(jvms.member("node-3"));
        } else if (number == PART_OF_BACKUP) {
          assertThat(ask(jvms.member("node-3"), SmallNode.BACKUP)).isEqualTo("done");
        }
        serve(part.minusNanos(System.nanoTime() - beganNanos));
        for (JvmProcess jvm : running) {
          measure(jvm, "after part " + number);
        }
      }
      assertExactCounts();
      for (JvmProcess jvm : running) {
        measure(jvm, "at the end");
      }
    }
    peakResidentMib.forEach(
        (node, mib) -> System.out.printf("FIGURE %s: peak resident size %d MiB%n", node, mib));

    assertThat(Backups.verify(directory.resolve(SmallNode.BACKUPS).toUri(), progress -> {}))
        .isEmpty();
  }

  private void killAndRestart(JvmProcess jvm) throws IOException {
    measure(jvm, "before its kill");
    running.remove(jvm);
    jvm.kill();
    serve(part.compareTo(LONGEST_ABSENCE) < 0 ? part : LONGEST_ABSENCE);
    jvm.start();
    running.add(jvm);
    awaitProgress(jvm);
  }

  /** The view of each node has exactly the commands that the callers gave, and their timers. */
  private void assertExactCounts() throws IOException {
    List<String> expected = new ArrayList<>();
    long events = 0;
    for (JvmProcess jvm : running) {
      int commands = Integer.parseInt(ask(jvm, SmallNode.END));
      for (int entity = 0; entity < Math.min(commands, SmallNode.ENTITIES); entity++) {
        int added = dividedUp(commands - entity, SmallNode.ENTITIES);
        int rung = dividedUp(added, Tally.ADDS_FOR_TIMER);
        expected.add(
            SmallNode.row(SmallNode.entity(jvm.name(), entity), new Tally.Counts(added, rung)));
        events += added + rung;
      }
    }
    System.out.printf("FIGURE %d events%n", events);
    for (JvmProcess jvm : running) {
      long beganNanos = System.nanoTime();
      List<String> rows;
      do { // the last timers are not due yet
        rows = ask(jvm, SmallNode.VIEW).lines().toList();
      } while (!rows.containsAll(expected)
          && System.nanoTime() - beganNanos < Waiting.PATIENCE.toNanos());
      assertThat(rows).containsExactlyInAnyOrderElementsOf(expected);
    }
  }

  private static int dividedUp(int number, int divisor) {
    return (number + divisor - 1) / divisor;
  }

  private void measure(JvmProcess jvm, String when) throws IOException {
    long live = Long.parseLong(ask(jvm, SmallNode.HEAP)) >> 20;
    List<String> status = Files.readAllLines(Path.of("/proc/" + jvm.pid() + "/status"));
    peakLiveMib.merge(jvm.name(), live, Math::max);
    peakResidentMib.merge(jvm.name(), mebibytes(status, "VmHWM"), Math::max);
    System.out.printf(
        "FIGURE %s %s, %d commands in all: live heap %d MiB, resident %d MiB, of which files %d%n",
        jvm.name(),
        when,
        NAMES.stream().mapToInt(node -> SmallNode.progress(directory, node)).sum(),
        live,
        mebibytes(status, "VmRSS"),
        mebibytes(status, "RssFile"));
  }

  private static long mebibytes(List<String> status, String field) {
    String line = status.stream().filter(it -> it.startsWith(field + ":")).findAny().orElseThrow();
    return Long.parseLong(line.replaceAll("\\D", "")) >> 10;
  }

  private String ask(JvmProcess jvm, String question) throws IOException {
    Path answer = directory.resolve(jvm.name() + question + SmallNode.ANSWER);
    Files.deleteIfExists(answer);
    Files.createFile(directory.resolve(jvm.name() + question));
    await(answer.toString(), PATIENCE, () -> Files.exists(answer));
    return Files.readString(answer);
  }

  private void awaitProgress(JvmProcess jvm) {
    int before = SmallNode.progress(directory, jvm.name());
    await(
        "the caller on " + jvm.name() + " gets answers",
        PATIENCE,
        () -> SmallNode.progress(directory, jvm.name()) > before);
  }

  private void serve(Duration time) {
    long endNanos = System.nanoTime() + time.toNanos();
    await("the end of a part", time.plus(PATIENCE), () -> System.nanoTime() - endNanos >= 0);
  }

  private void await(String what, Duration timeout, BooleanSupplier condition) {
    Waiting.until(
        what,
        timeout,
        () -> {
          running.forEach(JvmProcess::requireAlive);
          return Optional.of(what).filter(any -> condition.getAsBoolean());
        });
  }

  private JvmSpec spec(int number) {
    String node = NAMES.get(number);
    long pauseNanos = Duration.ofSeconds(NAMES.size()).toNanos() / rate;
    return JvmSpec.of(node, SmallNode.class, directory.resolve(node + ".log"))
        .withOptions(
            "-Xmx128m",
            "-XX:+UseSerialGC",
            "-XX:MetaspaceSize=128m",
            "-XX:TieredStopAtLevel=1",
            "-Dlogback.configurationFile=" + LOGBACK)
        .withArguments(
            node, directory.toString(), String.valueOf(pauseNanos), config(node, number));
  }

  private String config(String node, int number) {
    String seeds =
        ports.stream()
            .map(port -> "\"pekko://" + SmallNode.SYSTEM + "@127.0.0.1:" + port + "\"")
            .collect(Collectors.joining(", "));
    return """
    troupe.node-id = %s
    troupe.data-dir = "%s"
    troupe.sharding.founding-nodes = [%s]
    pekko {
      loglevel = WARNING
      logger-startup-timeout = 60s
      actor.provider = cluster
      actor { allow-java-serialization = on, warn-about-java-serializer-usage = off }
      cluster.seed-nodes = [%s]
      cluster.downing-provider-class = io.troupe.sharding.spi.TroupeDowningProvider
      persistence.journal.plugin = troupe.sharding.journal
      persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
      remote.artery { bind.bind-timeout = 60s, canonical { hostname = "127.0.0.1", port = %d } }
      remote.artery.advanced { outbound-restart-backoff = 100ms, outbound-max-restarts = 1000000 }
    }
    """
        .formatted(
            node, directory.resolve(node), String.join(", ", NAMES), seeds, ports.get(number));
  }
}
