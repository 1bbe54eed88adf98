package io.troupe.sharding.internal.base.pekko;

import io.troupe.sharding.internal.base.pekko.LimitedEntityRef.Marked;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import scala.concurrent.Future;

/** Makes real asks for tests of routes. */
public final class OpenAsks {
  /** An ask as its region gets it, and as its caller sees it. */
  public record Made(OpenAsk ask, CompletableFuture<Object> answer) {}

  private OpenAsks() {}

  public static Made in(ActorSystem<?> system) {
    TestProbe<Object> region = TestProbe.create(system);
    LimitedEntityRef<Object> entity =
        new LimitedEntityRef<>(
            Adapter.toClassic(region.ref()),
            EntityTypeKey.create(Object.class, "type"),
            "a",
            new LimitedEntityRef.Options(Optional.empty(), false, Optional.empty()),
            new LimitedEntityRef.Limit() {
              @Override
              public <T> Future<T> send(long timeoutNanos, Supplier<Future<T>> ask) {
                return ask.get();
              }
            });
    CompletionStage<Object> answer = entity.ask(replyTo -> "m", Duration.ofHours(1));
    return new Made(region.expectMessageClass(Marked.class).ask(), answer.toCompletableFuture());
  }
}
