package io.troupe.demo.trial;

import io.troupe.demo.trial.Ledger.Write;
import io.troupe.demo.trial.NodeApi.Result;
import io.troupe.testkit.multijvm.TrialFailure;
import io.troupe.testkit.multijvm.Waiting;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Writers, one connection each, that put one value after another and note in the ledger what became
 * of it. A writer stays with a node until that does not acknowledge; then it goes to the next.
 */
final class Load implements AutoCloseable {
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration PROBE_TIMEOUT = Duration.ofMillis(500);
  private static final Duration RETRY_PAUSE = Duration.ofMillis(5);
  private static final Duration OUTAGE_MAX = Duration.ofMinutes(2);
  private static final int PROBES_MAX = 8;

  private final LocalCluster cluster;
  private final Ledger ledger;
  private final Workers writers = new Workers("writer");
  private final Workers probes = new Workers("probe");
  private final AtomicReference<@Nullable Outage> outage = new AtomicReference<>();

  private Load(LocalCluster cluster, Ledger ledger) {
    this.cluster = cluster;
    this.ledger = ledger;
  }

  /** Starts writers that write as fast as they are answered. */
  static Load start(LocalCluster cluster, Ledger ledger, int writers) {
    Load load = new Load(cluster, ledger);
    load.writers.start(writers, load::write);
    return load;
  }

  private void write(int first) {
    int turn = first;
    while (writers.goOn()) {
      if (put(cluster.node(turn), WRITE_TIMEOUT) != Result.DONE) {
        turn++;
        Waiting.pause(RETRY_PAUSE.toNanos());
      }
    }
  }

  private Result put(NodeProcess node, Duration timeout) {
    Write write = ledger.next();
    long beganNanos = System.nanoTime();
    URI key = node.url().resolve("kv/" + write.key());
    Result result = cluster.api().put(key, write.value().sharedArray(), timeout);
    long nowNanos = System.nanoTime();
    ledger.record(write, result);
    @Nullable Outage measured = outage.get();
    if (result == Result.DONE && measured != null) {
      measured.acknowledged(beganNanos, nowNanos);
    }
    return result;
  }

  /**
   * Kills, and measures until the next acknowledged write. Besides the writers, a probe tries the
   * survivors in turn, every 5 ms, without waiting for one answer before the next try.
   *
   * @throws TrialFailure if nothing is acknowledged for two minutes
   */
  Duration outage(Runnable kill) {
    Outage measured = Outage.begin(kill);
    outage.set(measured);
    long untilNanos = System.nanoTime() + OUTAGE_MAX.toNanos();
    for (int turn = 0; System.nanoTime() - untilNanos < 0; turn++) {
      probe(turn);
      Optional<Duration> length = measured.await(RETRY_PAUSE);
      if (length.isPresent()) {
        return length.get();
      }
    }
    throw new TrialFailure("no write was acknowledged for " + OUTAGE_MAX.toSeconds() + " s");
  }

  private void probe(int turn) {
    List<NodeProcess> alive = cluster.alive();
    if (!alive.isEmpty()) {
      probes.startIfFewerThan(PROBES_MAX, () -> put(alive.get(turn % alive.size()), PROBE_TIMEOUT));
    }
  }

  /** Waits until that many more writes are acknowledged. */
  void awaitAcknowledged(int more) {
    int goal = ledger.acknowledgedCount() + more;
    Waiting.until(
        "acknowledged writes",
        OUTAGE_MAX,
        () -> ledger.acknowledgedCount() >= goal ? Optional.of(goal) : Optional.empty());
  }

  /**
   * Stops the writers, and waits for their last answers.
   *
   * @throws TrialFailure if a writer got an answer that makes no sense
   */
  @Override
  public void close() {
    writers.stop();
    writers.awaitEnd();
    probes.awaitEnd();
  }
}
