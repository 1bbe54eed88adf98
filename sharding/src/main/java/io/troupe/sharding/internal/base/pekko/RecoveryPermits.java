package io.troupe.sharding.internal.base.pekko;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.RecoveryPermitter;
import scala.concurrent.ExecutionContext;

/** Pekko's {@code max-concurrent-recoveries}, for which persistent actors wait in one queue. */
public final class RecoveryPermits {
  private final ActorSystem system;

  public RecoveryPermits(ActorSystem system) {
    this.system = system;
  }

  public int count() {
    return system.settings().config().getInt("pekko.persistence.max-concurrent-recoveries");
  }

  /**
   * Completes when all actors that wait now have a permit, or when the time is up. It asks for a
   * permit itself. Pekko watches the temporary actor of the ask, and takes the permit back.
   */
  public CompletionStage<Boolean> whenQueueIsServed(Duration limit) {
    // Not the Java API's stage, which would go on in the common pool.
    CompletableFuture<Boolean> served = new CompletableFuture<>();
    Patterns.ask(
            Persistence.get(system).recoveryPermitter(),
            RecoveryPermitter.RequestRecoveryPermit$.MODULE$,
            limit.toMillis())
        .onComplete(
            answer -> served.complete(answer.isSuccess()), ExecutionContext.parasitic$.MODULE$);
    return served;
  }
}
