package io.troupe.demo.trial;

import io.troupe.demo.trial.NodeApi.Result;
import io.troupe.testkit.multijvm.TrialFailure;
import io.troupe.testkit.multijvm.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Customers, one connection each, that make one transfer after another between random accounts. A
 * customer that gets no answer asks the next node for the same transfer, until a node answers.
 */
final class Customers implements AutoCloseable {
  private static final Duration ANSWER_TIMEOUT = Duration.ofMillis(500);
  private static final Duration ASK_AGAIN = Duration.ofMillis(20);
  private static final Duration OUTAGE_MAX = Duration.ofMinutes(2);
  private static final int AMOUNT_MAX = 10;

  private final LocalCluster cluster;
  private final List<String> accounts;
  private final Duration pause;
  private final Workers workers = new Workers("customer");
  private final Queue<MoneyTransfer> acknowledged = new ConcurrentLinkedQueue<>();
  private final AtomicInteger started = new AtomicInteger();
  private final AtomicInteger finished = new AtomicInteger();
  private final AtomicLong longestWaitNanos = new AtomicLong();
  private volatile boolean isAbandoned;

  private Customers(LocalCluster cluster, List<String> accounts, Duration pause) {
    this.cluster = cluster;
    this.accounts = accounts;
    this.pause = pause;
  }

  /** Lets that many customers begin, who pause after each transfer. */
  static Customers start(LocalCluster cluster, List<String> accounts, int count, Duration pause) {
    Customers customers = new Customers(cluster, accounts, pause);
    customers.workers.start(count, customers::run);
    return customers;
  }

  private void run(int first) {
    int turn = first;
    while (workers.goOn()) {
      turn = make(next(), turn);
      Waiting.pause(pause.toNanos());
    }
  }

  private MoneyTransfer next() {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    int from = random.nextInt(accounts.size());
    int to = (from + random.nextInt(1, accounts.size())) % accounts.size();
    return new MoneyTransfer(
        "t" + started.incrementAndGet(),
        accounts.get(from),
        accounts.get(to),
        random.nextInt(1, AMOUNT_MAX + 1));
  }

  /** Returns the number of the node that answered. */
  private int make(MoneyTransfer transfer, int first) {
    long beganNanos = System.nanoTime();
    for (int turn = first; !isAbandoned; turn++) {
      NodeProcess node = cluster.node(turn);
      Result result = cluster.api().put(transfer.at(node.url()), ANSWER_TIMEOUT);
      long waitedNanos = System.nanoTime() - beganNanos;
      longestWaitNanos.accumulateAndGet(waitedNanos, Math::max);
      if (result != Result.UNKNOWN) {
        if (result == Result.DONE) {
          acknowledged.add(transfer);
        }
        finished.incrementAndGet();
        return turn;
      } else if (waitedNanos > OUTAGE_MAX.toNanos()) {
        throw new TrialFailure("nobody answered " + transfer + " within " + OUTAGE_MAX);
      }
      Waiting.pause(ASK_AGAIN.toNanos());
    }
    return first;
  }

  /** Returns how many transfers were acknowledged so far. */
  int acknowledgedCount() {
    return acknowledged.size();
  }

  /** Returns how many transfers have had no answer yet. */
  int waitingCount() {
    return started.get() - finished.get();
  }

  /** Returns the longest time from the first request for a transfer to its answer, or to now. */
  Duration longestWait() {
    return Duration.ofNanos(longestWaitNanos.get());
  }

  /** Waits until that many more transfers are acknowledged. */
  void awaitAcknowledged(int more) {
    int goal = acknowledged.size() + more;
    Waiting.until(
        "acknowledged transfers",
        OUTAGE_MAX,
        () -> acknowledged.size() >= goal ? Optional.of(goal) : Optional.empty());
  }

  /**
   * Lets every customer get the answer to what it has asked for, and returns all acknowledged
   * transfers.
   *
   * @throws TrialFailure if one got none, or one that makes no sense
   */
  List<MoneyTransfer> finish() {
    workers.stop();
    workers.awaitEnd();
    return List.copyOf(acknowledged);
  }

  /** Sends the customers away, whatever they wait for. */
  @Override
  public void close() {
    workers.stop();
    isAbandoned = true;
  }
}
