package io.troupe.bench.once;

import io.troupe.bench.driver.ClusterSpec;
import io.troupe.sharding.CallPolicy;
import io.troupe.sharding.ReplicatedSharding;
import java.net.ConnectException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** The other systems of the wallets' calls: a quick one, a slow one, and one that is down. */
final class Providers {
  private final Duration slowness;
  private final CallPolicy policy;
  private final LongAdder refused = new LongAdder();

  Providers(Duration slowness, int atOnce) {
    this.slowness = slowness;
    this.policy = CallPolicy.backoff(Duration.ofSeconds(1), Duration.ofMinutes(10)).atOnce(atOnce);
  }

  void serve(ReplicatedSharding sharding) {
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
