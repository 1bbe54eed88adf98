package io.troupe.management.internal.node;

import io.troupe.management.internal.routes.Store;
import io.troupe.sharding.HealthAnswer;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/**
 * A health check of Pekko Management, which loads the subclasses by name. A no is a failure, since
 * only the message of a failure reaches the probe's response and the log.
 */
public abstract sealed class Check implements Supplier<CompletionStage<Boolean>> {
  private final ActorSystem system;
  private final Function<Store, CompletionStage<HealthAnswer>> question;

  private Check(ActorSystem system, Function<Store, CompletionStage<HealthAnswer>> question) {
    this.system = system;
    this.question = question;
  }

  @Override
  public CompletionStage<Boolean> get() {
    return question
        .apply(ManagementNode.get(Adapter.toTyped(system)).store())
        .thenApply(answer -> {
          if (!answer.isYes()) {
            throw new IllegalStateException("Troupe: " + String.join("; ", answer.reasons()));
          }
          return true;
        });
  }

  /** The check behind {@code /ready}. */
  public static final class Readiness extends Check {
    public Readiness(ActorSystem system) {
      super(system, Store::readiness);
    }
  }

  /** The check behind {@code /alive}. */
  public static final class Liveness extends Check {
    public Liveness(ActorSystem system) {
      super(system, Store::liveness);
    }
  }
}
