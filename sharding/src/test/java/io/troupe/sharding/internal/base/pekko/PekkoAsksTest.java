package io.troupe.sharding.internal.base.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.AskFailure;
import io.troupe.sharding.AskInterruptedException;
import io.troupe.sharding.AskRefusedException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Status;
import org.apache.pekko.pattern.PromiseActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.concurrent.Promise;

class PekkoAsksTest {
  private static final ActorSystem SYSTEM = ActorSystem.create("asks");

  @AfterAll
  static void terminate() {
    SYSTEM.terminate();
    SYSTEM.getWhenTerminated().toCompletableFuture().join();
  }

  private static PromiseActorRef askWith(Promise<Object> answer) {
    return new PromiseActorRef(((ExtendedActorSystem) SYSTEM).provider(), answer, "Get", "cart");
  }

  /** Scala runs the later callback first, which is the asker's. */
  @Test
  void a_passed_on_refusal_is_known_as_such_in_the_first_callback_of_the_ask() {
    Promise<Object> answer = Promise.apply();
    PromiseActorRef replyTo = askWith(answer);
    PekkoAsks.follow(replyTo);
    List<AskFailure.Effect> seen = new ArrayList<>();
    answer
        .future()
        .onComplete(
            it -> seen.add(AskFailure.of(it.failed().get()).effect()),
            ExecutionContext.parasitic$.MODULE$);
    AskRefusedException refusal = new AskRefusedException("overloaded");
    seen.add(AskFailure.of(refusal).effect());

    replyTo.tell(new Status.Failure(refusal), ActorRef.noSender());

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
  void an_interruption_is_no_reply_also_if_two_regions_follow_the_ask() {
    Promise<Object> answer = Promise.apply();
    PromiseActorRef replyTo = askWith(answer);
    PekkoAsks.follow(replyTo);
    AskInterruptedException interruption = new AskInterruptedException("the node is gone");

    Objects.requireNonNull(PekkoAsks.follow(replyTo)).fail(interruption);

    assertThat(answer.future().value().get().failed().get()).isSameAs(interruption);
    assertThat(AskFailure.of(interruption).repeat())
        .isEqualTo(AskFailure.Repeat.ONLY_WITH_SAME_KEY);
  }

  @Test
  void the_meaning_of_a_failure_is_found_without_a_look_at_any_open_ask() {
    AtomicInteger looks = new AtomicInteger();
    PekkoAsks.follow(askWith(openAsk(looks)));
    looks.set(0);

    AskFailure.of(new AskRefusedException("overloaded"));

    assertThat(looks).hasValue(0);
  }

  /** Returns a promise that is its own future, is never completed, and counts each call. */
  @SuppressWarnings("unchecked")
  private static Promise<Object> openAsk(AtomicInteger calls) {
    Promise<Object> open = Promise.apply();
    return (Promise<Object>)
        Proxy.newProxyInstance(
            Future.class.getClassLoader(),
            new Class<?>[] {Promise.class, Future.class},
            (proxy, method, arguments) -> {
              calls.incrementAndGet();
              return method.getName().equals("future") ? proxy : method.invoke(open, arguments);
            });
  }
}
