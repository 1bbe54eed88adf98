package io.troupe.sharding.internal.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.AskFailure;
import io.troupe.sharding.AskRefusedException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.concurrent.Promise;

class PekkoAsksTest {
  private final Promise<Object> endOfSystem = Promise.apply();

  @AfterEach
  void terminate() {
    endOfSystem.trySuccess("terminated");
  }

  /** Scala runs the later callback first, which is the asker's. */
  @Test
  void a_passed_on_refusal_is_known_as_such_even_before_troupe_has_seen_the_ask_end() {
    Promise<Object> answer = Promise.apply();
    PekkoAsks.markAtEnd(answer.future(), endOfSystem.future());
    List<AskFailure.Effect> seen = new ArrayList<>();
    answer
        .future()
        .onComplete(
            it -> seen.add(AskFailure.of(it.failed().get()).effect()),
            ExecutionContext.parasitic$.MODULE$);
    AskRefusedException refusal = new AskRefusedException("overloaded");
    seen.add(AskFailure.of(refusal).effect());

    answer.failure(refusal);

    assertThat(seen).containsExactly(AskFailure.Effect.NO, AskFailure.Effect.UNKNOWN);
  }

  @Test
  void a_passed_on_refusal_is_known_as_such_inside_the_exception_of_a_stage() {
    for (UnaryOperator<Throwable> wrap :
        List.<UnaryOperator<Throwable>>of(CompletionException::new, ExecutionException::new)) {
      Throwable passedOn = wrap.apply(new AskRefusedException("overloaded"));

      RepliedErrors.marked(StatusReply.error(passedOn));

      assertThat(AskFailure.of(passedOn).effect()).isEqualTo(AskFailure.Effect.UNKNOWN);
    }
  }

  @Test
  void a_region_follows_an_ask_while_another_thread_looks_at_the_open_ones() {
    Runnable region = () -> PekkoAsks.markAtEnd(Promise.apply().future(), endOfSystem.future());
    AtomicInteger followed = new AtomicInteger();
    PekkoAsks.markAtEnd(
        openAsk(
            () -> {
              CompletableFuture.runAsync(region).orTimeout(20, TimeUnit.SECONDS).join();
              followed.incrementAndGet();
            }),
        endOfSystem.future());

    AskFailure.of(new AskRefusedException("overloaded"));

    assertThat(followed).hasValue(1);
  }

  @Test
  void the_open_asks_of_an_actor_system_are_forgotten_when_it_terminates() {
    AtomicInteger looks = new AtomicInteger();
    PekkoAsks.markAtEnd(openAsk(looks::incrementAndGet), endOfSystem.future());
    AskFailure.of(new AskRefusedException("overloaded"));

    terminate();
    AskFailure.of(new AskRefusedException("overloaded"));

    assertThat(looks).hasValue(1);
  }

  /** Returns an ask that never ends, and that tells when this thread looks at it. */
  @SuppressWarnings("unchecked")
  private static Future<Object> openAsk(Runnable onLook) {
    Thread test = Thread.currentThread();
    Future<Object> open = Promise.apply().future();
    return (Future<Object>)
        Proxy.newProxyInstance(
            Future.class.getClassLoader(),
            new Class<?>[] {Future.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("isCompleted") && test.equals(Thread.currentThread())) {
                onLook.run();
              }
              return method.invoke(open, arguments);
            });
  }
}
