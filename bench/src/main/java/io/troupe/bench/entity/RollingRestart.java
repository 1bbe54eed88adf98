package io.troupe.bench.entity;

import io.troupe.bench.driver.ClusterSpec;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.Waiting;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** Three JVMs with tallies, which are restarted while the nodes that stay write. */
final class RollingRestart implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final Duration BETWEEN_QUESTIONS = Duration.ofMillis(250);

  /** The entities of the shard that has moved last still start in this time. */
  private static final Duration AFTERMATH = Duration.ofSeconds(1);

  /**
   * The slowest answers of one node's restart, in milliseconds.
   *
   * @param leaving from its SIGTERM until it has ended
   * @param starting from then until it is ready
   * @param returning from then until the restart counts as over
   * @param seconds of the whole restart
   */
  record Restart(double leaving, double starting, double returning, double seconds) {
    double slowest() {
      return Math.max(leaving, Math.max(starting, returning));
    }
  }

  private final TallyJvms nodes;
  private final int rate;
  private long acknowledged;
  private long failed;

  RollingRestart(
      ShardingContestant contestant,
      String classPath,
      List<String> options,
      Path directory,
      int rate) {
    this.nodes = new TallyJvms(contestant, ClusterSpec.onFreePorts(directory), classPath, options);
    this.rate = rate;
  }

  /** Waits for the new cluster, and then has all nodes write for some time. */
  void warmUp(Duration time) {
    for (int node = 0; node < ClusterSpec.NODES; node++) {
      await(node, "ready");
    }
    await(0, "spread");
    offer(node -> Math.max(1, rate / ClusterSpec.NODES));
    Waiting.pause(time.toNanos());
  }

  /**
   * Stops a node with SIGTERM, starts it again, and waits until it is ready.
   *
   * @param awaitsLeaders whether to wait also until it has all its shards back
   */
  Restart restart(int restarted, boolean awaitsLeaders) {
    IntUnaryOperator rates = node -> node == restarted ? 0 : rate / (ClusterSpec.NODES - 1);
    JvmProcess jvm = nodes.jvms().members().get(restarted);
    offer(rates);
    long startNanos = System.nanoTime();
    jvm.stop(PATIENCE);
    double leaving = offer(rates);
    jvm.start();
    await(restarted, "ready");
    double starting = offer(rates);
    if (awaitsLeaders) {
      await((restarted + 1) % ClusterSpec.NODES, "spread");
    }
    Waiting.pause(AFTERMATH.toNanos());
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    return new Restart(leaving, starting, offer(rates), seconds);
  }

  /** Begins the next part of the load, and returns the slowest answer of the part before. */
  private double offer(IntUnaryOperator rateOfNode) {
    List<CompletableFuture<long[]>> parts =
        IntStream.range(0, ClusterSpec.NODES)
            .filter(node -> nodes.jvms().members().get(node).isAlive())
            .mapToObj(node ->
                CompletableFuture.supplyAsync(
                    () -> nodes.ask(node, "offer", rateOfNode.applyAsInt(node)),
                    task -> new Thread(task).start()))
            .toList();
    long slowestNanos = 0;
    for (CompletableFuture<long[]> part : parts) {
      long[] counts = part.join();
      acknowledged += counts[0];
      failed += counts[1];
      slowestNanos = Math.max(slowestNanos, counts[2]);
    }
    return slowestNanos / 1e6;
  }

  private void await(int node, String question) {
    Waiting.until(
        question + " at node " + node,
        PATIENCE,
        () -> {
          Waiting.pause(BETWEEN_QUESTIONS.toNanos());
          nodes.jvms().members().get(node).requireAlive();
          try {
            return Optional.of(nodes.ask(node, question, "")[0]).filter(answer -> answer == 1);
          } catch (UncheckedIOException notListeningYet) {
            return Optional.empty();
          }
        });
  }

  /** Ends the load, and returns how many acknowledged events are missing. */
  long missing() {
    offer(node -> 0);
    return Math.max(0, acknowledged - nodes.ask(0, "total", "")[0]);
  }

  /** Returns how many requests have failed so far. */
  long failed() {
    return failed;
  }

  @Override
  public void close() {
    nodes.close();
  }
}
