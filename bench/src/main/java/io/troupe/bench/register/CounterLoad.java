package io.troupe.bench.register;

import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Completion;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/**
 * Increments or reads counters in a {@link ClosedLoop}.
 *
 * <p>It knows what every counter must be: at least what was acknowledged, at most that and what is
 * unknown.
 */
public final class CounterLoad {
  /** The kinds of request. */
  public enum Kind {
    CHANGE,
    READ
  }

  /** Which keys clients use, and where they sit. */
  public enum Keys {
    /** Each client has a key of its own, and all sit at one node. */
    OWN(false, false),
    /** Each client has a key of its own, and they sit at all nodes. */
    SPREAD(false, true),
    /** All clients use one key, at one node. */
    HOT(true, false),
    /** All clients use one key, at all nodes. */
    DUEL(true, true);

    private final boolean shared;
    private final boolean everywhere;

    Keys(boolean shared, boolean everywhere) {
      this.shared = shared;
      this.everywhere = everywhere;
    }
  }

  private static final long SECONDS_MAX = 60;
  private static final int REASONS_MAX = 5;

  private final ReplicatedCounters counters;
  private final Keys keys;
  private final int clients;

  private final AtomicLongArray incremented;
  private final AtomicLongArray rejected;
  private final AtomicLongArray unknown;
  private final BlockingQueue<String> reasons = new ArrayBlockingQueue<>(REASONS_MAX);

  public CounterLoad(ReplicatedCounters counters, Keys keys, int clients) {
    this.counters = counters;
    this.keys = keys;
    this.clients = clients;
    this.incremented = new AtomicLongArray(clients);
    this.rejected = new AtomicLongArray(clients);
    this.unknown = new AtomicLongArray(clients);
  }

  /** Requests that were not carried out, or of which nobody knows. */
  public long troubled() {
    long sum = 0;
    for (int client = 0; client < clients; client++) {
      sum += rejected.get(client) + unknown.get(client);
    }
    return sum;
  }

  /** Returns why; the first of them. */
  public List<String> reasons() {
    return List.copyOf(reasons);
  }

  private void because(String reason) {
    var unused = reasons.offer(reason); // those that do not fit are not needed
  }

  /**
   * Starts the clients. A client that reads increments its counter once before: a register that is
   * not there would be collected after each read.
   */
  public ClosedLoop start(Kind kind) {
    return new ClosedLoop(clients)
        .start(
            caller -> {
              int client = caller.index();
              Request request = new Request(caller);
              if (kind == Kind.CHANGE || caller.number() == 0) {
                counters.increment(node(client), key(client), request);
              } else {
                counters
                    .read(node(client), key(client))
                    .whenComplete((count, failure) -> request.wasRead(failure));
              }
            });
  }

  /**
   * Reads every counter at every node of {@code on}.
   *
   * @return counted increments
   * @throws IllegalStateException if one was lost or done twice
   */
  public long verify(ReplicatedCounters on) {
    long[] acknowledged = new long[keys()];
    long[] perhaps = new long[keys()];
    for (int client = 0; client < clients; client++) {
      acknowledged[key(client)] += incremented.get(client);
      perhaps[key(client)] += unknown.get(client);
    }
    long sum = 0;
    for (int node = 0; node < ClusterSpec.NODES; node++) {
      List<CompletableFuture<Long>> reads = new ArrayList<>();
      for (int key = 0; key < keys(); key++) {
        reads.add(on.read(node, key).toCompletableFuture());
      }
      for (int key = 0; key < keys(); key++) {
        long count = reads.get(key).orTimeout(SECONDS_MAX, TimeUnit.SECONDS).join();
        if (count < acknowledged[key] || count > acknowledged[key] + perhaps[key]) {
          throw new IllegalStateException(
              String.format(
                  "counter %d is %d at node %d; %d increments were acknowledged, %d are unknown",
                  key, count, node, acknowledged[key], perhaps[key]));
        }
        sum += node == 0 ? count : 0;
      }
    }
    return sum;
  }

  private int keys() {
    return keys.shared ? 1 : clients;
  }

  private int key(int client) {
    return keys.shared ? 0 : client;
  }

  private int node(int client) {
    return counters.nodeOf(client, keys.everywhere);
  }

  /** Counts how one request has ended, and lets its client go on. */
  private final class Request implements Completion {
    private final ClosedLoop.Caller caller;

    private Request(ClosedLoop.Caller caller) {
      this.caller = caller;
    }

    private void wasRead(@Nullable Throwable failure) {
      if (failure == null) {
        caller.succeeded();
      } else {
        failed(failure.toString());
      }
    }

    @Override
    public void succeeded() {
      incremented.incrementAndGet(caller.index());
      caller.succeeded();
    }

    @Override
    public void failed(String reason) {
      rejected.incrementAndGet(caller.index());
      because(reason);
      caller.goOnLater();
    }

    @Override
    public void unknown(String reason) {
      unknown.incrementAndGet(caller.index());
      because(reason);
      caller.goOnLater();
    }
  }
}
