package io.troupe.demo.trial;

import io.troupe.testkit.multijvm.Disruption;
import io.troupe.testkit.multijvm.JvmProcess;
import io.troupe.testkit.multijvm.ProxiedNetwork;
import io.troupe.testkit.multijvm.RandomDisruptions;
import io.troupe.testkit.multijvm.Waiting;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Breaks one thing after another, sometimes two at once, and mends it again. The seed decides what
 * happens to whom and for how long; the rest is up to the machine.
 */
final class Adversary {
  private static final int CALM_MILLIS_MAX = 1_000;
  private static final int FAULT_MILLIS_MIN = 100;
  private static final int FAULT_MILLIS_MAX = 3_000;

  /** How often the leader is chosen as the victim. */
  private static final double LEADER = 0.5;

  private static final double TWO_FAULTS = 0.3;

  /** How often the cluster may become whole before the next fault. */
  private static final double WHOLE = 0.35;

  /** The end of a line that a process prints whose disk failed while it started. */
  private static final String DISK_FAULT = "injected by a test";

  private final LocalCluster cluster;
  private final StoreReplicas replicas;
  private final Tally tally;
  private final Random random;
  private final RandomDisruptions faults;

  Adversary(LocalCluster cluster, ProxiedNetwork network, Tally tally, long seed) {
    this.cluster = cluster;
    this.replicas = new StoreReplicas(cluster);
    this.tally = tally;
    this.random = new Random(seed);
    this.faults = new RandomDisruptions(cluster.jvms(), network, random);
  }

  /** Goes on until then, or until so much was broken; nothing is afterwards. */
  void work(long untilNanos, int disruptions) {
    int broken = 0;
    while (System.nanoTime() - untilNanos < 0 && broken < disruptions) {
      if (random.nextDouble() < WHOLE) {
        tally.event(replicas.awaitLeader().name() + " leads, and all nodes know");
      }
      pause(0, CALM_MILLIS_MAX);
      cluster.nodes().forEach(node -> supervise(node.jvm()));
      List<Disruption> drawn = draw();
      drawn.forEach(Disruption::begin);
      drawn.forEach(tally::fault);
      broken += drawn.size();
      pause(FAULT_MILLIS_MIN, FAULT_MILLIS_MAX);
      drawn.forEach(Disruption::end);
      tally.event("mended");
    }
  }

  /**
   * Starts a node again whose disk failed while it started: it ends with an error then, and
   * whatever runs processes in production starts it again. Nothing else may end a node.
   */
  private void supervise(JvmProcess jvm) {
    boolean isExpected =
        jvm.logTail()
            .lines()
            .anyMatch(line -> line.startsWith("troupe: ") && line.endsWith(DISK_FAULT));
    if (!jvm.isAlive() && isExpected) {
      tally.event(jvm.name() + " could not start with its disk like this, and is started again");
      jvm.start();
    }
    jvm.requireAlive();
  }

  private void pause(int minMillis, int maxMillis) {
    Waiting.pause(Duration.ofMillis(random.nextInt(minMillis, maxMillis)).toNanos());
  }

  /** Returns one fault, or two that have different victims. */
  private List<Disruption> draw() {
    Disruption first = faults.next(victim());
    if (random.nextDouble() >= TWO_FAULTS) {
      return List.of(first);
    }
    Disruption second = faults.next(victim());
    return Collections.disjoint(first.victims(), second.victims())
        ? List.of(first, second)
        : List.of(first);
  }

  private JvmProcess victim() {
    boolean leader = random.nextDouble() < LEADER;
    NodeProcess any = cluster.nodes().get(random.nextInt(cluster.nodes().size()));
    return (leader ? replicas.leader(cluster.nodes()).orElse(any) : any).jvm();
  }
}
