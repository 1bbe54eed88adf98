package io.troupe.simulator.actors;

import io.troupe.sharding.CallPolicy;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Tests of calls. At first, the nodes have not started the {@link Payers}, and serve no call. */
@Steps.Given(nodes = 1, settings = StoreSteps.JAVA_SERIALIZATION)
abstract class CallSteps extends StoreSteps {
  Payers payers;

  @Override
  void prepare() {
    payers = new Payers(world);
  }

  /** Starts the payers on three nodes, and waits until each node leads its shards. */
  final void startAndSpread(CallPolicy policy) {
    payers.start(policy);
    world.pass(Duration.ofSeconds(3));
    world.awaitSpreadLeaders(2);
  }

  static CompletableFuture<Object> down(String request) {
    return CompletableFuture.failedFuture(new IOException("500"));
  }
}
