package io.troupe.demo.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.demo.trial.Answer.Answered;
import io.troupe.demo.trial.Answer.Unknown;
import io.troupe.demo.trial.Request.Get;
import io.troupe.demo.trial.Request.Put;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes in JVMs of their own. The one that leads is stopped and started again, in turns,
 * while clients write. Says how long they wait around each stop, and how long otherwise.
 */
class RollingRestartTest {
  private static final Path HOME = Path.of("../..");
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final long WINDOW_NANOS = Duration.ofSeconds(3).toNanos();
  private static final long WARM_UP_NANOS = Duration.ofSeconds(20).toNanos();
  private static final int NODES = 3;
  private static final int CLIENTS = 4;

  private final int stops = Integer.getInteger("tests.soak.stops", 9);

  /** Without a pause, clients take all of the CPU that the nodes leave. */
  private final Duration pause = Duration.ofMillis(Integer.getInteger("tests.soak.pause", 0));

  /** Waits for the node's own verdict: on busy cores, a new JVM's first answers take seconds. */
  private final StoreClient store = new StoreClient(TIMEOUT);

  private final ConcurrentLinkedQueue<Span> waits = new ConcurrentLinkedQueue<>();
  private final ConcurrentLinkedQueue<String> failed = new ConcurrentLinkedQueue<>();

  /** The numbers of nodes that have asked their clients to go elsewhere. */
  private final Set<Integer> leaving = ConcurrentHashMap.newKeySet();

  private final Workers clients = new Workers("client");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory = Path.of("");

  private record Span(long fromNanos, long toNanos) {
    boolean meets(Span other) {
      return toNanos - other.fromNanos >= 0 && fromNanos - other.toNanos <= 0;
    }

    long millis() {
      return Duration.ofNanos(toNanos - fromNanos).toMillis();
    }
  }

  @Test
  @Tag("soak")
  void no_request_fails_while_one_node_after_the_other_is_restarted() {
    try (LocalCluster cluster = LocalCluster.of(NODES, HOME, directory)) {
      cluster.startAll();
      StoreReplicas replicas = new StoreReplicas(cluster);
      replicas.awaitLeader();
      String[] written = new String[CLIENTS];
      clients.start(CLIENTS, client -> written[client] = String.valueOf(write(cluster, client)));
      Waiting.pause(WARM_UP_NANOS);

      List<Span> calm = IntStream.range(0, stops).mapToObj(i -> spanOf(() -> {})).toList();
      List<Span> stopping =
          IntStream.range(0, stops).mapToObj(i -> restartLeader(replicas)).toList();

      clients.stop();
      clients.awaitEnd();
      List<Long> steady = calm.stream().map(this::longestWaitMillis).toList();
      List<Long> around = stopping.stream().map(this::longestWaitMillis).toList();
      System.out.printf(
          "%d writes, %d without an outcome; longest wait around a stop: median %d ms, all"
              + " %s; without a stop: median %d ms, all %s%n",
          waits.size(), failed.size(), median(around), around, median(steady), steady);
      assertThat(failed).as("writes without an outcome; the logs are in %s", directory).isEmpty();
      assertThat(around).allMatch(millis -> millis < StoreClient.USUAL_TIMEOUT.toMillis());
      assertThat(IntStream.range(0, CLIENTS).mapToObj(client -> read(cluster, client)).toList())
          .containsExactly(written);
    }
  }

  private static long median(List<Long> all) {
    return all.stream().sorted().toList().get(all.size() / 2);
  }

  /** Returns the time of the stop. */
  private Span restartLeader(StoreReplicas replicas) {
    NodeProcess leader = replicas.awaitLeader();
    Span stop = spanOf(() -> leader.jvm().stop(TIMEOUT));
    leader.jvm().start();
    leaving.clear();
    replicas.awaitLeader();
    Waiting.pause(WINDOW_NANOS); // it is as busy as its clients for a while
    return stop;
  }

  /** Returns the time that {@code event} takes, but no less than the window. */
  private static Span spanOf(Runnable event) {
    long from = System.nanoTime();
    event.run();
    Waiting.pause(Math.max(0, from + WINDOW_NANOS - System.nanoTime()));
    return new Span(from, System.nanoTime());
  }

  private long longestWaitMillis(Span span) {
    return waits.stream().filter(span::meets).mapToLong(Span::millis).max().orElse(0);
  }

  /**
   * Writes 1, 2, 3 ... under a key of its own, through the nodes in turn as behind a load balancer,
   * and returns the last number.
   */
  private int write(LocalCluster cluster, int client) {
    int number = 0;
    int node = client;
    while (clients.goOn()) {
      number++;
      node = nextAfter(node);
      Put put = new Put("client-" + client, String.valueOf(number));
      long from = System.nanoTime();
      Answer answer = store.ask(cluster.node(node).url(), put, 0);
      while (!(answer instanceof Answered)) {
        if (answer instanceof Unknown) {
          failed.add(
              "%s at %s, after %d ms"
                  .formatted(
                      cluster.node(node).jvm().name(),
                      LocalTime.now(ZoneId.systemDefault()),
                      new Span(from, System.nanoTime()).millis()));
        }
        node = nextAfter(node); // this one takes no requests now
        answer = store.ask(cluster.node(node).url(), put, 0);
      }
      waits.add(new Span(from, System.nanoTime()));
      if (((Answered) answer).isLast()) {
        leaving.add(node);
      }
      Waiting.pause(pause.toNanos());
    }
    return number;
  }

  private int nextAfter(int node) {
    int next = (node + 1) % NODES;
    return leaving.contains(next) ? (next + 1) % NODES : next;
  }

  private String read(LocalCluster cluster, int client) {
    return Waiting.until(
        "what client " + client + " wrote",
        TIMEOUT,
        () ->
            store.ask(cluster.node(client).url(), new Get("client-" + client), 0)
                        instanceof Answered answered
                    && answered.reply() instanceof Reply.Found found
                ? found.value()
                : Optional.empty());
  }
}
