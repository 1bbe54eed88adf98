package io.troupe.bench.entity;

import io.troupe.bench.driver.Benchmark;
import io.troupe.bench.entity.Tally.Answer;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Stores an event in each of many entities, of which few are awake at a time, and measures how soon
 * a node that was killed serves again.
 */
@Command(
    name = "store",
    description = {
      "How many entities three small nodes can hold, and how soon one that was killed serves"
          + " again.",
      "Needs some 6 KB of disk for each entity."
    })
public final class StoreBenchmark extends Benchmark {
  private static final int OUTSTANDING = 768;
  private static final int SAMPLES = 1_000;
  private static final int MAX_REPEATED = 10_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  @Option(names = "--entities", description = "How many, each with one event.")
  private int entities = 1_000_000;

  @Option(names = "--bytes", description = "Size of an event.")
  private int bytes = 1_000;

  @Option(names = "--awake", description = "Entities that are in memory at most.")
  private int awake = 1_000;

  @Option(names = "--heap", description = "Megabytes of heap for each node.")
  private int heap = 512;

  @Override
  protected boolean run() throws IOException, InterruptedException {
    List<String> options =
        List.of(
            "-Xmx" + heap + "m",
            "-XX:+UseG1GC",
            "-XX:MetaspaceSize=128m",
            "--add-opens=java.base/java.nio=ALL-UNNAMED",
            "-Dpekko.cluster.sharding.passivation.strategy=few",
            "-Dpekko.cluster.sharding.passivation.few.active-entity-limit=" + (awake + 2) / 3,
            "-Dpekko.cluster.sharding.passivation.few.replacement.policy=least-recently-used");
    try (TallyCluster cluster = new TallyCluster(ShardingContestant.TROUPE, options, scratch())) {
      cluster.awaitUp();
      cluster.await(Tally.name(0));
      long begun = System.nanoTime();
      int repeated = fill(cluster);
      double seconds = secondsSince(begun);
      System.out.printf(
          "%,d entities stored %,d bytes each in %,.0f s: %,.0f/s. %,d requests were repeated.%n",
          entities, bytes, seconds, entities / seconds, repeated);
      restart(cluster);
      return requireAll(cluster);
    }
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  /** Returns how many requests had no answer in time, and were asked again. */
  private int fill(TallyCluster cluster) throws InterruptedException {
    Semaphore places = new Semaphore(OUTSTANDING);
    AtomicInteger repeated = new AtomicInteger();
    for (int entity = 0; entity < entities; entity++) {
      places.acquire();
      requireAnswers(repeated);
      store(cluster, Tally.name(entity), places, repeated);
      if (entity % 1_000 == 0) {
        System.err.printf(
            "\r%3d %% of the entities have stored something", entity * 100L / entities);
      }
    }
    places.acquire(OUTSTANDING);
    requireAnswers(repeated);
    System.err.print("\r" + " ".repeat(60) + "\r");
    return repeated.get();
  }

  private static void requireAnswers(AtomicInteger repeated) {
    if (repeated.get() > MAX_REPEATED) {
      throw new IllegalStateException(
          "more than " + MAX_REPEATED + " requests had no answer: do the nodes still run?");
    }
  }

  private void store(
      TallyCluster cluster, String entity, Semaphore places, AtomicInteger repeated) {
    cluster
        .ask(entity, true, bytes, TIMEOUT)
        .whenComplete(
            (answer, failure) -> {
              if (failure != null && repeated.incrementAndGet() <= MAX_REPEATED) {
                store(cluster, entity, places, repeated);
              } else {
                places.release();
              }
            });
  }

  private void restart(TallyCluster cluster) {
    String entity = Tally.name(entities / 2);

    Answer before = cluster.await(entity);
    JvmProcess node = cluster.node(before.node());
    node.kill();
    long killed = System.nanoTime();
    cluster.await(entity);
    double silent = secondsSince(killed);
    node.start();
    long started = System.nanoTime();
    Waiting.until(
        "the node runs its entities again",
        TallyCluster.UP,
        () -> Optional.of(cluster.await(entity)).filter(answer -> answer.node() == before.node()));
    System.out.printf(
        "A node was killed: its entities answered elsewhere after %.1f s. Started again, it served"
            + " them after %.1f s.%n",
        silent, secondsSince(started));
  }

  private boolean requireAll(TallyCluster cluster) {
    Random random = new Random(1);
    int missing = 0;
    for (int i = 0; i < SAMPLES; i++) {
      String entity = Tally.name(random.nextInt(entities));

      missing += cluster.await(entity).count() > 0 ? 0 : 1;
    }
    System.out.printf("Of %,d entities that were asked, %,d lack their event.%n", SAMPLES, missing);
    return missing == 0;
  }
}
