package io.troupe.demo.trial;

import io.troupe.cli.client.NoAnswer;
import io.troupe.testkit.multijvm.TrialFailure;
import io.troupe.testkit.multijvm.Waiting;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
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
 * customer that gets no answer asks the next node that is ready for the same transfer, until a node
 * answers.
 */
final class Customers implements AutoCloseable {
  private static final Duration ASK_AGAIN = Duration.ofMillis(20);

  /** Leaves the CPU to a node that starts. */
  private static final Duration NOT_READY_PAUSE = Duration.ofMillis(250);

  private static final Duration OUTAGE_MAX = Duration.ofMinutes(2);
  private static final int AMOUNT_MAX = 10;

  /** One in so many transfers waits for a durable timer. */
  private static final int DELAYED = 10;

  private static final int DELAY_SECONDS = 3;

  private final LocalCluster cluster;
  private final List<String> accounts;
  private final Duration pause;
  private final Duration patience;
  private final Workers workers = new Workers("customer");
  private final Queue<MoneyTransfer> acknowledged = new ConcurrentLinkedQueue<>();
  private final AtomicInteger started = new AtomicInteger();
  private final AtomicInteger finished = new AtomicInteger();
  private final AtomicInteger failed = new AtomicInteger();
  private final AtomicInteger cutOff = new AtomicInteger();
  private final AtomicLong longestWaitNanos = new AtomicLong();
  private volatile boolean isAbandoned;

  private Customers(
      LocalCluster cluster, List<String> accounts, Duration pause, Duration patience) {
    this.cluster = cluster;
    this.accounts = accounts;
    this.pause = pause;
    this.patience = patience;
  }

  /**
   * Lets that many customers begin, who pause after each transfer.
   *
   * @param patience after which a request without an answer has failed
   */
  static Customers start(
      LocalCluster cluster, List<String> accounts, int count, Duration pause, Duration patience) {
    Customers customers = new Customers(cluster, accounts, pause, patience);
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
        random.nextInt(1, AMOUNT_MAX + 1),
        random.nextInt(DELAYED) == 0 ? DELAY_SECONDS : 0);
  }

  /** Returns the number of the node that answered. */
  private int make(MoneyTransfer transfer, int first) {
    long beganNanos = System.nanoTime();
    for (int turn = first; !isAbandoned; turn++) {
      NodeProcess node = cluster.node(turn);
      boolean isAnswered = (turn == first || isReady(node)) && request(transfer, node);
      long waitedNanos = System.nanoTime() - beganNanos;
      longestWaitNanos.accumulateAndGet(waitedNanos, Math::max);
      if (isAnswered) {
        finished.incrementAndGet();
        return turn;
      } else if (waitedNanos > OUTAGE_MAX.toNanos()) {
        throw new TrialFailure("nobody answered " + transfer + " within " + OUTAGE_MAX);
      }
      Waiting.pause(ASK_AGAIN.toNanos());
    }
    return first;
  }

  /** Asks as a load balancer does: a node listens long before a majority has started. */
  private boolean isReady(NodeProcess node) {
    Optional<Integer> status =
        cluster
            .api()
            .get(node.url().resolve("troupe/ready"), patience, 200, 503)
            .map(HttpResponse::statusCode);
    if (status.equals(Optional.of(503))) {
      Waiting.pause(NOT_READY_PAUSE.toNanos());
    }
    return status.equals(Optional.of(200));
  }

  /** Makes one request. Returns whether the node has acknowledged or refused the transfer. */
  private boolean request(MoneyTransfer transfer, NodeProcess node) {
    HttpRequest.Builder put =
        HttpRequest.newBuilder(transfer.at(node.url())).PUT(BodyPublishers.noBody());
    try {
      int status = cluster.api().send(put, patience).statusCode();
      switch (status) {
        case 202, 204 -> acknowledged.add(transfer);
        case 409 -> {} // the account lacks the money
        case 503, 504 -> failed.incrementAndGet();
        default -> throw new TrialFailure(transfer + " was answered with " + status);
      }
      return status < 500;
    } catch (NoAnswer none) {
      if (none.kind() == NoAnswer.Kind.CONNECTION_LOST) {
        cutOff.incrementAndGet();
      } else if (!none.isUnconnected()) {
        failed.incrementAndGet();
      }
      return false;
    }
  }

  /** Returns how many requests a node has answered with an error, or not in time. */
  int failedCount() {
    return failed.get();
  }

  /** Returns how many requests have lost their connection, as when its node was killed. */
  int cutOffCount() {
    return cutOff.get();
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
