package io.troupe.sharding.history;

import static io.troupe.sharding.history.BridgedCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.TlsKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node has missed much, and returns behind a link of 40 Mbit/s, with callers and a projection.
 */
@Tag("network")
class SlowLinkTest {
  private static final int MEGABYTES = Integer.getInteger("tests.megabytes", 80);
  private static final String NODE = Ballast.READER;

  /** Longer than the timeout of an ask. */
  private static final Duration FOR_LAST_ANSWERS = Duration.ofSeconds(6);

  /**
   * The nodes run without the optimizing compiler, and so without the CPU's instructions for
   * AES-GCM. With that cipher, the cores would be the bottleneck instead of the link.
   */
  private static final String CHACHA20 =
      """
      pekko.remote.artery.ssl.config-ssl-engine.enabled-algorithms = [TLS_CHACHA20_POLY1305_SHA256]
      """;

  @Test
  void a_node_that_is_filled_stays_reachable_and_answers() throws IOException {
    run("slow-link", "");
  }

  @Test
  void it_does_so_with_tls(@TempDir Path keys) throws IOException {
    run("slow-link.tls", TlsKeys.create(keys, BridgedCluster.NODES) + CHACHA20);
  }

  private static void run(String name, String settings) throws IOException {
    String all = settings + Ballast.MEGABYTES + " = " + MEGABYTES;
    try (NetworkRounds rounds = new NetworkRounds(31, Duration.ZERO, all)) {
      rounds.run(cluster -> fill(cluster, name));
    }
  }

  private static void fill(BridgedCluster cluster, String name) {
    cluster.stop(NODE);
    Ballast.demand(cluster.directory());
    cluster.awaitReports("a report", List.of(Ballast.WRITER), PATIENCE, report -> true);
    List<Long> missed = cluster.reportOf(Ballast.WRITER).orElseThrow().commits();
    long suspicionsBefore = suspicions(cluster);

    cluster.network().narrow(NODE, 40);
    long startNanos = System.nanoTime();
    cluster.start(NODE);
    cluster.awaitReports(
        "the node is filled", List.of(NODE), PATIENCE, report -> hasAll(report.commits(), missed));
    long filledNanos = System.nanoTime();
    cluster.endure(filledNanos, FOR_LAST_ANSWERS);

    Map<Long, Long> unanswered = new HashMap<>();
    List<Long> waits = new ArrayList<>();
    long firstAskNanos = filledNanos;
    for (Note note : new Notebooks(cluster.directory()).all()) {
      if (note.isInvocation() && note.atNanos() > startNanos && note.atNanos() < filledNanos) {
        unanswered.put(note.process(), note.atNanos());
        firstAskNanos =
            Math.min(firstAskNanos, note.client().equals(NODE) ? note.atNanos() : filledNanos);
      } else if (unanswered.containsKey(note.process())) {
        waits.add(note.atNanos() - unanswered.remove(note.process()));
      }
    }
    long suspicions = suspicions(cluster) - suspicionsBefore;
    NetworkRounds.figure(name + ".filled", Duration.ofNanos(filledNanos - firstAskNanos));
    NetworkRounds.figure(name + ".slowest-answer", Duration.ofNanos(Collections.max(waits)));
    System.out.printf(
        "FIGURE %s %s of %s asks without an answer; a node was called silent %s times%n",
        name, unanswered.size(), unanswered.size() + waits.size(), suspicions);
    assertThat(unanswered.size()).as("asks without an answer").isZero();
    assertThat(suspicions).as("times that a node was called silent").isZero();
  }

  private static boolean hasAll(List<Long> own, List<Long> missed) {
    return own.size() == missed.size()
        && IntStream.range(0, own.size()).allMatch(group -> own.get(group) >= missed.get(group));
  }

  /** Terms do not tell of elections here, as the node that returns is handed its shards. */
  private static long suspicions(BridgedCluster cluster) {
    long count = 0;
    for (String node : BridgedCluster.NODES) {
      try (Stream<String> lines = Files.lines(cluster.directory().resolve(node + ".log"))) {
        count += lines.filter(line -> line.contains("is silent, or does not hear")).count();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return count;
  }
}
