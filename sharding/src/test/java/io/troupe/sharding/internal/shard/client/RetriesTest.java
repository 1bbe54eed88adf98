package io.troupe.sharding.internal.shard.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.actors.Outcome;
import io.troupe.actors.Outcome.Reason;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.machine.records.Replies;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Scheduler;
import org.junit.jupiter.api.Test;
import scala.concurrent.ExecutionContext;

/** Requests to a shard that does not answer, in virtual time. */
class RetriesTest {
  private final Queue<Runnable> due = new ArrayDeque<>();
  private long nowNanos;

  private Retries retries(Duration holdTimeout) {
    InvocationHandler scheduleOnce =
        (proxy, method, arguments) -> {
          nowNanos += ((Duration) arguments[0]).toNanos();
          due.add((Runnable) arguments[1]);
          return null;
        };
    Scheduler scheduler =
        (Scheduler)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Scheduler.class}, scheduleOnce);
    return new Retries(
        3, holdTimeout, () -> nowNanos, scheduler, ExecutionContext.fromExecutor(Runnable::run));
  }

  private CompletableFuture<Reply> ask(Duration holdTimeout, Supplier<Outcome<Reply>> outcome) {
    CompletionStage<Reply> reply =
        retries(holdTimeout).untilAnswered(() -> CompletableFuture.completedStage(outcome.get()));
    while (!due.isEmpty()) {
      due.remove().run();
    }
    return reply.toCompletableFuture();
  }

  @Test
  void a_request_is_answered_after_an_outage_of_hours() {
    long endNanos = Duration.ofHours(5).toNanos();

    assertThat(
            ask(
                Duration.ofDays(1),
                () ->
                    nowNanos < endNanos
                        ? new Outcome.Unknown<>("the disk fails")
                        : new Outcome.Committed<>(Replies.DONE, 1)))
        .isCompletedWithValue(Replies.DONE);
  }

  @Test
  void a_request_that_is_held_in_vain_fails_and_names_the_setting() {
    CompletableFuture<Reply> reply =
        ask(Duration.ofHours(5), () -> new Outcome.Unknown<>("the disk fails"));

    assertThatThrownBy(() -> reply.getNow(null))
        .hasMessageContainingAll("hold-timeout", "the disk fails");
  }

  @Test
  void a_request_that_can_never_succeed_fails_at_once_with_the_reason() {
    CompletableFuture<Reply> reply =
        ask(
            Duration.ofMinutes(1),
            () -> new Outcome.Rejected<>(Reason.TOO_LARGE, "too many bytes"));

    assertThatThrownBy(() -> reply.getNow(null))
        .hasMessageContaining("too many bytes")
        .hasMessageNotContaining("hold-timeout");
    assertThat(nowNanos).isZero();
  }
}
