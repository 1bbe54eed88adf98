package io.troupe.bench.once;

import io.troupe.bench.driver.ClusterSpec;
import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.DurableCall;
import io.troupe.sharding.ReplicatedSharding;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.UnaryOperator;

/** The other systems of the wallets' calls: quick, slow, partly silent, limited, and down. */
final class Providers {
  static final Duration HOOK_TIMEOUT = Duration.ofSeconds(2);
  static final int RATE = 50;

  private final Duration slowness;
  private final CallPolicy policy;
  private final LongAdder refused = new LongAdder();
  private final LongAdder unanswered = new LongAdder();
  private final LongAdder overRate = new LongAdder();

  /** The times of the calls that the limited provider has taken in the last second. */
  private final Deque<Long> takenNanos = new ArrayDeque<>();

  Providers(Duration slowness, int atOnce) {
    this.slowness = slowness;
    this.policy = CallPolicy.backoff(Duration.ofSeconds(1), Duration.ofMinutes(10)).atOnce(atOnce);
  }

  /** Leaves a value as it is in a run on the jars of a release that lacks the option. */
  static <T> T ifKnown(T value, UnaryOperator<T> option) {
    try {
      return option.apply(value);
    } catch (NoSuchMethodError earlierRelease) {
      return value;
    }
  }

  void serve(ReplicatedSharding sharding) {
    sharding.serve(Wallet.HOOK, this::hook, policy.timeout(HOOK_TIMEOUT));
    sharding.serve(
        Wallet.LIMITED, (request, key) -> limited(key), ifKnown(policy, it -> it.perSecond(RATE)));
    sharding.serve(Wallet.QUICK, (request, key) -> CompletableFuture.completedFuture(key), policy);
    sharding.serve(
        Wallet.SLOW,
        (request, key) ->
            new CompletableFuture<String>()
                .completeOnTimeout(key, slowness.toMillis(), TimeUnit.MILLISECONDS),
        policy);
    sharding.serve(
        Wallet.DOWN,
        (request, key) -> {
          refused.increment();
          return CompletableFuture.failedFuture(new ConnectException("the provider is down"));
        },
        policy);
  }

  private CompletableFuture<String> hook(Wallet.Request request, String key) {
    if (request.caller() != Wallet.NO_CALLER) {
      return CompletableFuture.completedFuture(key);
    }
    unanswered.increment();
    return new CompletableFuture<>();
  }

  private synchronized CompletableFuture<String> limited(String key) {
    long now = System.nanoTime();
    takenNanos.removeIf(time -> now - time >= TimeUnit.SECONDS.toNanos(1));
    if (takenNanos.size() >= RATE) {
      overRate.increment();
      throw new DurableCall.RetryAfter(Duration.ofSeconds(1), "429");
    }
    takenNanos.add(now);
    return CompletableFuture.completedFuture(key);
  }

  long unanswered() {
    return unanswered.sum();
  }

  long overRate() {
    return overRate.sum();
  }

  /** Returns the time that slow calls take if all nodes have as many, and nothing else costs. */
  double leastSecondsOfSlow(int calls) {
    return Math.ceil(calls / (double) (ClusterSpec.NODES * policy.atOnce()))
        * slowness.toMillis()
        / 1e3;
  }

  /** Returns the attempts that the provider which is down has had so far. */
  long refused() {
    return refused.sum();
  }
}
