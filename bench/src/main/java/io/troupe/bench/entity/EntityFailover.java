package io.troupe.bench.entity;

import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.entity.Tally.Answer;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Kills the node of some entities again and again, while others are written to, and measures until
 * each of them answers again. Each is asked once, with an ordinary timeout: by an HTTP handler on a
 * node that survives, and by a thread of a node without shards. An ask that is lost costs its whole
 * timeout.
 */
final class EntityFailover implements AutoCloseable {
  private static final int ENTITIES = 100;
  private static final int WATCHED = 10;
  private static final int WRITERS = 4;

  private static final Duration ORDINARY_TIMEOUT = Duration.ofSeconds(5);

  /**
   * An ask is lost if it leaves before its node has seen the connection reset, like one that was
   * under way at the kill. So the asks begin a little later, and this time counts as silence.
   */
  private static final Duration BEFORE_ASKING = Duration.ofMillis(100);

  /**
   * The times from one kill until each watched entity answered, in milliseconds.
   *
   * @param byHttp to a handler on a node with shards
   * @param byClient to the node without shards
   */
  record Kill(Sample byHttp, Sample byClient) {
    double longest() {
      return Math.max(byHttp.percentile(100), byClient.percentile(100));
    }
  }

  private final TallyCluster cluster;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final AtomicBoolean isOver = new AtomicBoolean();
  private final Map<String, Integer> acknowledged = new ConcurrentHashMap<>();
  private final List<CompletableFuture<?>> writers = new ArrayList<>();

  EntityFailover(ShardingContestant contestant, List<String> options, Path directory) {
    cluster = new TallyCluster(contestant, options, directory);
  }

  /**
   * Waits until all nodes are there and all entities answer, and goes on writing to half of them.
   */
  void begin() {
    cluster.awaitUp();
    for (int i = 0; i < ENTITIES; i++) {
      cluster.await(Tally.name(i));
    }
    for (int writer = 0; writer < WRITERS; writer++) {
      int first = writer;
      writers.add(CompletableFuture.runAsync(() -> write(first), threads));
    }
  }

  /** Writes to every second entity; the others are watched. */
  private void write(int first) {
    for (int i = first; !isOver.get(); i += WRITERS) {
      String entity = Tally.name(i * 2 % ENTITIES);
      try {
        Answer answer =
            cluster.ask(entity, true, 0, Duration.ofSeconds(1)).toCompletableFuture().join();
        acknowledged.merge(entity, answer.count(), Math::max);
      } catch (CompletionException unanswered) {
        // It may have been counted: what is acknowledged is a lower bound.
      }
    }
  }

  /**
   * Kills the node where most watched entities are, and starts it again once they answer.
   *
   * @param isFreezing whether the node is stopped instead, and then goes on
   */
  Kill kill(boolean isFreezing) {
    Map<Integer, List<String>> places = new HashMap<>();
    for (int i = 1; i < ENTITIES; i += 2) {
      Answer answer = cluster.await(Tally.name(i));
      places.computeIfAbsent(answer.node(), any -> new ArrayList<>()).add(Tally.name(i));
    }
    int home =
        places.entrySet().stream()
            .max((a, b) -> Integer.compare(a.getValue().size(), b.getValue().size()))
            .orElseThrow()
            .getKey();
    List<String> watched = places.getOrDefault(home, List.of()).stream().limit(WATCHED).toList();
    // What is sent to a frozen node is lost for as long as that stays frozen, so callers repeat it.
    Duration timeout = isFreezing ? TallyCluster.ASK : ORDINARY_TIMEOUT;
    long deadline = System.nanoTime() + TallyCluster.UP.toNanos();
    List<Integer> survivors =
        IntStream.range(0, ClusterSpec.NODES).filter(node -> node != home).boxed().toList();
    IntConsumer byHttp =
        i -> cluster.awaitByHttp(survivors.get(i % 2), watched.get(i), timeout, deadline);
    IntConsumer byClient = i -> cluster.await(watched.get(i), timeout, deadline);
    times(askAll(watched.size(), byHttp, System.nanoTime())); // the handlers are in use before
    JvmProcess victim = cluster.node(home);
    long killed = System.nanoTime();
    if (isFreezing) {
      victim.pause();
    } else {
      victim.kill();
    }
    Waiting.pause(BEFORE_ASKING.toNanos());
    List<CompletableFuture<Long>> handlers = askAll(watched.size(), byHttp, killed);
    List<CompletableFuture<Long>> clients = askAll(watched.size(), byClient, killed);
    Kill kill = new Kill(times(handlers), times(clients));
    if (isFreezing) {
      victim.resume();
    } else {
      victim.start();
    }
    return kill;
  }

  /** Asks all at once; each result is the time of the answer in milliseconds. */
  private List<CompletableFuture<Long>> askAll(int count, IntConsumer question, long sinceNanos) {
    return IntStream.range(0, count)
        .mapToObj(number ->
            CompletableFuture.supplyAsync(
                () -> {
                  question.accept(number);
                  return Duration.ofNanos(System.nanoTime() - sinceNanos).toMillis();
                },
                threads))
        .toList();
  }

  private static Sample times(List<CompletableFuture<Long>> answers) {
    DoubleStream.Builder millis = DoubleStream.builder();
    for (CompletableFuture<Long> answer : answers) {
      millis.add(answer.join().doubleValue());
    }
    return new Sample(millis.build());
  }

  /** Waits until the node that was killed runs entities again, or for a while. */
  void recover(Duration most) {
    long deadline = System.nanoTime() + most.toNanos();
    while (System.nanoTime() - deadline < 0) {
      long places =
          IntStream.range(0, ENTITIES)
              .map(i -> cluster.await(Tally.name(i)).node())
              .distinct()
              .count();
      if (places == ClusterSpec.NODES) {
        return;
      }
    }
  }

  /** Ends the load; returns how many acknowledged events are missing. */
  long missing() {
    isOver.set(true);
    for (CompletableFuture<?> writer : writers) {
      writer.join();
    }
    long missing = 0;
    for (Map.Entry<String, Integer> entity : acknowledged.entrySet()) {
      int found = cluster.await(entity.getKey()).count();
      missing += Math.max(0, entity.getValue() - found);
    }
    return missing;
  }

  /** Returns how many events were acknowledged, at least. */
  long acknowledged() {
    return acknowledged.values().stream().mapToLong(Integer::longValue).sum();
  }

  /** Kills all nodes at once and starts them again. */
  void killAll() {
    cluster.killAll();
  }

  @Override
  public void close() {
    isOver.set(true);
    threads.shutdownNow();
    cluster.close();
  }
}
